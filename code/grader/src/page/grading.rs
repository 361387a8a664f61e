//! Grades the reader's code by the steps of a project, and reports the progress.

use super::output::{self, Progress, Tried, Verdict};
use super::{Runner, shown};
use crate::report::steps_in_run::{StepInRun, steps_in_run};
use crate::trials::plan::Effort;
use crate::verdict::charges::{Why, judged};
use crate::verdict::judge::{Failure, Grade, StepResult, Steps, grade_steps, played_smaller};
use crate::verdict::known::smaller;
use crate::verdict::task::{Answer, Player, Task};
use distsys::scenarios::Scenario;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use templates::{Runs, Template};

/// The number of times that a batch of tasks reports its progress.
const REPORTS: usize = 10;

fn about(runs: Runs) -> &'static str {
    match runs {
        Runs::Idle => "runs without requests or faults",
        Runs::Calm => "runs without faults",
        Runs::Lossy => "runs with faults of the network or the clocks",
        Runs::Cut => "runs in which links are cut, or nodes pause or are slow",
        Runs::Crashes => "runs in which nodes fail",
        Runs::Changes(_) => "small changes to short runs, and searches that aim their faults",
    }
}

pub(super) fn verdict(
    runner: &mut dyn Runner,
    scenario: &Scenario,
    template: &'static Template,
) -> Result<Verdict, String> {
    let results = RefCell::new(Results { template, steps: BTreeMap::new() });
    let mut player = Reporting { runner, results: &results, smaller: 0 };
    let mut on_step =
        |result: &StepResult| _ = results.borrow_mut().steps.insert(result.step, result.clone());
    let grade = grade_steps(
        template,
        scenario,
        Effort::Usual,
        Steps::UntilFailure,
        &mut player,
        &mut on_step,
    )?;
    let (smaller, results) = (player.smaller, results.borrow());
    let mut steps = results.as_steps(None);
    let mut verdict = match &grade.to_explain() {
        Some(Failure { run, why, .. }) => shown::failed(runner, scenario, (run, why), &steps)?,
        None => match results.steps.values().find_map(|it| it.untried.first()) {
            Some(doubt) => return Err(format!("there is no verdict, because {doubt}")),
            None => passed(runner, scenario, template, (&grade, &steps)),
        },
    };
    verdict.remarks.extend(played_smaller(smaller).filter(|_| grade.failure.is_none()));
    if let (Some(Failure { why: Why::Broken(_), .. }), Some(run)) = (&grade.failure, &verdict.run) {
        correct(&mut steps, steps_in_run(template, &run.trace.records));
    }
    verdict.steps = steps;
    verdict.tried = results.tried();
    Ok(verdict)
}

/// Makes the step that fails agree with the run that is shown.
fn correct(steps: &mut [output::Step], in_run: Vec<StepInRun>) {
    for (step, StepInRun { failure, is_described }) in steps.iter_mut().zip(in_run) {
        if step.is == "failed" {
            (step.failure, step.about) = (failure, if is_described { step.about } else { "" });
        }
    }
}

fn passed(
    runner: &mut dyn Runner,
    scenario: &Scenario,
    template: &Template,
    (grade, steps): (&Grade, &[output::Step]),
) -> Verdict {
    let names: Vec<_> = template.steps.iter().flat_map(|step| judged(step, scenario)).collect();
    let mut verdict = shown::passed(runner, scenario, &names, steps);
    let missed =
        grade.situations.iter().filter(|(it, is_reached)| !is_reached && it.unless.is_empty());
    verdict
        .remarks
        .extend(missed.map(|(it, _)| format!("No run reached this situation: {}.", it.name)));
    verdict
}

/// The latest result of each step that has one.
struct Results {
    template: &'static Template,
    steps: BTreeMap<usize, StepResult>,
}

impl Results {
    fn as_steps(&self, running: Option<usize>) -> Vec<output::Step> {
        let steps = self.template.steps.iter().enumerate().map(|(index, step)| {
            let is = match self.steps.get(&index) {
                Some(result) if result.has_tick() => "passed",
                Some(result) if result.is_passed => "not fully tried",
                Some(_) => "failed",
                None if running == Some(index) => "running",
                None => "not graded",
            };
            let why = self.steps.get(&index).and_then(|result| result.untried.first().cloned());
            output::Step { name: step.name, about: step.wanted, failure: "fails", is, why }
        });
        steps.collect()
    }

    /// Counts the runs of each class once. A step that fails has not played all of its runs.
    fn tried(&self) -> Vec<Tried> {
        let passed = self.steps.values().filter(|it| it.is_passed && it.runs > 0);
        let classes: BTreeMap<_, _> =
            passed.map(|it| (self.template.steps[it.step].runs, it.runs)).collect();
        classes.into_iter().map(|(class, count)| Tried { count, about: about(class) }).collect()
    }
}

/// A player that tells the page how far it has got.
struct Reporting<'a> {
    runner: &'a mut dyn Runner,
    results: &'a RefCell<Results>,
    /// The number of large runs that were played with fewer requests.
    smaller: usize,
}

impl Player for Reporting<'_> {
    fn play(&mut self, tasks: Vec<Task>, enough: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        let results = self.results.borrow();
        let all = results.template.steps;
        let running = results.steps.len().min(all.len() - 1);
        let steps = &results.as_steps(Some(running));
        let says = &format!("Trying {} …", about(all[running].runs));
        let count = tasks.len().max(1);
        let report = |done: usize| {
            let part = (running as f32 + done as f32 / count as f32) / all.len() as f32;
            output::say("progress", &Progress { says, part, steps });
        };
        report(0);
        let answered = AtomicUsize::new(1);
        let answers = self.runner.play(tasks, &|answer| {
            let done = answered.fetch_add(1, Ordering::Relaxed);
            if done.is_multiple_of(count.div_ceil(REPORTS)) {
                report(done);
            }
            enough(answer)
        });
        self.smaller += smaller(&answers);
        answers
    }
}
