//! Executors of tasks. A builder's code runs in worker processes (`pool.rs`); trusted code runs in this process.

use super::execute::{carry_out, carry_out_within_limits};
use crate::verdict::task::{Answer, Player, Task};
use distsys::scenarios::Scenario;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

/// A player that runs tasks in this process.
pub struct InProcess<'a> {
    /// The scenario, whose code must be trusted.
    pub scenario: &'a Scenario,
    /// The number of threads.
    pub threads: usize,
}

impl Player for InProcess<'_> {
    fn play(&mut self, tasks: Vec<Task>, enough: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        let answer = |(): &mut (), task: &Task| carry_out(self.scenario, task.clone(), &mut |_| {});
        share(&mut vec![(); self.threads], answer, &tasks, enough)
    }
}

/// A player that runs tasks in this process, and ends the process if a run exceeds the limits for a builder's code.
pub struct Limited<'a>(pub &'a Scenario);

impl Player for Limited<'_> {
    fn play(&mut self, tasks: Vec<Task>, enough: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        let Limited(scenario) = *self;
        let answer =
            |(): &mut (), task: &Task| carry_out_within_limits(scenario, task.clone(), &|_| {});
        share(&mut [()], answer, &tasks, enough)
    }
}

/// Distributes tasks among the workers until an answer satisfies `enough`. Tasks are taken in order, so all earlier
/// tasks are answered, however many workers there are.
pub(crate) fn share<W: Send>(
    workers: &mut [W],
    answer: impl Fn(&mut W, &Task) -> Answer + Sync,
    tasks: &[Task],
    enough: &(dyn Fn(&Answer) -> bool + Sync),
) -> Vec<Answer> {
    let (next, end) = (AtomicUsize::new(0), AtomicUsize::new(tasks.len()));
    let answers = Mutex::new(vec![None; tasks.len()]);
    thread::scope(|scope| {
        for worker in workers {
            scope.spawn(|| {
                loop {
                    let at = next.fetch_add(1, Ordering::SeqCst);
                    if at >= end.load(Ordering::SeqCst) {
                        return;
                    }
                    let answer = answer(worker, &tasks[at]);
                    if enough(&answer) {
                        end.fetch_min(at + 1, Ordering::SeqCst);
                    }
                    if let Ok(mut answers) = answers.lock() {
                        answers[at] = Some(answer);
                    }
                }
            });
        }
    });
    let answers = answers.into_inner().unwrap_or_default();
    answers.into_iter().take(end.into_inner()).flatten().collect()
}
