//! The progress of a project in either language, as its page shows it.

use std::collections::BTreeMap;

use templates::{TEMPLATES, Template};

/// Lists the steps with their results, given what the grader has `said` and its `marks`. Returns `None` if it has judged no step.
pub fn progress(said: &str, marks: &str) -> Option<String> {
    let is_graded = |template: &&Template| {
        let heading = format!("{}, in {} steps", template.title, template.steps.len());
        said.lines().any(|line| line == heading)
    };
    let Template { title, steps, .. } = TEMPLATES.iter().find(is_graded)?;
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
    (!marks.is_empty()).then(|| lines.join("\n"))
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
}
