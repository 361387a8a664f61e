//! Judges the reader's code in a scenario that has no project: the workers share the methods of its search.

use super::output::{self, Progress, Tried, Verdict};
use super::shown;
use crate::solution::guard::{ANSWERS, LEADS, SAME_AGAIN};
use crate::verdict::charges::why;
use crate::verdict::task::{Answer, Player, Task};
use crate::workers::execute::NO_PROJECT;
use crate::workers::pool::Pool;
use distsys::scenarios::{Run, Scenario};
use distsys::search::Method;
use std::sync::atomic::{AtomicUsize, Ordering};

/// Returns the verdict in the scenario with this index.
pub(super) fn verdict(index: usize, scenario: &Scenario) -> Result<Verdict, String> {
    let named = scenario.setting().named.as_ref();
    // An owner's algorithm need not answer its requests.
    let owed =
        scenario.promises.iter().filter(|it| **it != LEADS && (**it != ANSWERS || named.is_none()));
    let judged: Vec<_> = owed.chain([&SAME_AGAIN]).map(|it| it.name.to_owned()).collect();

    let first =
        Run::new(scenario, 1).with_faults(named.map(|it| it.menu.clone()).unwrap_or_default());
    let mut tasks = vec![Task::Play { run: first.clone(), twice: true }];
    tasks.extend((0..Method::ALL.len()).map(|situation| Task::Steer {
        template: NO_PROJECT.into(),
        situation,
        number: 0,
    }));

    let answered = AtomicUsize::new(0);
    let mut pool = Pool::with_argument(&index.to_string());
    let answers = pool.play(tasks, &|answer| {
        report_progress(answered.fetch_add(1, Ordering::Relaxed));
        why(answer, &judged).is_some()
    });
    for answer in &answers {
        let Some(why) = why(answer, &judged) else { continue };
        let run = match answer {
            Answer::Found(Some((run, _)), _) | Answer::Died(_, Some(run)) => run,
            _ => &first,
        };
        return shown::failed(index, scenario, (run, &why), &mut pool, &[]);
    }
    let mut verdict = shown::passed(index, scenario, &judged);
    for (method, answer) in Method::ALL.iter().zip(answers.iter().skip(1)) {
        if let Answer::Found(_, count @ 1..) = *answer {
            verdict.tried.push(Tried { count, about: method.about() });
        }
    }
    Ok(verdict)
}

fn report_progress(methods_done: usize) {
    if let Some(method) = Method::ALL.get(methods_done) {
        let says = &format!("Trying {} …", method.about());
        let part = methods_done as f32 / Method::ALL.len() as f32;
        output::say("progress", &Progress { says, part, steps: &[] });
    }
}
