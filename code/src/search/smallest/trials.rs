//! Trials: runs that may break the guarantee, and the cost of finding out.

use super::whole::Whole;
use super::{Play, Smallest};
use properties::Violation;
use scenarios::{AnyWorld, Heal, Run, Scenario};
use simulator::menu::FaultMenu;
use simulator::script::Script;
use simulator::trace::{Text, Trace};

/// Runs that were tried and rejected.
#[expect(clippy::disallowed_types, reason = "only asked whether a run is in it: no order shows")]
type Rejected = std::collections::HashSet<Run>;

/// Maximum number of records to simulate.
const MOST_RECORDS: u64 = 2_000_000;
/// The correct scenario may always use this number of records, even if the other one ends sooner.
const MOST_FAIR: usize = 20_000;
/// Maximum number of decisions in a run that is remembered.
const MOST_REMEMBERED: usize = 200;

/// State of the search for a smaller run.
pub(super) struct Trials<'a> {
    pub(super) scenario: &'a Scenario,
    /// If given, this scenario must keep the guarantee in every run.
    correct: Option<&'a Scenario>,
    /// If given, this function plays and judges the runs.
    pub(super) play: Option<&'a mut Play<'a>>,
    /// The smallest run so far.
    pub(super) best: Run,
    guarantee: &'a str,
    /// Whether a run goes on for as long as a verdict would wait.
    waits: bool,
    promised: bool,
    /// Whether the first run meets the premise of the guarantee.
    is_obliged: bool,
    whole: Whole,
    /// Number of records of the best run.
    length: usize,
    /// Maximum number of records of a run.
    longest: usize,
    /// Number of records that may still be simulated.
    left: u64,
    tried: u32,
    rejected: Rejected,
}

/// Trace and violation of a run that breaks the guarantee.
pub(super) struct Broken {
    pub(super) trace: Trace<Text>,
    pub(super) violation: Violation,
}

impl<'a> Trials<'a> {
    pub(super) fn new(
        scenario: &'a Scenario,
        run: &Run,
        guarantee: &'a str,
        waits: bool,
    ) -> Result<Self, String> {
        let nodes = scenario.parameters(&run.parameters)?.nodes();
        let mut world = scenario.open(run)?;
        let over = finish(run, &mut *world, waits);
        if world.breaks(guarantee, over).is_none() {
            return Err(format!("this run of {} satisfies {guarantee}", scenario.name));
        }
        Ok(Trials {
            scenario,
            correct: None,
            play: None,
            best: run.clone(),
            guarantee,
            waits,
            promised: run.promised(scenario, nodes),
            is_obliged: is_obliged(scenario, run, guarantee),
            whole: Whole::needed(scenario, run, &mut *world, guarantee),
            length: world.records(),
            longest: world.records(),
            left: MOST_RECORDS,
            tried: 0,
            rejected: Rejected::default(),
        })
    }

    /// Accepts only runs in which this correct scenario keeps the guarantee, because other runs reveal no mistake.
    pub(super) fn beside(self, correct: Option<&'a Scenario>) -> Self {
        Trials { correct, ..self }
    }

    pub(super) fn end(self) -> Smallest {
        let Trials { best: run, tried, left, .. } = self;
        Smallest { run, tried, simulated: MOST_RECORDS - left, cut_off: left == 0 }
    }

    /// Returns the number of records simulated so far, and the number in the first run.
    pub(super) fn cost(&self) -> (u64, u64) {
        (MOST_RECORDS - self.left, self.longest as u64)
    }

    /// Returns the number of nodes and requests of a run, including those that are left out.
    pub(super) fn size(&self, run: &Run) -> Option<(u32, u32)> {
        let parameters = self.scenario.parameters(&run.parameters).ok()?;
        Some((parameters.nodes(), self.scenario.requests_of(run).ok()?))
    }

    /// Returns the requests of the best run that are not left out.
    pub(super) fn requests(&self) -> Vec<u32> {
        let (_, all) = self.size(&self.best).unwrap_or_default();
        (0..all).filter(|request| !self.best.script.without.contains(request)).collect()
    }

    /// Replaces the best run by this one if it breaks the guarantee, and returns whether it did.
    pub(super) fn smaller(&mut self, candidate: Run) -> bool {
        self.accept(candidate, self.longest)
    }

    /// Like [`smaller`](Trials::smaller), but only if the run is not longer than the best one.
    pub(super) fn simpler(&mut self, candidate: Run) -> bool {
        self.accept(candidate, self.length)
    }

