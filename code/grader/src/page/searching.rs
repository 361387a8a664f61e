//! Judges the reader's code in a scenario that has no project: the workers share the methods of its search.

use super::output::{self, Progress, Tried, Verdict};
use super::{Runner, shown};
use crate::solution::guard::{ANSWERS, LEADS, SAME_AGAIN};
use crate::verdict::charges::why;
use crate::verdict::judge::played_smaller;
use crate::verdict::known::smaller;
use crate::verdict::task::{Answer, Task};
use crate::workers::execute::NO_PROJECT;
use crate::workers::tasks::Tasks;
use distsys::scenarios::{Run, Scenario};
use distsys::search::Method;
use std::sync::atomic::{AtomicUsize, Ordering};

/// Returns the names of the guarantees that are judged.
fn judged(scenario: &Scenario) -> Vec<String> {
    // An owner's algorithm need not answer its requests.
    let must_answer = scenario.setting().named.is_none();
    let owed =
        scenario.promises.iter().filter(|it| **it != LEADS && (**it != ANSWERS || must_answer));
    owed.chain([&SAME_AGAIN]).map(|it| it.name.to_owned()).collect()
}

fn first_run(scenario: &Scenario) -> Run {
    let menu = scenario.setting().named.as_ref().map(|it| it.menu.clone());
    Run::new(scenario, 1).with_faults(menu.unwrap_or_default())
}

/// Returns a task for the first run, and one for each method.
fn all_tasks(scenario: &Scenario) -> Vec<Task> {
    let method = |situation| Task::Steer {
        template: NO_PROJECT.into(),
        situation,
        number: 0,
        is_aloud: false,
    };
    let first = Task::Play { run: first_run(scenario), twice: true };
    [first].into_iter().chain((0..Method::ALL.len()).map(method)).collect()
}

pub(super) fn tasks(scenario: &Scenario) -> Tasks {
    Tasks::one_by_one(all_tasks(scenario), &judged(scenario))
}

pub(super) fn verdict(runner: &mut dyn Runner, scenario: &Scenario) -> Result<Verdict, String> {
    let (judged, first) = (judged(scenario), first_run(scenario));
    let answered = AtomicUsize::new(0);
    let answers = runner.play(all_tasks(scenario), &|answer| {
        report_progress(answered.fetch_add(1, Ordering::Relaxed));
        why(answer, &judged).is_some()
    });
    for answer in &answers {
        let Some(why) = why(answer, &judged) else { continue };
        let run = match answer {
            Answer::Found(Some((run, _)), _)
            | Answer::Died(_, Some(run))
            | Answer::Steered { run, .. } => run,
            _ => &first,
        };
        return shown::failed(runner, scenario, (run, &why), &[]);
    }
    let mut verdict = shown::passed(runner, scenario, &judged, &[]);
    for (method, answer) in Method::ALL.iter().zip(answers.iter().skip(1)) {
        if let Answer::Found(_, count @ 1..) = *answer {
            verdict.tried.push(Tried { count, about: method.about() });
        }
    }
    verdict.remarks.extend(played_smaller(smaller(&answers)));
    Ok(verdict)
}

fn report_progress(methods_done: usize) {
    if let Some(method) = Method::ALL.get(methods_done) {
        let says = &format!("Trying {} …", method.about());
        let part = methods_done as f32 / Method::ALL.len() as f32;
        output::say("progress", &Progress { says, part, steps: &[] });
    }
}
