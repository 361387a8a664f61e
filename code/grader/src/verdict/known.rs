//! Plays the planned runs of a class, and remembers their answers.

use super::charges::Why;
use super::task::{Answer, Player, Task};
use crate::trials::Situation;
use crate::trials::plan::Plan;
use distsys::scenarios::Run;
use std::collections::BTreeMap;
use templates::{Runs, Template};

/// Returns the number of answers whose run was played with fewer requests.
pub(crate) fn smaller<'a>(answers: impl IntoIterator<Item = &'a Answer>) -> usize {
    answers.into_iter().filter_map(Answer::judgement).filter(|it| it.is_smaller).count()
}

/// The answers so far, so that no run is repeated for a second step.
pub(super) struct Known {
    /// The tasks of the plan, each with its class and its answer.
    tasks: Vec<(Runs, Task, Option<Answer>)>,
    /// The run to show if a script fails before it has made one.
    plain: Run,
}

impl Known {
    pub(super) fn of(template: &Template, plan: &Plan, plain: Run) -> Self {
        // The drawn runs come last, because the others are shorter and so make clearer reports.
        let (mut tasks, mut drawn) = (Vec::new(), Vec::new());
        for (situation, (it @ Situation { class, .. }, runs)) in plan.situations.iter().enumerate()
        {
            let tasks = if it.is_drawn() { &mut drawn } else { &mut tasks };
            tasks.extend((0..*runs).map(|number| {
                (
                    *class,
                    Task::Steer {
                        template: template.name.into(),
                        situation,
                        number,
                        is_aloud: false,
                    },
                    None,
                )
            }));
        }
        let mut played = BTreeMap::new();
        for (class, run) in &plan.runs {
            let earlier: &mut usize = played.entry(class).or_default();
            // Only the first runs are repeated, to check that the nodes are deterministic.
            let task = Task::Play { run: run.clone(), twice: *earlier < REPEATED_RUNS };
            *earlier += 1;
            tasks.push((*class, task, None));
        }
        tasks.append(&mut drawn);
        Known { tasks, plain }
    }

    /// Plays the runs of a class until one fails. Returns the number of all, and this one.
    pub(super) fn judge(
        &mut self,
        class: Runs,
        fails: &(dyn Fn(&Answer) -> Option<Why> + Sync),
        player: &mut dyn Player,
    ) -> (usize, Option<(Run, Why)>) {
        let mut chosen: Vec<_> = self.tasks.iter_mut().filter(|(of, ..)| *of == class).collect();
        let new: Vec<_> = chosen.iter_mut().filter(|(.., answer)| answer.is_none()).collect();
        let tasks = new.iter().map(|(_, task, _)| task.clone()).collect();
        let answers = player.play(tasks, &|answer| fails(answer).is_some());
        for ((.., known), answer) in new.into_iter().zip(answers) {
            *known = Some(answer);
        }
        for (_, task, answer) in &chosen {
            if let Some(answer) = answer
                && let Some(why) = fails(answer)
            {
                let run = match (answer, task) {
                    (Answer::Steered { run, .. } | Answer::Died(_, Some(run)), _)
                    | (_, Task::Play { run, .. }) => run,
                    _ => &self.plain,
                };
                return (chosen.len(), Some((run.clone(), why)));
            }
        }
        (chosen.len(), None)
    }

    /// Returns the answers to the runs of a class that have been played.
    pub(super) fn answers(&self, class: Runs) -> impl Iterator<Item = &Answer> {
        self.tasks.iter().filter(move |it| it.0 == class).flat_map(|it| &it.2)
    }

    /// Returns the number of runs of a class in which a check has used up its budget.
    pub(super) fn undecided(&self, class: Runs) -> usize {
        self.answers(class).filter_map(Answer::judgement).filter(|it| it.is_undecided).count()
    }

    /// Returns the situations that have been tried, each with whether a run reached it.
    pub(super) fn situations(&self, plan: &Plan) -> Vec<(&'static Situation, bool)> {
        let mut tried = BTreeMap::new();
        for (_, task, answer) in &self.tasks {
            if let (Task::Steer { situation, .. }, Some(Answer::Steered { is_reached, .. })) =
                (task, answer)
            {
                *tried.entry(*situation).or_insert(false) |= is_reached;
            }
        }
        tried.retain(|at, _| !plan.situations[*at].0.is_drawn());
        tried.into_iter().map(|(at, is_reached)| (plan.situations[at].0, is_reached)).collect()
    }
}

/// The number of runs of each class that are repeated.
const REPEATED_RUNS: usize = 2;
