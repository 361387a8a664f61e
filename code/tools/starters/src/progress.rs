//! The progress of a project in either language, as its page shows it.

use std::collections::BTreeMap;

use templates::{TEMPLATES, Template};

/// The beginnings of the lines with which a grader names its files and commands, after its report.
const FOOTERS: [&str; 2] = ["All events", "The debugger"];

/// Lists the steps with their results, and then the reason for the first failure, given what the
/// grader has `said` and its `marks`. Returns `None` if it has judged no step.
pub fn progress(said: &str, marks: &str) -> Option<String> {
    let graded = |template: &'static Template| {
        let heading = format!("{}, in {} steps", template.title, template.steps.len());
        Some((template, said.split_once(&heading)?.1))
    };
    let (Template { title, steps, .. }, results) = TEMPLATES.iter().find_map(graded)?;
    // The last line about a step counts.
    let marks: BTreeMap<_, _> = marks.lines().filter_map(|line| line.split_once(' ')).collect();
    let passed = marks.values().filter(|mark| **mark == "passed").count();
    let mut lines = vec![format!("{title}: {passed} of {} steps passed\n", steps.len())];
    for (index, step) in steps.iter().enumerate() {
        let sign = match marks.get(&*index.to_string()).copied() {
            Some("passed") => '✓',
            Some("failed") => '✗',
            _ => '?',
        };
        lines.push(format!("{sign} {}. {}", index + 1, step.name));
    }
    if marks.values().any(|mark| *mark == "failed") {
        lines.extend(report_in(results));
    }
    (!marks.is_empty()).then(|| lines.join("\n").trim_end().to_owned())
}

/// Returns the report on the first failure, which follows the paragraph with the steps' results.
fn report_in(results: &str) -> impl Iterator<Item = String> {
    let after_steps = results.trim_start().lines().skip_while(|line| !line.is_empty());
    let is_footer = |line: &str| FOOTERS.iter().any(|start| line.trim_start().starts_with(start));
    after_steps.take_while(move |line| !is_footer(line)).map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_mark_of_each_step_counts() {
        let Template { title, steps, .. } = Template::named("raft").unwrap();
        let said = format!("\n{title}, in {} steps\n", steps.len());
        let shown = progress(&said, "0 passed\n1 passed\n2 undecided\n1 failed\n").unwrap();
        assert!(shown.starts_with(&format!("{title}: 1 of {} steps", steps.len())), "{shown}");
        assert!(["✓ 1.", "✗ 2.", "? 3.", "? 4."].iter().all(|it| shown.contains(it)), "{shown}");
        assert_eq!([progress(&said, ""), progress("error", "0 passed")], [None, None]);
    }

    #[test]
    fn only_a_failure_is_followed_by_the_report() {
        let Template { title, steps, .. } = Template::named("raft").unwrap();
        let results = "✗ 1. elects\n     broken\n\nNo node leads.\n\n  1 ms  A starts\n\nAll events: x\nA hint";
        let said = format!("{title}, in {} steps\n\n{results}", steps.len());
        let shown = progress(&said, "0 failed\n").unwrap();
        assert!(shown.ends_with("\n\nNo node leads.\n\n  1 ms  A starts"), "{shown}");
        assert!(!progress(&said, "0 passed\n").unwrap().contains("No node leads"));
    }
}
