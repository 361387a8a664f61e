//! Judges the steps one after the other, until one fails.

use crate::task::{Answer, Task, is_about_the_code};
use crate::{ANSWERS, Effort, LEADS, NO_PANIC, Plan, Player, SAME_AGAIN};
use distsys::scenarios::{Run, Scenario};
use distsys::sim::{FaultMenu, Script};
use distsys::spec::Kind;
use templates::{Judged, Runs, Step, Template};

/// A failed step.
#[derive(Clone, Debug, PartialEq)]
pub struct Failure {
    /// The index of the step, from 0.
    pub step: usize,
    /// The first run that fails.
    pub run: Run,
    /// The reason.
    pub why: Why,
}

/// The reason why a step fails.
#[derive(Clone, Debug, PartialEq)]
pub enum Why {
    /// The run breaks the guarantee with this name.
    Broken(String),
    /// The run could not be completed, for this reason: for instance, it has no end or takes too
    /// much memory.
    Died(String),
    /// No run is possible at all, for this reason.
    Unfit(String),
}

/// Callback for each finished step, with its index, the number of its runs, and whether it has
/// passed.
pub type OnStep<'a> = dyn FnMut(usize, usize, bool) + 'a;

/// Judges the nodes that `player` runs, step by step, and returns the first failure. `scenario`
/// only determines the runs.
pub fn judge(
    template: &Template,
    scenario: &Scenario,
    effort: Effort,
    player: &mut dyn Player,
    told: &mut OnStep,
) -> Result<Option<Failure>, String> {
    judge_again(template, scenario, effort, None, player, told)
}

/// Does the same as `judge` for a builder who works on the failure `last`: its step and its run
/// are tried early (see `order`).
pub fn judge_again(
    template: &Template,
    scenario: &Scenario,
    effort: Effort,
    last: Option<&(usize, Run)>,
    player: &mut dyn Player,
    told: &mut OnStep,
) -> Result<Option<Failure>, String> {
    let mut plan = Plan::of(template, scenario, effort)?;
    let last =
        last.filter(|(step, run)| *step < template.steps.len() && run.subject == scenario.name);
    if let Some((step, run)) = last {
        plan.runs.insert(0, (template.steps[*step].runs, run.clone()));
    }
    let mut known = Known { answers: vec![None; plan.runs.len()], plan };
    for number in order(template, last.map(|(step, _)| *step)) {
        let step = &template.steps[number];
        let judged = judged(step, scenario);
        let (runs, failure) = match step.runs {
            class @ Runs::Changes(most) => match known.judge(class, &judged, player) {
                (_, None) => vary(scenario, effort.of(u64::from(most)) as usize, &judged, player),
                failed_again => failed_again,
            },
            class => known.judge(class, &judged, player),
        };
        told(number, runs, failure.is_none());
        if let Some((run, why)) = failure {
            return Ok(Some(Failure { step: number, run, why }));
        }
    }
    Ok(None)
}

/// Returns the indices of the steps in the order in which they are tried.
///
/// The step that failed last time comes before those that take long, but after the earlier steps
/// whose runs have no faults: if one of these fails now, it is the cause.
pub(crate) fn order(template: &Template, last: Option<usize>) -> Vec<usize> {
    let mut order: Vec<_> = (0..template.steps.len()).collect();
    if let Some(last) = last {
        let is_calm = |step: usize| matches!(template.steps[step].runs, Runs::Idle | Runs::Calm);
        order.sort_by_key(|&step| match step {
            step if step < last && is_calm(step) => 0,
            step if step == last => 1,
            _ => 2,
        });
    }
    order
}

/// Returns the names of the guarantees that a step judges. Guarantees about the code itself count
/// at every step.
pub fn judged(step: &Step, scenario: &Scenario) -> Vec<String> {
    let guarantees = scenario.promises.iter().filter(|guarantee| match step.judged {
        _ if guarantee.name == ANSWERS.name => step.runs == Runs::Calm,
        _ if guarantee.name == LEADS.name => step.runs == Runs::Idle,
        Judged::All => true,
        Judged::Safety => guarantee.kind == Kind::Safety,
        Judged::These(names) => names.contains(&guarantee.name),
    });
    let guarantees =
        guarantees.map(|guarantee| guarantee.name).chain([NO_PANIC.name, SAME_AGAIN.name]);
    guarantees.map(str::to_string).collect()
}

/// Returns the broken guarantees that count in a run that belongs to no step. None counts if more
/// goes wrong in the run than the algorithm must tolerate.
pub(crate) fn counted(scenario: &Scenario, run: &Run) -> Result<Vec<&'static str>, String> {
    if !run.stays_within(scenario)? {
        return Ok(Vec::new());
    }
    let mut broken = run.broken_for_good(scenario)?;
    broken.retain(|name| {
        ![ANSWERS.name, LEADS.name].contains(name) || is_wanted(scenario, run, name)
    });
    Ok(broken)
}

/// Whether the run has no faults, and a step judges this guarantee, which holds only in such runs.
fn is_wanted(scenario: &Scenario, run: &Run, guarantee: &str) -> bool {
    let Script { faults, fates, crashes, torn, absent, .. } = &run.script;
    let is_calm = run.faults == FaultMenu::default()
        && faults.as_ref().is_none_or(Vec::is_empty)
        && (fates.is_empty() && crashes.is_empty() && torn.is_empty() && absent.is_empty());
    let judges = |step: &Step| judged(step, scenario).iter().any(|name| name == guarantee);
    is_calm && Template::of_scenario(scenario.name).is_ok_and(|it| it.steps.iter().any(judges))
}

