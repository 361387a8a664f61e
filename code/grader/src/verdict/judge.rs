//! Judges the steps one after the other, until one fails.

use super::task::{Answer, Player, Task};
use crate::solution::guard::{ANSWERS, LEADS, NO_PANIC, SAME_AGAIN};
use crate::trials::plan::{Effort, Plan};
use crate::trials::{Situation, Trials};
use distsys::scenarios::{Run, Scenario};
use distsys::search::Tried;
use distsys::spec::Kind;
use std::collections::BTreeMap;
use templates::{Judged, Runs, Step, Template};

/// The result of grading.
#[derive(Clone, Debug, Default)]
pub struct Grade {
    /// The first step that fails.
    pub failure: Option<Failure>,
    /// The situations that were tried, each with whether a run reached it.
    pub situations: Vec<(&'static Situation, bool)>,
    /// What the guided search has tried, if it has found nothing.
    pub tried: Option<Tried>,
    /// The number of runs that the search in rounds has tried in vain.
    pub reordered: usize,
    /// The indexes of the steps that have not failed, but get no tick.
    pub undecided: Vec<usize>,
}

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

/// The result of one step.
#[derive(Clone, Debug, Default)]
pub struct StepResult {
    /// The index of the step, from 0.
    pub step: usize,
    /// The number of its runs.
    pub runs: usize,
    /// Whether all of them keep the guarantees.
    pub is_passed: bool,
    /// The situations of the step that no run has reached, although no design rules them out.
    pub untried: Vec<&'static str>,
}

/// Stands among the untried situations of a step if one of its runs is left to a later step.
pub(crate) const LEFT_TO_LATER: &str = "a run breaks a guarantee of a later step first";

/// Judges the nodes that `player` runs, step by step, and returns the first failure. `scenario`
/// only determines the runs.
pub fn judge(
    template: &Template,
    scenario: &Scenario,
    effort: Effort,
    player: &mut dyn Player,
    on_step: &mut OnStep,
) -> Result<Option<Failure>, String> {
    grade(template, scenario, effort, player, on_step).map(|grade| grade.failure)
}

/// Does the same as [`judge`], and also says which situations were reached.
pub fn grade(
    template: &Template,
    scenario: &Scenario,
    effort: Effort,
    player: &mut dyn Player,
    on_step: &mut OnStep,
) -> Result<Grade, String> {
    let mut on_step = |it: &StepResult| on_step(it.step, it.runs, it.is_passed);
    grade_steps(template, scenario, effort, player, &mut on_step)
}

/// Does the same as [`grade`], and passes the whole result of each step to `on_step`.
pub fn grade_steps(
    template: &Template,
    scenario: &Scenario,
    effort: Effort,
    player: &mut dyn Player,
    on_step: &mut dyn FnMut(&StepResult),
) -> Result<Grade, String> {
    let plan = Plan::of(template, scenario, effort)?;
    let mut known = Known::of(template, &plan, Run::new(scenario, 0));
    let mut grade = Grade::default();
    for (number, step) in template.steps.iter().enumerate() {
        let judged = judged(step, scenario);
        let fails = |answer: &Answer| why_step_fails(&template.steps[number..], scenario, answer);
        let (runs, failure) = match step.runs {
            Runs::Changes(most) => {
                let (runs, mut failure) =
                    vary(&plan.scenes, effort.of(u64::from(most)) as usize, &judged, player);
                if failure.is_none() {
                    failure = search(template, scenario, &plan, effort, player, &mut grade);
                }
                (
                    runs + grade.reordered + grade.tried.as_ref().map_or(0, |it| it.runs as usize),
                    failure,
                )
            }
            class => known.judge(class, &fails, player),
        };
        let untried = known.untried(&plan, step.runs, &judged);
        grade.undecided.extend((failure.is_none() && !untried.is_empty()).then_some(number));
        on_step(&StepResult { step: number, runs, is_passed: failure.is_none(), untried });
        if let Some((run, why)) = failure {
            let failure = Some(Failure { step: number, run, why });
            return Ok(Grade { failure, situations: known.situations(&plan), ..grade });
        }
    }
    Ok(Grade { failure: None, situations: known.situations(&plan), ..grade })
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

/// The answers so far, so that no run is repeated for a second step.
struct Known {
    /// The tasks of the plan, each with its class and its answer.
    tasks: Vec<(Runs, Task, Option<Answer>)>,
    /// The run to show if a script fails before it has made one.
    plain: Run,
}

impl Known {
    fn of(template: &Template, plan: &Plan, plain: Run) -> Self {
        let mut tasks = Vec::new();
        for (situation, (Situation { class, .. }, runs)) in plan.situations.iter().enumerate() {
            tasks.extend((0..*runs).map(|number| {
                (*class, Task::Steer { template: template.name.into(), situation, number }, None)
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
        Known { tasks, plain }
    }

    fn judge(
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

    /// Returns the reasons why a step that has not failed gets no tick.
    fn untried(&self, plan: &Plan, class: Runs, judged: &[String]) -> Vec<&'static str> {
        let mut answers = self.tasks.iter().filter(|it| it.0 == class).flat_map(|it| &it.2);
        let left = answers.any(|it| why(it, judged).is_some()).then_some(LEFT_TO_LATER);
        let missed = self.situations(plan).into_iter().filter(|(situation, is_reached)| {
            situation.class == class && !is_reached && situation.unless.is_empty()
        });
        missed.map(|(situation, _)| situation.name).chain(left).collect()
    }

    /// Returns the situations that have been tried, each with whether a run reached it.
    fn situations(&self, plan: &Plan) -> Vec<(&'static Situation, bool)> {
        let mut tried = BTreeMap::new();
        for (_, task, answer) in &self.tasks {
            if let (Task::Steer { situation, .. }, Some(Answer::Steered { is_reached, .. })) =
                (task, answer)
            {
                *tried.entry(*situation).or_insert(false) |= is_reached;
            }
        }
        tried.into_iter().map(|(at, is_reached)| (plan.situations[at].0, is_reached)).collect()
    }
}

/// The number of runs of each class that are repeated.
const REPEATED_RUNS: usize = 2;

/// Returns the reason why an answer fails the first of these steps. A violation of safety does not count if the run has an
/// earlier one, for which a later step will fail.
pub fn why_step_fails(steps: &[Step], scenario: &Scenario, answer: &Answer) -> Option<Why> {
    let own = why(answer, &judged(steps.first()?, scenario))?;
    let alike = steps.iter().filter(|step| step.runs == steps[0].runs);
    let earliest = why(answer, &Vec::from_iter(alike.flat_map(|step| judged(step, scenario))))?;
    let mut liveness = scenario.promises.iter().filter(|it| it.kind == Kind::Liveness);
    (own == earliest || liveness.any(|it| own == Why::Broken(it.name.into()))).then_some(own)
}

/// Returns the reason why an answer fails these guarantees. If the run breaks several, that is the earliest.
pub fn why(answer: &Answer, judged: &[String]) -> Option<Why> {
    match answer {
        Answer::Broken(broken)
        | Answer::Steered { broken, .. }
        | Answer::Found(Some((_, broken)), _) => {
            broken.iter().find(|name| judged.contains(name)).cloned().map(Why::Broken)
        }
        Answer::Died(how, _) => Some(Why::Died(how.clone())),
        Answer::Unfit(error) => Some(Why::Unfit(error.clone())),
        _ => None,
    }
}

/// Judges each run without faults with small changes, up to `most` variants of each.
fn vary(
    scenes: &[Run],
    most: usize,
    judged: &[String],
    player: &mut dyn Player,
) -> (usize, Option<(Run, Why)>) {
    let task = |run: &Run| Task::Vary { run: run.clone(), most, judged: judged.to_vec() };
    let tasks = scenes.iter().map(task).collect();
    let answers = player.play(tasks, &|answer| why(answer, judged).is_some());
    let mut tried = 0;
    for (scene, answer) in scenes.iter().zip(answers) {
        if let Answer::Found(_, runs) = answer {
            tried += runs;
        }
        if let Some(why) = why(&answer, judged) {
            let run = match answer {
                Answer::Found(Some((run, _)), _) | Answer::Died(_, Some(run)) => run,
                _ => scene.clone(),
            };
            return (tried, Some((run, why)));
        }
    }
    (tried, None)
}

/// Lets the guided search and the search in rounds look for a violation of any guarantee that must survive crashes, and
/// notes in `grade` what they have tried.
fn search(
    template: &Template,
    scenario: &Scenario,
    plan: &Plan,
    effort: Effort,
    player: &mut dyn Player,
    grade: &mut Grade,
) -> Option<(Run, Why)> {
    let steps = template.steps.iter().filter(|step| step.runs == Runs::Crashes);
    let judged: Vec<_> = steps.flat_map(|step| judged(step, scenario)).collect();
    let (trials, mut tasks) = (Trials::of(template.name), Vec::new());
    for (seed, events) in shares(effort.of(trials.events), 150_000) {
        tasks.push(Task::Aim {
            runs: plan.targets.clone(),
            seed,
            events,
            judged: judged.clone(),
            is_aloud: false,
        });
    }
    // These are longer, because the search goes deeper as it goes on.
    for (seed, events) in shares(effort.of(trials.reordered), 400_000) {
        tasks.push(Task::Reorder {
            runs: plan.targets.clone(),
            seed,
            events,
            judged: judged.clone(),
            reports_runs: false,
        });
    }
    let mut tried = Vec::new();
    for answer in player.play(tasks, &|it| why(it, &judged).is_some()) {
        match (why(&answer, &judged), answer) {
            (_, Answer::Withstood(more)) => tried.push(more),
            (_, Answer::Found(None, runs)) => grade.reordered += runs,
            (why, Answer::Found(Some((run, _)), _) | Answer::Died(_, Some(run))) => {
                let endless = Why::Died("two layers of a node call each other without end".into());
                return Some((run, why.unwrap_or(endless)));
            }
            (why, _) => return Some((Run::new(scenario, 0), why?)),
        }
    }
    grade.tried = tried.into_iter().reduce(Tried::merge);
    None
}

/// Divides a budget among searches of about this size, and returns their seeds and budgets. Several searches use all
/// cores, and one that has settled on a poor way to a state wastes less.
fn shares(budget: u64, size: u64) -> Vec<(u64, u64)> {
    let searches = if budget == 0 { 0 } else { (budget / size).max(1) };
    (0..searches).map(|seed| (seed, budget / searches)).collect()
}
