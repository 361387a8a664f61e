//! A budget for the events after the last request and the last fault of a run.
//!
//! A run waits some twenty seconds for further results, and nodes with a short tick would spend nearly all their events
//! there. So a run ends early once the nodes have settled: there has been no news for many records, nothing slower is
//! pending, and they owe no more progress.

use crate::{AnyWorld, Run, RunVerdict, Scenario};
use contract::layer::{MILLIS, Time};
use properties::Kind;
use simulator::pending::Pending;
use simulator::{Record, What};

/// The number of records without an indication or a new fact after which the nodes may have settled.
const QUIET_RECORDS: usize = 500;
/// The shortest time between two looks at the nodes.
const STRIDE: Time = 100 * MILLIS;

impl Run {
    /// Like [`Run::verdict`], but the run ends as soon as its nodes have settled. If it breaks a guarantee, it is played to
    /// its usual end, so that a replay gets the same verdict.
    #[doc(hidden)]
    pub fn verdict_once_settled(&self, scenario: &Scenario) -> Result<RunVerdict, String> {
        let mut world = scenario.open(self)?;
        let error = self.finish_once_settled(scenario, &mut *world).err();
        let circumstances = self.circumstances(scenario)?;
        let verdict = RunVerdict::of(scenario, self.clone(), world, error, circumstances);
        let is_unsafe = verdict.blamed().is_some_and(|it| it.kind == Kind::Safety);
        if is_unsafe { self.verdict(scenario) } else { Ok(verdict) }
    }

    /// Like [`Run::finish`], but the run ends as soon as its nodes have settled.
    #[doc(hidden)]
    pub fn finish_once_settled(
        &self,
        scenario: &Scenario,
        world: &mut dyn AnyWorld,
    ) -> Result<(), String> {
        let (healed, _) = self.end(world);
        let (patience, mut watch) = (self.patience(), None);
        self.finish_in_stages(world, &mut |world, end| {
            let watch = match &mut watch {
                Some(watch) => watch,
                None => watch.insert(Watch::after_the_faults(world, healed)?),
            };
            while watch.now < end {
                watch.now = end.min(watch.now + STRIDE + (watch.now - healed) / 8);
                world.finish(watch.now)?;
                if watch.is_quiet(world, end + patience)
                    && owes_nothing(scenario, world, end + patience)
                {
                    return Ok(true);
                }
            }
            Ok(false)
        })
    }
}

struct Watch {
    now: Time,
    /// The number of records that have been read.
    read: usize,
    /// The index and the time of the last indication or new fact, or of the end of the faults.
    news: (usize, Time),
    /// The number of records without news after which the nodes next count as quiet.
    needed: usize,
}

impl Watch {
    fn after_the_faults(world: &mut dyn AnyWorld, healed: Time) -> Result<Self, String> {
        world.finish(healed)?;
        let read = world.records();
        Ok(Watch { now: healed, read, news: (read, healed), needed: QUIET_RECORDS })
    }

    /// Returns whether the nodes only repeat themselves, and would more than double the trace by the `horizon`. Timers beyond
    /// that would not expire in any case.
    fn is_quiet(&mut self, world: &mut dyn AnyWorld, horizon: Time) -> bool {
        let Some(simulator) = world.simulator() else { return false };
        let Some(trace) = &simulator.trace else { return false };
        for (index, record) in trace.records.iter().enumerate().skip(self.read) {
            if matches!(record.what, What::Deliver { .. } | What::Facts { .. }) {
                self.news = (index, record.at);
            }
        }
        self.read = trace.records.len();
        // An event that takes longer than the nodes have been quiet is not part of their routine.
        let routine = self.now + (self.now - self.news.1);
        let is_awaited = |(due, pending): (Time, &Pending<_>)| {
            let is_beyond_the_run = due > horizon && matches!(pending, Pending::Timer { .. });
            due > routine && !is_beyond_the_run && simulator.is_alive(pending)
        };
        let (records, time) = (self.read - self.news.0, self.now - self.news.1);
        let still_to_come = records as u64 * (horizon - self.now) / time.max(1);
        // The check that follows reads the whole trace, so it must save more than it costs, and must not come often.
        let is_worth_it = records >= self.needed && still_to_come > self.read as u64;
        if !is_worth_it || simulator.agenda.iter().any(is_awaited) {
            return false;
        }
        self.needed *= 2;
        true
    }
}

/// Returns whether every guarantee of progress holds, and would also hold if nothing more happened until the `horizon`.
/// Some expect nothing of a leader that was only just elected.
fn owes_nothing(scenario: &Scenario, world: &mut dyn AnyWorld, horizon: Time) -> bool {
    let holds = |world: &dyn AnyWorld| {
        let mut progress = scenario.promises.iter().filter(|it| it.kind == Kind::Liveness);
        progress.all(|it| world.breaks(it.name, true).is_none())
    };
    if !holds(world) {
        return false;
    }
    let Some(trace) = world.simulator().and_then(|it| it.trace.as_mut()) else { return false };
    // A timer that expires changes nothing by itself, so a copy of the last one moves only the end of the trace.
    let timeout = trace.records.iter().rfind(|it| matches!(it.what, What::Timeout { .. }));
    let Some(timeout) = timeout.cloned() else { return false };
    trace.records.push(Record { at: horizon, ..timeout });
    let holds_later = holds(world);
    if let Some(trace) = world.simulator().and_then(|it| it.trace.as_mut()) {
        trace.records.pop();
    }
    holds_later
}
