//! Splits a grading into numbered tasks, so that instances of a WebAssembly module can share it.
//!
//! Such an instance cannot wait for the others. But the tasks do not depend on the nodes, so any instance can list them and
//! play one, and any can repeat the grading with the answers that have arrived.

use super::large;
use crate::trials::plan::Effort;
use crate::verdict::charges::{judged, why};
use crate::verdict::judge::{Steps, grade_steps};
use crate::verdict::task::{Answer, Player, Task};
use distsys::scenarios::{Run, Scenario};
use serde::Serialize;
use std::cell::{Cell, RefCell};
use templates::Template;

/// The tasks of a grading in which nothing fails.
pub struct Tasks {
    all: Vec<Task>,
    stages: Vec<Stage>,
}

/// The tasks that must have been played before one more step can be judged.
struct Stage {
    /// The index of the first task after them.
    end: usize,
    /// The guarantees of that step, and then those of each later step that reads the same answers.
    judged: Vec<Vec<String>>,
}

/// The result of a task.
#[derive(Serialize)]
pub struct Played {
    /// The answer as JSON. It is text, because JavaScript would round the seeds.
    pub answer: String,
    /// Whether it may fail the step of its task.
    pub fails: bool,
}

/// A player that plays nothing, and takes each answer from a function.
pub(crate) struct Answering<F>(pub(crate) F);

impl<F: FnMut(Task) -> Answer> Player for Answering<F> {
    fn play(&mut self, tasks: Vec<Task>, enough: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        let mut answers = Vec::new();
        for task in tasks {
            answers.push(self.0(task));
            if answers.last().is_some_and(enough) {
                break;
            }
        }
        answers
    }
}

impl Tasks {
    /// Lists the tasks of a project's steps.
    pub fn of_steps(
        template: &Template,
        scenario: &Scenario,
        effort: Effort,
    ) -> Result<Self, String> {
        let (all, mut stages) = (RefCell::new(Vec::new()), Vec::new());
        let mut lister = Answering(|task| {
            all.borrow_mut().push(task);
            Answer::Over
        });
        grade_steps(template, scenario, effort, Steps::All, &mut lister, &mut |done| {
            let steps = &template.steps[done.step..];
            let readers = steps.iter().filter(|step| step.runs == steps[0].runs);
            let judged = readers.map(|step| judged(step, scenario)).collect();
            stages.push(Stage { end: all.borrow().len(), judged });
        })?;
        Ok(Tasks { all: all.take(), stages })
    }

    /// Makes each task a step that judges these guarantees.
    pub(crate) fn one_by_one(all: Vec<Task>, judged: &[String]) -> Self {
        let stages = (1..=all.len()).map(|end| Stage { end, judged: vec![judged.to_vec()] });
        Tasks { stages: stages.collect(), all }
    }

    /// Returns for each step the number of tasks that must have been played before it can be judged.
    pub fn ends(&self) -> Vec<usize> {
        self.stages.iter().map(|stage| stage.end).collect()
    }

    pub(crate) fn count(&self) -> usize {
        self.all.len()
    }

    /// Lets `ask` answer the task with this index, and smaller ones if its run is too large.
    pub fn play(
        &self,
        index: usize,
        scenario: &Scenario,
        ask: impl FnMut(&Task) -> Answer,
    ) -> Result<Played, String> {
        let stage = self.stages.iter().find(|it| index < it.end).ok_or("there is no such task")?;
        let mut answer = large::answer(scenario, &self.all[index], ask);
        let failed = stage.judged.iter().position(|judged| why(&answer, judged).is_some());
        if let (Answer::Steered { run, .. }, None) = (&mut answer, failed) {
            // A script's run is large, and is read only if it fails.
            *run = Run::new(scenario, 0);
        }
        let fails = failed == Some(0) || matches!(answer, Answer::Found(Some(_), _));
        let answer = serde_json::to_string(&answer).map_err(|error| error.to_string())?;
        Ok(Played { answer, fails })
    }

    /// Returns a player that has the `answers` to the first tasks, and sets `needs_more` if it gets a later one. `ask`
    /// answers what is not planned, which is the shrinking of a run.
    pub fn reader<'a>(
        &'a self,
        answers: &'a [String],
        needs_more: &'a Cell<bool>,
        mut ask: impl FnMut(&Task) -> Answer + 'a,
    ) -> impl Player + 'a {
        let mut next = 0;
        Answering(move |task| {
            // A step that fails skips the rest of its tasks, and a later step may come back for them.
            let index = (next..self.count()).chain(0..next).find(|&it| self.all[it] == task);
            let Some(index) = index else { return ask(&task) };
            next = index + 1;
            let Some(text) = answers.get(index) else {
                needs_more.set(true);
                return Answer::Unfit(String::new());
            };
            serde_json::from_str(text).unwrap_or_else(|it| Answer::Unfit(it.to_string()))
        })
    }
}
