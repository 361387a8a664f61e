//! Checks that each algorithm and run of the registry is on its page and has its tests.

use crate::check::CheckResult;
use crate::course::{ALGORITHMS, CHAPTERS, EXERCISES, RUNS, Section};
use crate::glossary;
use crate::page::Page;
use crate::problem::Problem;
use crate::project::Project;

/// Looks for each section's questions, each algorithm's code and tests, each run's picture, and each
/// exercise's question and solution.
pub(crate) fn check(project: &Project, pages: &[Page]) -> Result<CheckResult, String> {
    let (mut passed, mut problems) = (0, glossary::problems(pages));
    let mut look = |missing: Vec<Problem>| {
        passed += usize::from(missing.is_empty());
        problems.extend(missing);
    };
    for path in CHAPTERS.iter().flat_map(|chapter| chapter.sections).flat_map(Section::pages) {
        if let Some(page) = page_at(path, pages) {
            look(questions(page));
        }
    }
    for algorithm in ALGORITHMS {
        let file = |file: &&str| format!("code/src/algorithms/{file}");
        let shown = algorithm.code.iter().map(file).collect::<Vec<_>>();
        let tests = format!("code/tests/{}", algorithm.tests);
        let mut missing = not_included(algorithm.page().as_slice(), algorithm.id, &shown, pages);
        if !project.root().join(&tests).is_file() {
            let what = format!("holds the tests of {}, but is missing", algorithm.id);
            missing.push(Problem::new(&tests, what));
        }
        look(missing);
    }
    for run in RUNS {
        let of_section = Section::find(run.section).map(Section::pages).unwrap_or_default();
        for id in run.ids {
            let picture = format!("code/tests/golden/{id}.html");
            look(not_included(&of_section, id, &[picture], pages));
        }
    }
    for exercise in EXERCISES {
        look(solution(exercise.number, exercise.page().unwrap_or_default(), pages));
    }
    Ok(CheckResult::Checked(passed, problems))
}

/// The page at that path below `src/`.
fn page_at<'a>(path: &str, pages: &'a [Page]) -> Option<&'a Page> {
    let name = format!("src/{path}");
    pages.iter().find(|page| page.name == name)
}

/// A page has three to five questions to check oneself by.
fn questions(page: &Page) -> Vec<Problem> {
    let (_, after) = page.text.split_once("\n## Check yourself\n").unwrap_or_default();
    let block = after.split("\n## ").next().unwrap_or_default();
    match block.matches("<details class=\"check\">").count() {
        3..=5 => Vec::new(),
        n => vec![Problem::new(
            &page.name,
            format!("has {n} questions under \"Check yourself\", not three to five"),
        )],
    }
}

/// Whether one of the pages at `paths` includes one of these files, whatever is meant by them.
fn not_included(paths: &[&str], what: &str, files: &[String], pages: &[Page]) -> Vec<Problem> {
    let found: Vec<&Page> = paths.iter().filter_map(|path| page_at(path, pages)).collect();
    let Some(page) = found.first() else {
        return vec![Problem::new("the registry", format!("{what} is written, its page is not"))];
    };
    let is_included =
        |file: &String| found.iter().any(|page| page.text.contains(&format!("/{file}")));
    if files.iter().any(is_included) {
        return Vec::new();
    }
    vec![Problem::new(
        &page.name,
        format!("shows nothing of {what}: include {}", files.join(" or ")),
    )]
}

/// An exercise has its heading, the command that runs it, a hint and a solution.
fn solution(number: u8, path: &str, pages: &[Page]) -> Vec<Problem> {
    let Some(page) = page_at(path, pages) else {
        let what = format!("exercise {number} is written, its page is not");
        return vec![Problem::new("the registry", what)];
    };
    let heading = format!("\n### Exercise {number}:");
    let (_, after) = page.text.split_once(&heading).unwrap_or_default();
    let block = after.split("\n### Exercise").next().unwrap_or_default();
    let command = format!("cargo book exercise {number}");
    let parts = [&*command, "<details class=\"hint\">", "<details class=\"solution\">"];
    let missing = parts.iter().filter(|part| !block.contains(**part));
    missing
        .map(|part| Problem::new(&page.name, format!("exercise {number} lacks `{part}`")))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::Fixture;

    const PATH: &str = "ch09-more/9.9-page.md";

    fn page(text: &str) -> Fixture {
        Fixture::new(&[(&format!("src/{PATH}"), text)])
    }

    #[test]
    fn a_page_has_three_to_five_questions() {
        for (count, wrong) in [(0, 1), (2, 1), (3, 0), (5, 0), (6, 1)] {
            let block = "<details class=\"check\">\n".repeat(count);
            let fixture = page(&format!("# A\n\n## Check yourself\n\n{block}\n## More\n"));
            assert_eq!(questions(&fixture.pages()[0]).len(), wrong, "{count} questions");
        }
    }

    #[test]
    fn a_page_includes_what_it_is_about() {
        let file = ["code/tests/golden/R9.9.html".to_owned()];
        let with = page("{{#include ../../code/tests/golden/R9.9.html}}\n");
        assert_eq!(not_included(&[PATH], "R9.9", &file, &with.pages()), []);
        assert_eq!(not_included(&["other.md", PATH], "R9.9", &file, &with.pages()), []);
        assert_eq!(not_included(&[PATH], "R9.9", &file, &page("R9.9").pages()).len(), 1);
        assert_eq!(not_included(&["other.md"], "R9.9", &file, &with.pages()).len(), 1);
    }

    #[test]
    fn an_exercise_has_a_command_a_hint_and_a_solution() {
        let whole = "# A\n\n### Exercise 4: A\n\ncargo book exercise 4\n<details class=\"hint\">\n\
                     <details class=\"solution\">\n### Exercise 5: B\n";
        assert_eq!(solution(4, PATH, &page(whole).pages()), []);
        assert_eq!(solution(5, PATH, &page(whole).pages()).len(), 3);
    }
}
