//! Judges the steps one after the other.

use super::charges::{Why, is_liveness, judged, owned, step_of, step_of_find, why, why_step_fails};
use super::known::{Known, smaller};
use super::searches::{InVain, search, vary};
use super::task::{Answer, Player, Task};
use crate::solution::guard::NO_PANIC;
use crate::solution::limits::is_large;
use crate::trials::Situation;
use crate::trials::plan::{Effort, Plan, worst};
use distsys::scenarios::{Run, Scenario};
use distsys::search::Tried;
use templates::{Judged, Runs, Template};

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
    /// The indexes of the steps that have not failed, but get no tick, because a run breaks another step's guarantee first,
    /// or because a check gives up in most runs.
    pub undecided: Vec<usize>,
    /// A run that was shrunk to find its step, and the result.
    shrunk: Option<(Run, Run)>,
}

impl Grade {
    /// Returns the failure with its smallest known run, so that a report need not shrink it twice.
    pub fn to_explain(&self) -> Option<Failure> {
        let mut failure = self.failure.clone()?;
        if let Some((_, small)) = self.shrunk.as_ref().filter(|(run, _)| *run == failure.run) {
            failure.run = small.clone();
        }
        Some(failure)
    }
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

/// Callback for each finished step, with its index, the number of its runs, and whether it has
/// passed. A step that has passed is reported again if a later run breaks its guarantee.
pub type OnStep<'a> = dyn FnMut(usize, usize, bool) + 'a;

/// The result of one step.
#[derive(Clone, Debug, Default)]
pub struct StepResult {
    /// The index of the step, from 0.
    pub step: usize,
    /// The number of its runs.
    pub runs: usize,
    /// Whether no violation is charged to it.
    pub is_passed: bool,
    /// The reasons why it gets no tick all the same.
    pub untried: Vec<String>,
    /// The situations that its scripts have missed, or the reason for a failure that gets no report.
    pub remarks: Vec<String>,
}

impl StepResult {
    /// Returns whether the step earns its mark.
    pub fn has_tick(&self) -> bool {
        self.is_passed && self.untried.is_empty()
    }
}

/// The steps that are graded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Steps {
    /// Those up to the first that fails, which is the one that a builder works on.
    UntilFailure,
    /// All, for a mark.
    All,
}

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
    grade_steps(template, scenario, effort, Steps::UntilFailure, player, &mut on_step)
}

/// Does the same as [`grade`], and passes the whole result of each step to `on_step`. The last result of a step counts.
pub fn grade_steps(
    template: &Template,
    scenario: &Scenario,
    effort: Effort,
    steps: Steps,
    player: &mut dyn Player,
    on_step: &mut dyn FnMut(&StepResult),
) -> Result<Grade, String> {
    let plan = Plan::of(template, scenario, effort)?;
    let known = Known::of(template, &plan, Run::new(scenario, 0));
    let mut grading = Grading {
        template,
        scenario,
        effort,
        steps,
        player,
        on_step,
        plan,
        known,
        failed: Vec::new(),
        grade: Grade::default(),
    };
    let mut is_idle = false;
    for (step, class) in template.steps.iter().map(|it| it.runs).enumerate() {
        match class {
            _ if is_idle => grading.withhold(step),
            Runs::Changes(most) => {
                grading.charge_standstills_once();
                grading.search(step, most)?;
            }
            _ => grading.play(step, None),
        }
        if !grading.failed.is_empty() {
            if steps == Steps::UntilFailure {
                break;
            }
            is_idle = is_idle || grading.is_idle_in(step);
        }
    }
    let failure = grading.failed.into_iter().min_by_key(|it| it.step);
    Ok(Grade { failure, situations: grading.known.situations(&grading.plan), ..grading.grade })
}

/// Returns the remark that this many large runs were played with fewer requests, if any were.
pub(crate) fn played_smaller(runs: usize) -> Option<String> {
    let subject = match runs {
        0 => return None,
        1 => "One large run was".to_owned(),
        _ => format!("{runs} large runs were"),
    };
    Some(format!(
        "{subject} played with fewer requests, because your nodes exceeded a limit of time or size."
    ))
}

