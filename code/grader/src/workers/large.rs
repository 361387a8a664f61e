//! Plays a large run with fewer requests if the nodes meet a limit of time or size in it.
//!
//! No README says how much a node may compute or store, so a large run must not reject a design for its cost. An endless
//! loop looks the same from outside, but it also stops a small run, and is reported with that.

use crate::solution::limits::is_large;
use crate::verdict::task::{Answer, Task};
use distsys::scenarios::{Run, Scenario, drawn};

/// Each attempt has this many times fewer requests than the one before.
const SHRINKS_BY: u64 = 4;

/// Lets `ask` answer a task, and then smaller versions of its run for as long as the worker dies in a large one.
pub(crate) fn answer(
    scenario: &Scenario,
    task: &Task,
    mut ask: impl FnMut(&Task) -> Answer,
) -> Answer {
    let mut answer = ask(task);
    while let Some(run) = fatal_run(task, &answer).and_then(|run| smaller(scenario, run)) {
        answer = match ask(&Task::Play { run: run.clone(), twice: false }) {
            Answer::Played(mut judgement) => {
                judgement.is_smaller = true;
                // The requests that a script needs may be among those that are left out.
                Answer::Steered { run, is_reached: false, judgement }
            }
            Answer::Died(how, _) => Answer::Died(how, Some(run)),
            other => other,
        };
    }
    answer
}

/// Returns the run in which the worker has died, unless a smaller one would leave the rest of a search undone.
fn fatal_run<'a>(task: &'a Task, answer: &'a Answer) -> Option<&'a Run> {
    match (task, answer) {
        // A search ends with its backlogs.
        (Task::Steer { template, .. }, Answer::Died(_, Some(run)))
            if template == super::execute::NO_PROJECT =>
        {
            run.parameters.contains_key(drawn::BACKLOG).then_some(run)
        }
        (Task::Steer { .. } | Task::Play { .. }, Answer::Died(_, Some(run)))
        | (Task::Play { run, .. }, Answer::Died(_, None)) => Some(run),
        _ => None,
    }
}

/// Returns a large run with only the first of its requests.
fn smaller(scenario: &Scenario, run: &Run) -> Option<Run> {
    if !is_large(scenario, run) {
        return None;
    }
    let mut run = run.clone();
    if let Some(size @ SHRINKS_BY..) = run.parameters.get_mut(drawn::BACKLOG) {
        // This keeps the reads that follow a backlog.
        *size /= SHRINKS_BY;
        return Some(run);
    }
    let all = 0..scenario.requests_of(&run).ok()?;
    let asked: Vec<_> = all.filter(|it| !run.script.without.contains(it)).collect();
    run.script.without.extend(&asked[asked.len() / SHRINKS_BY as usize..]);
    Some(run)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::solution::limits::requests;
    use crate::trials::watched::worked;
    use templates::Template;

    /// Returns the sizes that a worker is given if it dies from this size on, and the final answer.
    fn attempts(run: fn(&Scenario) -> Run, fatal: u64) -> (Vec<u64>, Answer) {
        let scenario = worked(Template::named("raft").unwrap()).unwrap();
        let mut sizes = Vec::new();
        let answer = answer(&scenario, &Task::Play { run: run(&scenario), twice: true }, |task| {
            let Task::Play { run, .. } = task else { panic!("{task:?}") };
            sizes.push(requests(&scenario, run));
            let dies = requests(&scenario, run) >= fatal;
            if dies { Answer::Died("a loop?".into(), None) } else { Answer::breaking(Vec::new()) }
        });
        (sizes, answer)
    }

    #[test]
    fn a_costly_run_is_played_smaller_and_says_so() {
        let (sizes, answer) = attempts(|it| Run::new(it, 0).with(drawn::BACKLOG, 1_030), 200);
        assert_eq!(sizes, [1_030, 257, 64]);
        assert!(
            matches!(answer, Answer::Steered { judgement, .. } if judgement.is_smaller && judgement.broken.is_empty())
        );
        let (sizes, _) = attempts(|it| Run::new(it, 0).with("messages", 100), 200);
        assert_eq!(sizes, [300, 75]);
    }

    #[test]
    fn a_death_in_a_small_run_is_reported_with_that_run() {
        let (sizes, answer) = attempts(|it| Run::new(it, 0).with(drawn::BACKLOG, 1_030), 1);
        assert_eq!(sizes, [1_030, 257, 64, 16]);
        assert!(matches!(answer, Answer::Died(_, Some(run)) if run.parameters["backlog"] == 16));
        assert_eq!(attempts(|it| Run::new(it, 0), 1).0.len(), 1);
    }
}
