//! Turns the grader's marks into the outcome of a submission.

use std::collections::BTreeMap;
use templates::Template;

/// The file with the marks, in the folder of a report.
pub(super) const FILE: &str = ".marks";
/// The first word of a line that says why a grading has ended early.
pub(super) const STOPPED: &str = "stopped";
/// The first word of a line that names a limit, other than time, that the submission has exceeded.
pub(super) const LIMIT: &str = "limit";
/// The first word of a line that says that a large run was played with fewer requests.
const SMALLER: &str = "smaller";
pub(super) const UNDECIDED: &str = "undecided";
const NOT_GRADED: &str = "not graded";

/// The outcome of one submission.
pub(super) struct Grade {
    pub(super) result: &'static str,
    /// The number of steps passed, unless the submission could not be graded.
    pub(super) passed: Option<usize>,
    pub(super) note: String,
    /// The steps that have not passed and that the note omits, such as `1 step undecided`.
    pub(super) other_steps: Vec<String>,
    /// Whether several steps have failed, or one failure has ended the grading early.
    pub(super) may_be_one_slip: bool,
    /// Whether the nodes were spared a part of a large run, in which they had stalled or ended.
    pub(super) has_smaller_run: bool,
}

impl Grade {
    /// Returns the outcome of a submission that the grader has not seen.
    pub(super) fn missing(reason: &str) -> Self {
        Grade {
            result: NOT_GRADED,
            passed: None,
            note: reason.into(),
            other_steps: Vec::new(),
            may_be_one_slip: false,
            has_smaller_run: false,
        }
    }

    /// Reads the grader's lines, such as `0 passed`. The last line about a step counts.
    pub(super) fn of(template: &Template, marks: &str) -> Self {
        let marks: BTreeMap<_, _> = marks.lines().filter_map(|line| line.split_once(' ')).collect();
        let [passed, failed, undecided, other, unmarked] =
            ["passed", "failed", "undecided", "other-project", ""]
                .map(|mark| steps_with(mark, &marks, template));
        let limit = marks.get(LIMIT).copied();
        let stopped = marks.get(STOPPED).copied().or(limit);
        let (result, note) = if !failed.is_empty() {
            let rest = (!unmarked.is_empty()).then(|| stopped.unwrap_or("the grading ended early"));
            let reasons = failed.iter().map(String::as_str).chain(rest.or(limit));
            ("failed", reasons.collect::<Vec<_>>().join("; "))
        } else if passed.len() == template.steps.len() && limit.is_none() {
            ("passed", String::new())
        } else if !other.is_empty() {
            (NOT_GRADED, "a solution of another project".into())
        } else if unmarked.is_empty() && !undecided.is_empty() && limit.is_none() {
            (UNDECIDED, undecided.join("; "))
        } else {
            (NOT_GRADED, stopped.unwrap_or("the code cannot be run: see the report").into())
        };
        match (result, passed.len()) {
            (NOT_GRADED, 0) => Grade::missing(&note),
            (NOT_GRADED, count) => Grade::missing(&format!("passed {count} of the steps; {note}")),
            (_, count) => {
                let may_be_one_slip = failed.len() + unmarked.len() >= 2;
                let rest = [(undecided.len(), UNDECIDED), (unmarked.len(), "not reached")];
                let rest = rest.into_iter().filter(|(count, state)| *count > 0 && *state != result);
                let other_steps: Vec<_> = rest
                    .map(|(count, state)| {
                        format!("{count} {} {state}", if count == 1 { "step" } else { "steps" })
                    })
                    .collect();
                let has_smaller_run = marks.contains_key(SMALLER);
                Grade {
                    result,
                    passed: Some(count),
                    note,
                    other_steps,
                    may_be_one_slip,
                    has_smaller_run,
                }
            }
        }
    }

    pub(super) fn summary(&self, template: &Template) -> String {
        let note = if self.note.is_empty() { String::new() } else { format!(" ({})", self.note) };
        let steps = self.passed.map(|it| format!(", {it} of {} steps", template.steps.len()));
        let rest: String = self.other_steps.iter().map(|it| format!(", {it}")).collect();
        format!("{}{note}{}{rest}", self.result, steps.unwrap_or_default())
    }
}

/// Returns the numbers and names of the steps that have this mark.
fn steps_with(mark: &str, marks: &BTreeMap<&str, &str>, template: &Template) -> Vec<String> {
    let steps = template.steps.iter().enumerate();
    let steps = steps.filter(|(index, _)| *marks.get(&*index.to_string()).unwrap_or(&"") == mark);
    steps.map(|(index, step)| format!("step {}: {}", index + 1, step.name)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_line_about_each_step_counts_and_every_failure_is_named() {
        let raft = Template::named("raft").unwrap();
        let mut random = fastrand::Rng::with_seed(3);
        for _ in 0..200 {
            let (mut last, mut lines) = (vec![""; raft.steps.len()], String::new());
            for _ in 0..random.usize(..40) {
                let step = random.usize(..last.len());
                last[step] = random.choice(["passed", "failed", "undecided"]).unwrap();
                lines += &format!("{step} {}\n", last[step]);
            }
            let grade = Grade::of(raft, &lines);
            let passed = last.iter().filter(|it| **it == "passed").count();
            assert_eq!(grade.passed, (grade.result != NOT_GRADED).then_some(passed));
            assert_eq!(grade.result == "failed", last.contains(&"failed"));
            for (number, mark) in (1..).zip(last) {
                assert_eq!(grade.note.contains(&format!("step {number}:")), mark == grade.result);
            }
        }
    }

    #[test]
    fn an_incomplete_grading_says_why() {
        let link = Template::named("fifo-link").unwrap();
        for (marks, result, note) in [
            ("0 passed\nstopped too slow", NOT_GRADED, "passed 1 of the steps; too slow"),
            ("0 failed\nstopped too slow", "failed", "; too slow"),
            ("0 passed\n1 passed\n2 passed\n3 passed\n4 passed\nlimit disk", NOT_GRADED, "; disk"),
            ("0 failed\n1 failed\n2 failed\n3 failed\n4 failed\nlimit disk", "failed", "; disk"),
            ("0 other-project", NOT_GRADED, "another project"),
            ("0 passed\n1 undecided", NOT_GRADED, "see the report"),
        ] {
            let grade = Grade::of(link, marks);
            assert!(grade.result == result && grade.note.ends_with(note), "{marks}");
        }
    }
}
