//! Plays a large run with fewer requests if the nodes meet a limit of time or size in it.
//!
//! No README says how much a node may compute or store, so a large run must not reject a design for its cost. An endless
//! loop looks the same from outside, but it also stops a small run, and is reported with that.

use crate::solution::limits::is_large;
use crate::verdict::task::{Answer, Task};
use distsys::scenarios::{Run, Scenario, drawn};
use distsys::sim::EventId;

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
        let timers = std::mem::take(&mut run.script.timers).into_iter();
        let requests = scenario.requests_of(&run).ok()?;
        let is_gone = |event: &EventId| matches!(event, EventId::Request(it) if *it >= requests);
        run.script.timers = timers.filter(|(event, _)| !is_gone(event)).collect();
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
    use crate::trials::Trials;
    use crate::trials::plan::{Effort, Plan};
    use crate::trials::watched::worked;
    use distsys::sim::What;
    use templates::{Runs, TEMPLATES, Template};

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
    fn nodes_restart_after_hundreds_of_operations_in_a_run_that_can_be_made_smaller() {
        for template in TEMPLATES.iter().filter(|it| it.worst_faults() == Runs::Crashes) {
            let scenario = worked(template).unwrap();
            if !scenario.allowed_in(&Run::new(&scenario, 0)).recovery {
                continue;
            }
            let plan = Plan::of(template, &scenario, Effort::Usual).unwrap();
            let is_late = |name: &str| name.starts_with("restarts after hundreds");
            let (situation, runs) = plan.situations.iter().find(|it| is_late(it.0.name)).unwrap();
            assert!(*runs > 0, "{}", template.name);
            let trials = Trials::of(template.name);
            let run = trials.draw(&scenario, situation, 0, false, &mut |_| {}).unwrap();
            let records = run.played_trace(&scenario).unwrap().records;
            let last = records.iter().rposition(|it| it.what == What::Recover).unwrap();
            let asked = records[..last].iter().filter(|it| matches!(it.what, What::Request { .. }));
            assert!(asked.count() >= 200, "{}", template.name);
            scenario.open(&smaller(&scenario, &run).unwrap()).unwrap();
        }
    }

    #[test]
    fn a_death_in_a_small_run_is_reported_with_that_run() {
        let (sizes, answer) = attempts(|it| Run::new(it, 0).with(drawn::BACKLOG, 1_030), 1);
        assert_eq!(sizes, [1_030, 257, 64, 16]);
        assert!(matches!(answer, Answer::Died(_, Some(run)) if run.parameters["backlog"] == 16));
        assert_eq!(attempts(|it| Run::new(it, 0), 1).0.len(), 1);
    }
}
