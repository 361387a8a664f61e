//! Checks that the mark scheme of each practice problem awards the marks that its parts promise.

use std::collections::BTreeMap;

use front::course::PROBLEMS;
use notes::page::Page;
use notes::problem::Problem;

use checks::CheckResult;

/// The marks of a problem.
const MARKS: u32 = 20;

pub(crate) fn check(pages: &[Page]) -> CheckResult {
    let practice = pages.iter().filter(|page| PROBLEMS.contains(&page.below_src()));
    let problem = |page: &Page| wrong_marks(&page.text).map(|what| Problem::new(&page.name, what));
    CheckResult::Checked(practice.filter_map(problem).collect())
}

/// Compares the marks of a problem's parts, as in `**(a)** … **[3 marks]**`, with the rows of its mark scheme.
fn wrong_marks(page: &str) -> Option<String> {
    let (mut asked, mut awarded) = (BTreeMap::<char, u32>::new(), BTreeMap::<char, u32>::new());
    let (question, solution) =
        page.split_once("<details class=\"solution\">").unwrap_or((page, ""));
    for part in question.split("\n**(").skip(1) {
        let marks = part
            .split("**[")
            .skip(1)
            .filter_map(|it| it.split_once("mark")?.0.trim_end().parse::<u32>().ok());
        asked.extend(part.chars().next().map(|letter| (letter, marks.sum())));
    }
    for row in solution.lines().filter_map(|line| line.strip_prefix("| (")) {
        let marks = row.split('|').nth(1).and_then(|cell| cell.trim().parse::<u32>().ok());
        if let Some((letter, marks)) = row.chars().next().zip(marks) {
            *awarded.entry(letter).or_default() += marks;
        }
    }
    let total: u32 = asked.values().sum();
    if total != MARKS {
        return Some(format!("its parts have {total} marks, not {MARKS}"));
    }
    (asked != awarded)
        .then(|| format!("its parts have the marks {asked:?}, but its scheme awards {awarded:?}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PROBLEM: &str = "# P\n\n**(a)** Why? **[1 mark]**\n\n**(b)** How?\n\n**[19 marks]**\n\n<details class=\"solution\">\n\n\
        **(a)** So.\n\n| (a) | 1 | x |\n| (b) | 9 | y |\n| (b) | 10 | z |\n";

    #[test]
    fn the_parts_have_twenty_marks_and_the_scheme_awards_them() {
        assert_eq!(wrong_marks(PROBLEM), None);
        assert_eq!(wrong_marks(&PROBLEM.replace("19 marks", "19\nmarks")), None);
        assert!(wrong_marks(&PROBLEM.replace("[19", "[18")).unwrap().contains("19 marks"));
        assert!(wrong_marks(&PROBLEM.replace("(b) | 9", "(a) | 9")).unwrap().contains("scheme"));
    }
}
