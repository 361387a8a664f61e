//! The line about each step, and the summary of a pass.

use super::budget;
use super::text::paint;
use crate::trials::Situation;
use crate::verdict::judge::{Grade, StepResult};
use crate::verdict::task::{Answer, Task};
use distsys::scenarios::Scenario;
use templates::{Step, Template};

/// Describes a grading in which all of this many runs have passed. `ask` carries out a task with the builder's nodes, whose
/// cost is compared with that of the `worked` solution, if there is one.
pub fn passed(
    runs: usize,
    grade: &Grade,
    worked: Option<&Scenario>,
    ask: impl FnOnce(&Task) -> Answer,
) -> Result<String, String> {
    let mut text = format!(
        "Your solution kept every guarantee in {runs} runs. That is no proof: some mistakes show only in rare runs.\n"
    );
    if let Some(tried) = &grade.tried {
        text += "\nThe last step tried small changes to short runs, and then a search aimed faults at your nodes.\n";
        // These faults are declared by the grader's menus, so a builder can do nothing about them.
        text.extend(tried.to_string().split_inclusive('\n').filter(|it| !it.contains("declared")));
    }
    if grade.reordered > 0 {
        text += &format!(
            "Another search checked safety in {} short runs with late packets and timers. It did not try every order of events.\n",
            grade.reordered
        );
    }
    text += &reach(&grade.situations);
    if let Some(worked) = worked {
        text += &format!("\n{}", budget::compared(worked, ask)?);
    }
    Ok(text)
}

/// Describes the result of a step. Adds the number of its runs to `all`, unless an earlier step has judged the same runs.
pub fn result(template: &Template, result: &StepResult, all: &mut usize) -> String {
    let StepResult { step, runs, is_passed, ref untried, ref remarks } = *result;
    let Step { name, runs: class, .. } = template.steps[step];
    let remarks: String = remarks.iter().map(|it| format!("\n     {it}")).collect();
    if !is_passed {
        return format!("{} {}. {name}{remarks}", paint("31", "✗"), step + 1);
    }
    let mark = if result.has_tick() { paint("32", "✓") } else { paint("33", "?") };
    let head = format!("{mark} {}. {name:<28}", step + 1);
    let doubts: String =
        untried.iter().map(|it| format!("\n     undecided, because {it}")).collect();
    if let Some(earlier) = template.steps[..step].iter().position(|it| it.runs == class) {
        return format!("{head}   the runs of step {}{doubts}", earlier + 1);
    }
    *all += runs;
    format!("{head} {runs:>5} runs{doubts}{remarks}")
}

/// Lists the situations that the nodes have come through, and those into which no script brought them.
fn reach(situations: &[(&Situation, bool)]) -> String {
    let (reached, missed): (Vec<_>, Vec<_>) = situations.iter().partition(|(_, reached)| *reached);
    let mut text = String::new();
    if !reached.is_empty() {
        text += "\nScripts steered your nodes into these situations, and they showed no sign of a mistake there:\n";
        text.extend(reached.iter().map(|(situation, _)| format!("  {}\n", situation.name)));
    }
    if !missed.is_empty() {
        text += "\nThese situations were not reached. That is a gap in the grader's scripts and costs you nothing, but nothing is known about them:\n";
        text.extend(missed.iter().map(|(Situation { name, unless, .. }, _)| match *unless {
            "" => format!("  {name}\n"),
            unless => format!("  {name} (this cannot happen {unless})\n"),
        }));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trials::Trials;

    #[test]
    fn the_runs_of_the_steps_add_up_to_the_total() {
        let (raft, mut all) = (Template::named("raft").unwrap(), 0);
        let passed = |step| StepResult { step, runs: 70, is_passed: true, ..StepResult::default() };
        let text: String =
            (0..raft.steps.len()).map(|step| result(raft, &passed(step), &mut all)).collect();
        assert!(text.contains("the runs of step"), "{text}");
        assert_eq!(70 * text.matches("70 runs").count(), all);
        assert!(!result(raft, &StepResult::default(), &mut all).contains("runs"));
    }

    #[test]
    fn no_sign_of_a_mistake_is_claimed_only_for_situations_that_were_reached() {
        let [first, .., last] = Trials::of("raft").situations else { panic!("Raft has some") };
        let text = reach(&[(first, true), (last, false)]);
        let (reached, missed) = text.split_once("were not reached").unwrap();
        assert!(reached.contains("no sign") && reached.contains(first.name), "{text}");
        assert!(missed.contains(last.name) && missed.contains(last.unless), "{text}");
        assert!(!reach(&[(last, false)]).contains("no sign"));
    }
}
