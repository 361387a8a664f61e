//! Plays one run, and decides at which of its events a fault strikes.
//!
//! Faults are few and far enough apart for the nodes to react: a burst of them mostly undoes itself.

use super::injection::FaultKind::{self, Isolate, RestartAndCutSender, Timer};
use super::injection::{Changed, Injection};
use super::knowledge::Knowledge;
use super::live::Live;
use super::observer::{Step, records};
use super::probe;
use super::tactics::{FAULT_KINDS, Tactics, WHOLE};
use crate::fingerprint::mix;
use crate::rng::Rng;
use contract::node::SECONDS;
use scenarios::{Run, Scenario};
use simulator::pending::Pending;
use std::rc::Rc;

/// The number of visible steps for which a run goes on after a fault, so that the harm can show …
const AFTERMATH: u64 = 12;
/// … unless this many steps in a row show nothing.
const IDLE: u64 = 120;

/// The counters that space the faults and end the run.
struct Pace {
    /// The number of events that were replayed.
    start: u64,
    /// The number of visible steps that must still follow.
    aftermath: u64,
    /// The number of steps since the last visible one.
    idle: u64,
    /// The number of steps before the next fault may strike.
    cooldown: u64,
}

/// A run under attack.
pub(super) struct Attack<'a> {
    pub(super) scenario: &'a Scenario,
    pub(super) rng: &'a mut Rng,
    pub(super) knowledge: &'a mut Knowledge,
    pub(super) live: Live,
    pub(super) tactics: Tactics,
    /// The cost of replays and probes, in events.
    pub(super) overhead: u64,
    /// The number of indications before the last fault.
    pub(super) indications: u64,
}