struct Grading<'a> {
    template: &'a Template,
    scenario: &'a Scenario,
    effort: Effort,
    steps: Steps,
    player: &'a mut dyn Player,
    on_step: &'a mut dyn FnMut(&StepResult),
    plan: Plan,
    known: Known,
    /// The failure of each step that has failed.
    failed: Vec<Failure>,
    grade: Grade,
}

impl Grading<'_> {
    /// Judges a step by the planned runs of its class, apart from a guarantee that is `excused`.
    fn play(&mut self, step: usize, excused: Option<&str>) {
        let (steps, scenario) = (self.template.steps, self.scenario);
        let class = steps[step].runs;
        // Liveness comes last among the violations of a run, so the excused one hides no violation of safety.
        let counts = |why: &Why| !matches!(why, Why::Broken(name) if Some(&**name) == excused);
        let fails = |answer: &Answer| why_step_fails(steps, step, scenario, answer).filter(counts);
        let (runs, failure) = self.known.judge(class, &fails, self.player);
        if let Some((run, why)) = failure {
            let owner = self.owner(step, &run, &why);
            return self.charge(step, Failure { step: owner, run, why }, runs);
        }
        let owned = owned(steps, step, scenario);
        let is_masked =
            self.known.answers(class).any(|it| why(it, &owned).is_some_and(|it| counts(&it)));
        let doubt = if is_masked {
            Some("a run breaks a guarantee of another step first")
        } else if 2 * self.known.undecided(class) > runs {
            Some("a check has used up its budget in most runs")
        } else {
            None
        };
        self.pass(step, runs, doubt.map(String::from));
    }

    /// Returns the step to charge for a planned run. Only the first failure can move, because each later step is a mark of its own.
    fn owner(&mut self, step: usize, run: &Run, why: &Why) -> usize {
        let (Why::Broken(guarantee), []) = (why, &self.failed[..]) else { return step };
        let Grading { template, scenario, .. } = *self;
        step_of(template.steps, step, (scenario, guarantee), || {
            // Shrinking a large run may meet its limit of time, and the report would then try that again.
            if is_large(scenario, run) {
                return Runs::Crashes;
            }
            let shrunk = self.shrink(run, guarantee);
            let class = self.class_of(&shrunk).unwrap_or(Runs::Crashes);
            self.grade.shrunk = Some((run.clone(), shrunk));
            class
        })
    }

    /// Records the failure that the runs of `step` have found, which may be that of another step.
    fn charge(&mut self, step: usize, failure: Failure, runs: usize) {
        if failure.step != step {
            let other = failure.step + 1;
            let doubt = format!("it has found a run that breaks a guarantee of step {other}");
            self.pass(step, runs, Some(doubt));
        }
        if self.failed.iter().all(|it| it.step != failure.step) {
            self.fail(failure, runs);
        }
    }

    /// Returns the smallest version of a run, or the run itself if shrinking fails.
    fn shrink(&mut self, run: &Run, guarantee: &str) -> Run {
        let shrink = Task::Shrink { run: run.clone(), guarantee: guarantee.to_string() };
        match self.player.play(vec![shrink], &|_| false).pop() {
            Some(Answer::Smallest(run) | Answer::PartlyShrunk(run)) => run,
            _ => run.clone(),
        }
    }

    fn class_of(&self, run: &Run) -> Result<Runs, String> {
        Ok(worst(run, self.scenario.parameters(&run.parameters)?.nodes()))
    }

    /// Judges the steps that promise only safety once more, if their standstill has also cost a step that promises progress.
    fn charge_standstills_once(&mut self) {
        let steps = self.template.steps;
        let is_about_safety = |it: &Failure| steps[it.step].judged == Judged::ChieflySafety;
        for failure in self.failed.clone().into_iter().filter(is_about_safety) {
            let is_charged =
                self.failed.iter().any(|it| it.why == failure.why && !is_about_safety(it));
            if let Why::Broken(name) = &failure.why
                && is_charged
                && is_liveness(name, self.scenario)
            {
                self.failed.retain(|it| it.step != failure.step);
                self.play(failure.step, Some(name));
            }
        }
    }

    /// Judges the last step, which tries this many variants of each short run and then searches.
    fn search(&mut self, step: usize, most: u32) -> Result<(), String> {
        let Grading { template, scenario, effort, .. } = *self;
        let (judged, mut in_vain) = (judged(&template.steps[step], scenario), InVain::default());
        let (varied, found) =
            vary(&self.plan.scenes, effort.of(most.into()) as usize, &judged, self.player);
        let found = found
            .or_else(|| search(template, scenario, &self.plan, effort, self.player, &mut in_vain));
        let InVain { tried, reordered } = in_vain;
        let runs = varied + reordered + tried.as_ref().map_or(0, |it| it.runs as usize);
        // A report on the search counts crashes and losses, and a practice problem may have neither.
        let tried = tried.filter(|_| Template::of_problem(self.template.name).is_none());
        (self.grade.tried, self.grade.reordered) = (tried, reordered);
        let Some((run, why)) = found else {
            self.pass(step, runs, None);
            return Ok(());
        };
        let failure = self.charged(Failure { step, run, why })?;
        self.charge(step, failure, runs);
        Ok(())
    }

    /// Charges the find of a search to the step that owns its guarantee in runs with such faults. The run is made small
    /// first, so that only the faults count that the violation needs.
    fn charged(&mut self, mut failure: Failure) -> Result<Failure, String> {
        let Why::Broken(guarantee) = &failure.why else { return Ok(failure) };
        // A guarantee that has already cost its step costs no second one.
        let owns =
            |step: &usize| owned(self.template.steps, *step, self.scenario).contains(guarantee);
        if let Some(step) = self.failed.iter().map(|it| it.step).find(owns) {
            return Ok(Failure { step, ..failure });
        }
        failure.run = self.shrink(&failure.run, guarantee);
        let class = self.class_of(&failure.run)?;
        let owner = step_of_find(self.template.steps, (self.scenario, guarantee), class);
        Ok(Failure { step: owner.unwrap_or(failure.step), ..failure })
    }

    /// Returns whether a step has no faults, and yet the nodes get nowhere in most of its runs.
    fn is_idle_in(&mut self, step: usize) -> bool {
        let step = &self.template.steps[step];
        if step.runs > Runs::Calm {
            return false;
        }
        let (runs, _) = self.known.judge(step.runs, &|_| None, self.player);
        let mut progress = judged(step, self.scenario);
        progress.retain(|name| name == NO_PANIC.name || is_liveness(name, self.scenario));
        2 * self.known.answers(step.runs).filter(|it| why(it, &progress).is_some()).count() > runs
    }

    /// Fails a step without trying it, because nodes that do nothing keep every safety guarantee.
    fn withhold(&mut self, step: usize) {
        let remarks = vec!["the nodes make no progress even without faults".to_string()];
        (self.on_step)(&StepResult { step, remarks, ..StepResult::default() });
    }

    /// Reports a step to which nothing is charged. A script that misses its situation is the grader's gap, and costs nothing.
    fn pass(&mut self, step: usize, runs: usize, undecided: Option<String>) {
        let (class, mut remarks) = (self.template.steps[step].runs, Vec::new());
        for (situation, is_reached) in self.known.situations(&self.plan) {
            if situation.class == class && !is_reached && situation.unless.is_empty() {
                remarks.push(format!("not reached: {}", situation.name));
            }
        }
        if let runs @ 1.. = self.known.undecided(class) {
            remarks.push(format!(
                "{runs} of these runs show nothing, because a check has used up its budget"
            ));
        }
        remarks.extend(played_smaller(smaller(self.known.answers(class))));
        self.grade.undecided.extend(undecided.is_some().then_some(step));
        let untried = Vec::from_iter(undecided);
        (self.on_step)(&StepResult { step, runs, is_passed: true, untried, remarks });
    }

    fn fail(&mut self, failure: Failure, runs: usize) {
        let step = failure.step;
        // Only the first step that fails gets a report.
        let remark = (self.steps == Steps::All).then(|| failure.why.in_words(self.scenario));
        (self.on_step)(&StepResult {
            step,
            runs,
            remarks: Vec::from_iter(remark),
            ..StepResult::default()
        });
        self.failed.push(failure);
        self.grade.undecided.retain(|it| *it != step);
    }
}
