//! Turns the grader's marks into the rows of `grades.csv`.

use std::collections::BTreeMap;
use templates::Template;

/// The first line. Without the byte order mark, Excel would garble accents.
pub(super) const HEADER: &str =
    "\u{feff}submission,language,result,steps passed,steps,note,report\r\n";

pub(super) const TIMEOUT: &str = "stopped at the time limit: see --timeout";

/// The outcome of one submission.
pub(super) struct Grade {
    pub(super) result: &'static str,
    /// The number of steps passed.
    pub(super) passed: usize,
    pub(super) note: String,
}

impl Grade {
    /// Returns the outcome of a submission that the grader has not seen.
    pub(super) fn missing(reason: &str) -> Self {
        Grade { result: "not graded", passed: 0, note: reason.into() }
    }

    /// Reads the grader's lines, such as `0 passed`. The last line about a step counts.
    pub(super) fn of(template: &Template, marks: &str) -> Self {
        let marks: BTreeMap<_, _> = marks.lines().filter_map(|line| line.split_once(' ')).collect();
        let mark = |step: usize| marks.get(&*step.to_string()).copied().unwrap_or("none");
        let with = |wanted| (0..template.steps.len()).filter(move |step| mark(*step) == wanted);
        let named = |step: usize| format!("step {}: {}", step + 1, template.steps[step].name);
        let [failed, timeout, other, none, undecided] =
            ["failed", "timeout", "other-project", "none", "undecided"].map(|it| with(it).next());
        let passed = with("passed").filter(|step| failed.is_none_or(|it| *step < it)).count();
        let (result, note) = match (failed, undecided) {
            (Some(step), _) => ("failed", named(step)),
            _ if passed == template.steps.len() => ("passed", String::new()),
            _ if timeout.is_some() => ("not graded", TIMEOUT.into()),
            _ if other.is_some() => ("not graded", "a solution of another project".into()),
            (_, Some(step)) if none.is_none() => ("undecided", named(step)),
            _ => ("not graded", "the code cannot be run: see the report".into()),
        };
        Grade { result, passed, note }
    }
}

/// Returns a line of CSV.
pub(super) fn row(cells: &[&str]) -> String {
    let quoted = |cell: &&str| match cell.contains([',', '"', ';']) {
        true => format!("\"{}\"", cell.replace('"', "\"\"")),
        false => cell.to_string(),
    };
    Vec::from_iter(cells.iter().map(quoted)).join(",") + "\r\n"
}

/// Puts an apostrophe before a name that a spreadsheet might take for a formula, a number, a date or a truth value.
pub(super) fn as_text(name: &str) -> String {
    let months =
        "january february march april may june july august september october november december";
    let letters = name.to_lowercase().replace(|c: char| !c.is_alphabetic(), "");
    let is_month = letters.len() >= 3 && months.split(' ').any(|it| it.starts_with(&letters));
    let is_value = !name.starts_with(char::is_alphabetic)
        || is_month && name.contains(char::is_numeric)
        || ["true", "false"].contains(&&*letters);
    if is_value { format!("'{name}") } else { name.into() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_steps_that_the_grader_has_passed_count() {
        let raft = Template::named("raft").unwrap();
        let steps = raft.steps.len();
        let all = String::from_iter((0..steps).map(|step| format!("{step} passed\n")));
        for (marks, result, passed) in [
            (all.repeat(2), "passed", steps),
            (format!("{all}1 undecided"), "undecided", steps - 1),
            (format!("{all}2 failed"), "failed", 2),
            ("0 passed\n1 undecided".into(), "not graded", 1),
            (String::new(), "not graded", 0),
        ] {
            let grade = Grade::of(raft, &marks);
            assert_eq!((grade.result, grade.passed), (result, passed), "{marks}");
        }
    }

    #[test]
    fn names_stay_text() {
        for name in ["=1+1", "+1", "-1", "@a", " =1", "007", "1e5", "3-4", "mar12", "True"] {
            assert_eq!(as_text(name), format!("'{name}"));
        }
        for name in ["Émile", "May", "李雷", "ab123"] {
            assert_eq!(as_text(name), name);
        }
        assert_eq!(row(&["Ng, \"Al\"", "a;=1", "3"]), "\"Ng, \"\"Al\"\"\",\"a;=1\",3\r\n");
    }
}