impl Attack<'_> {
    /// Plays until the faults have had their effect, or for at most this many events.
    pub(super) fn play(&mut self, most: u64, on_run: &mut dyn FnMut(&Run)) -> Result<(), String> {
        let mut pace = Pace { start: self.live.events, aftermath: AFTERMATH, idle: 0, cooldown: 0 };
        self.begin()?;
        while self.live.events < most && self.live.report_and_advance(on_run) {
            let Some(step) = self.live.step.take() else { continue };
            self.live.block(step.sent.clone());
            // A long fault is waited out, because only the steps after it show its harm.
            if self.tactics.is_long_fault && self.live.plan.end() > self.live.world.now() {
                continue;
            }
            let commonness =
                self.knowledge.learn(&mut self.live, &step, !self.tactics.is_long_fault);
            pace.aftermath = pace.aftermath.saturating_sub(step.is_visible.into());
            pace.idle = if step.is_visible { 0 } else { pace.idle + 1 };
            if self.is_over(&pace) {
                return Ok(());
            }
            self.act(&step, commonness, &mut pace)?;
        }
        self.live.end_outages(self.live.world.now() + 1, |_| true);
        Ok(())
    }

    fn has_requests(&self) -> bool {
        self.live.world.now() <= self.live.world.planned()
    }

    /// Returns whether it is still early enough for a fault.
    fn is_open(&self, pace: &Pace) -> bool {
        let length = self.tactics.length;
        self.live.events < pace.start + length || (length == WHOLE && self.has_requests())
    }

    fn is_over(&self, pace: &Pace) -> bool {
        let Live { world, plan, events, .. } = &self.live;
        if self.is_open(pace) {
            return pace.idle > IDLE && !self.has_requests() && plan.end() + SECONDS < world.now();
        }
        // The harm of a fault usually shows in the first indications after it.
        let has_shown = world.delivered() > self.indications.saturating_add(2);
        let is_long = *events > 3 * pace.start + 2 * self.tactics.length;
        pace.idle > IDLE || (pace.aftermath == 0 && (has_shown || is_long))
    }

    /// Responds to a step. The more common its kind is, the less likely is a fault.
    fn act(&mut self, step: &Step, commonness: u64, pace: &mut Pace) -> Result<(), String> {
        self.race(step)?;
        let is_chosen = self.rng.one_in(commonness);
        if is_chosen || step.is_visible || (step.is_change && commonness < 24) {
            if self.deliver_old_packet(step) {
                pace.aftermath = pace.aftermath.max(AFTERMATH / 2);
            }
            pace.cooldown = pace.cooldown.saturating_sub(1);
        }
        let is_due = pace.cooldown == 0 && self.live.events >= pace.start + self.tactics.warm_up;
        if is_chosen && is_due && self.is_open(pace) && self.consider(step)? {
            (pace.aftermath, pace.cooldown) = (AFTERMATH, self.rng.below(9));
        }
        Ok(())
    }

    fn begin(&mut self) -> Result<(), String> {
        if self.live.events == 0 {
            self.knowledge.learn_timers(records(self.live.simulator()));
        }
        if let Some(step) = self.live.step.take() {
            // The run continues from a known state, at which its first fault is aimed.
            if !self.inject(&step, self.tactics.first)? {
                self.inject(&step, FAULT_KINDS)?;
            }
        } else if self.tactics.races && self.live.choose_alike() {
            self.replay()?;
        }
        Ok(())
    }

    /// Lets other timers expire together with the first one that makes its node send.
    fn race(&mut self, step: &Step) -> Result<(), String> {
        if self.tactics.races
            && !step.sent.is_empty()
            && matches!(step.event, Pending::Timer { .. })
        {
            self.tactics.races = false;
            self.inject(step, &[Timer])?;
        }
        Ok(())
    }

    /// Strikes at a step if the tactics say so. Returns whether it did.
    fn consider(&mut self, step: &Step) -> Result<bool, String> {
        if self.tactics.faults_left == 0 || !self.rng.one_in(self.tactics.odds) {
            return Ok(false);
        }
        self.tactics.faults_left -= 1;
        self.inject(step, &self.tactics.kinds.clone())
    }

    /// Strikes with one of these kinds of faults. Returns false if none is possible.
    fn inject(&mut self, step: &Step, kinds: &[FaultKind]) -> Result<bool, String> {
        let first = self.rng.index(kinds.len());
        for &kind in kinds[first..].iter().chain(&kinds[..first]) {
            // At an odd time, because events of the same time might come in another order in a replay.
            let begin = self.live.world.now() + 2 + self.rng.below(1_000);
            let lasts = if self.tactics.is_long_fault {
                self.knowledge.beyond_timers(self.rng)
            } else if matches!(kind, Isolate | RestartAndCutSender) {
                // The other nodes need time to notice the silence.
                self.knowledge.duration(self.rng).max(self.knowledge.few_timeouts())
            } else {
                self.knowledge.duration(self.rng)
            };
            // An ordinary fault leaves time for others.
            let deadline = self.live.plan.deadline;
            let most = if self.tactics.is_long_fault {
                deadline
            } else {
                deadline / 8 + self.rng.below(deadline / 4)
            };
            let end = deadline.min(begin + lasts.min(most));
            // Moving a timer costs a replay.
            if end <= begin || (kind == Timer && !self.rng.one_in(1 + self.live.events / 30)) {
                continue;
            }
            let mut injection = Injection { live: &mut self.live, rng: self.rng, step, begin, end };
            let Some(changed) = injection.apply(kind) else { continue };
            self.live.plan().injected += 1;
            self.indications = self.live.world.delivered();
            if changed == Changed::Past {
                self.replay()?;
            }
            return Ok(true);
        }
        Ok(false)
    }

    fn replay(&mut self) -> Result<(), String> {
        self.overhead += self.live.events;
        self.live = Live::new(self.scenario, Rc::clone(&self.live.plan), self.live.events)?;
        Ok(())
    }

    /// Delivers the old packet to which the node of the step would now react in the least familiar way, unless even
    /// that is common. Returns whether it did.
    fn deliver_old_packet(&mut self, step: &Step) -> bool {
        let is_own = matches!(step.event, Pending::Timer { .. } | Pending::Fault { .. });
        let is_due = (is_own && step.is_change) || self.rng.one_in(self.tactics.probes);
        // Later than any fault at this step.
        let at = self.live.world.now() + 1_100 + self.rng.below(1_000);
        if !is_due || self.tactics.old_packets == 0 || at > self.live.plan.deadline {
            return false;
        }
        let packets = probe::candidates(&self.live, step.node, at, self.rng);
        self.overhead += packets.len() as u64 / 2;
        let reaction = |it| Some((it, mix(probe::reaction(&mut self.live, it)?, step.kind)));
        let reactions = packets.into_iter().filter_map(reaction);
        let Some(packet) = self.knowledge.unfamiliar(reactions, self.rng) else { return false };
        self.tactics.old_packets -= 1;
        self.live.plan().injected += 1;
        self.live.deliver(packet, at);
        true
    }
}