    /// Like [`smaller`](Trials::smaller), for the best run with another script.
    pub(super) fn smaller_script(&mut self, script: Script) -> bool {
        self.smaller(Run { script, ..self.best.clone() })
    }

    fn accept(&mut self, candidate: Run, most: usize) -> bool {
        if candidate == self.best || (is_small(&candidate) && self.rejected.contains(&candidate)) {
            return false;
        }
        if let Some((length, _)) = self.outcome(&candidate, most) {
            (self.best, self.length) = (candidate, length);
            return true;
        }
        // A run that was rejected under a tighter limit may still pass under the usual one.
        if is_small(&candidate) && most == self.longest {
            self.rejected.insert(candidate);
        }
        false
    }

    /// Returns the length and the final state of the run if it breaks the guarantee within `most` records.
    fn outcome(&mut self, run: &Run, most: usize) -> Option<(usize, Box<dyn AnyWorld>)> {
        if self.left == 0 {
            return None;
        }
        let nodes = self.scenario.parameters(&run.parameters).ok()?.nodes();
        if run.promised(self.scenario, nodes) != self.promised
            || self.is_obliged && !is_obliged(self.scenario, run, self.guarantee)
        {
            return None;
        }
        if let Some(play) = &mut self.play {
            self.tried += 1;
            self.left = self.left.saturating_sub(self.length as u64);
            let (length, mut world) = play(run)?;
            return (length <= most && self.whole.is_in(&mut *world)).then_some((length, world));
        }
        let mut world = self.scenario.open(run).ok()?;
        world.limit(most);
        let over = finish(run, &mut *world, self.waits);
        let length = world.records();
        self.tried += 1;
        self.left = self.left.saturating_sub(length as u64);
        let breaks = length <= most && world.breaks(self.guarantee, over).is_some();
        (breaks && self.whole.is_in(&mut *world) && self.is_fair(run, most))
            .then_some((length, world))
    }

    /// Returns whether the correct scenario keeps the guarantee in this run. In a run without random choices, even a
    /// correct algorithm may try for ever, so it must also finish.
    fn is_fair(&mut self, run: &Run, most: usize) -> bool {
        let Some(correct) = self.correct else { return true };
        let run = Run { subject: correct.name.to_string(), ..run.clone() };
        let Ok(mut world) = correct.open(&run) else { return false };
        world.limit(most.min(self.longest).saturating_mul(2).max(MOST_FAIR));
        let over = run.finish(&mut *world).is_ok();
        self.left = self.left.saturating_sub(world.records() as u64);
        over && world.breaks(self.guarantee, over).is_none()
    }

    /// Returns the trace and the violation of the best run.
    pub(super) fn broken(&mut self) -> Option<Broken> {
        let run = self.best.clone();
        let (_, world) = self.outcome(&run, usize::MAX)?;
        let violation = world.breaks(self.guarantee, true)?;
        Some(Broken { trace: world.trace(), violation })
    }

    /// Records all random draws of the best run in its script, so that nothing depends on the seed. If the recorded run
    /// does not break the guarantee, the best run stays as it is.
    pub(super) fn record_draws(&mut self) {
        let Some(Broken { trace, .. }) = self.broken() else { return };
        let run = self.best.clone();
        let script = run.script.recorded(&trace, run.plan(trace.nodes));
        let faults = FaultMenu { synchrony: run.faults.synchrony, ..FaultMenu::default() };
        self.accept(Run { faults, heal: Heal::All, script, seed: 0, ..run }, usize::MAX);
    }
}

/// Plays a run, and returns whether it is over.
fn finish(run: &Run, world: &mut dyn AnyWorld, waits: bool) -> bool {
    let is_over = run.finish(world).is_ok();
    if is_over && waits {
        // A wait that is cut off leaves the violation as it is.
        let _ = run.wait_in_vain(world);
    }
    is_over
}

/// Returns whether the run is small enough to be remembered.
fn is_small(run: &Run) -> bool {
    let Script { fates, choices, timers, .. } = &run.script;
    fates.len() + choices.len() + timers.len() <= MOST_REMEMBERED
}

/// Returns whether a run meets the premise of the guarantee.
fn is_obliged(scenario: &Scenario, run: &Run, guarantee: &str) -> bool {
    let promise = scenario.promises.iter().find(|promise| promise.name == guarantee);
    run.circumstances(scenario).is_ok_and(|circumstances| {
        promise
            .is_none_or(|promise| scenario.excuse(promise, circumstances.of_shrunk_run()).is_none())
    })
}