/// The runs with their answers so far, so that no run is repeated for a second step.
struct Known {
    plan: Plan,
    answers: Vec<Option<Answer>>,
}

impl Known {
    fn judge(
        &mut self,
        class: Runs,
        judged: &[String],
        player: &mut dyn Player,
    ) -> (usize, Option<(Run, Why)>) {
        let of_class = self.plan.runs.iter().enumerate().filter(|(_, (worst, _))| *worst == class);
        let chosen: Vec<_> = of_class.map(|(at, _)| at).collect();
        let new: Vec<_> = chosen.iter().copied().filter(|&at| self.answers[at].is_none()).collect();
        // Only the first runs are repeated, to check that the nodes are deterministic.
        let task = |(ordinal, &at): (usize, &usize)| Task::Play {
            run: self.plan.runs[at].1.clone(),
            twice: ordinal < LOOKED_AT_TWICE,
        };
        let tasks = new.iter().enumerate().map(task).collect();
        let answers = player.play(tasks, &|answer| why(answer, judged).is_some());
        for (at, answer) in new.into_iter().zip(answers) {
            self.answers[at] = Some(answer);
        }
        let failure = chosen.iter().find_map(|&at| {
            let why = why(self.answers[at].as_ref()?, judged)?;
            Some((self.plan.runs[at].1.clone(), why))
        });
        (chosen.len(), failure)
    }
}

/// The number of runs of each class that are repeated.
const LOOKED_AT_TWICE: usize = 2;

/// Returns the reason why an answer fails a step. If the run breaks several guarantees, one about
/// the code itself comes first.
fn why(answer: &Answer, judged: &[String]) -> Option<Why> {
    match answer {
        Answer::Broken(broken) | Answer::Found(Some((_, broken)), _) => {
            let code = broken.iter().find(|name| is_about_the_code(name));
            let first = code.or_else(|| broken.iter().find(|name| judged.contains(name)));
            first.cloned().map(Why::Broken)
        }
        Answer::Died(how, _) => Some(Why::Died(how.clone())),
        Answer::Unfit(error) => Some(Why::Unfit(error.clone())),
        _ => None,
    }
}

/// Judges each run without faults with small changes, up to `most` variants of each.
fn vary(
    scenario: &Scenario,
    most: usize,
    judged: &[String],
    player: &mut dyn Player,
) -> (usize, Option<(Run, Why)>) {
    let scenes = scenario.scenes();
    let task = |run: &Run| Task::Vary { run: run.clone(), most, judged: judged.to_vec() };
    let tasks = scenes.iter().map(task).collect();
    let answers = player.play(tasks, &|answer| why(answer, judged).is_some());
    let tried = answers.iter().map(|answer| match answer {
        Answer::Found(_, tried) => *tried,
        _ => 0,
    });
    let failure = scenes.into_iter().zip(&answers).find_map(|(scene, answer)| {
        let why = why(answer, judged)?;
        let run = match answer {
            Answer::Found(Some((run, _)), _) | Answer::Died(_, Some(run)) => run.clone(),
            _ => scene,
        };
        Some((run, why))
    });
    (tried.sum(), failure)
}

#[cfg(test)]
mod tests {
    use super::*;
    use distsys::scenarios::scenarios;

    /// A player for which only this run breaks a guarantee.
    struct Fake(Run);

    impl Player for Fake {
        fn play(
            &mut self,
            tasks: Vec<Task>,
            enough: &(dyn Fn(&Answer) -> bool + Sync),
        ) -> Vec<Answer> {
            let mut answers = Vec::new();
            for task in tasks {
                let is_it = matches!(&task, Task::Play { run, .. } if *run == self.0);
                let broken = if is_it { vec!["fifo_link::order".to_string()] } else { Vec::new() };
                answers.push(Answer::Broken(broken));
                if answers.last().is_some_and(enough) {
                    break;
                }
            }
            answers
        }
    }

    #[test]
    fn the_step_that_failed_last_does_not_wait_for_its_turn() {
        let template = Template::named("raft").unwrap();
        assert!(order(template, None).is_sorted());
        let order = order(template, Some(5));
        let calm: Vec<_> = order.iter().take_while(|step| **step != 5).collect();
        assert!(!calm.is_empty() && calm.len() < 5, "{order:?}");
        assert!(calm.iter().all(|step| template.steps[**step].runs <= Runs::Calm), "{order:?}");
    }

    #[test]
    fn the_run_that_failed_last_is_tried_before_all_others_of_its_step() {
        let template = Template::named("fifo-link").unwrap();
        let scenario = scenarios().into_iter().find(|it| it.name == "fifo-link").unwrap();
        // No run of the plan has this seed.
        let last = (3, Run::new(&scenario, 123_456));
        let (mut player, mut steps) = (Fake(last.1.clone()), Vec::new());
        let mut told = |step, _, passed| steps.push((step, passed));
        let effort = Effort::Quick;
        let failure = judge_again(template, &scenario, effort, Some(&last), &mut player, &mut told);
        let why = Why::Broken("fifo_link::order".to_string());
        assert_eq!(failure, Ok(Some(Failure { step: 3, run: last.1, why })));
        assert_eq!(steps, [(0, true), (3, false)]);
        assert_eq!(judge(template, &scenario, effort, &mut player, &mut |_, _, _| {}), Ok(None));
    }
}
