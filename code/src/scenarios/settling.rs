//! A budget for the events after the last request and the last fault of a run.
//!
//! A run waits some twenty seconds for further results, and nodes with a short tick would spend nearly all their events
//! there. So a run ends early once the nodes have settled: nothing has happened for many records, nothing slower is pending,
//! and every guarantee holds. Any other run is played to its end, so a violation is the same in a replay.

use crate::{AnyWorld, Outcome, Run, RunVerdict, Scenario};
use contract::layer::{MILLIS, Time};
use simulator::What;
use simulator::pending::Pending;

/// The number of records without an indication or a new fact after which the nodes may have settled. A Raft of three nodes
/// with a heartbeat of 200 ms has them in ten seconds.
const QUIET_RECORDS: usize = 800;
/// The shortest time between two looks at the nodes.
const STRIDE: Time = 100 * MILLIS;

impl Run {
    /// Like [`Run::verdict`], but the run ends as soon as its nodes have settled.
    #[doc(hidden)]
    pub fn verdict_once_settled(&self, scenario: &Scenario) -> Result<RunVerdict, String> {
        let mut world = scenario.open(self)?;
        let error = self.finish_once_settled(&mut *world).err();
        Ok(RunVerdict::of(scenario, self.clone(), world, error, self.circumstances(scenario)?))
    }

    /// Like [`Run::finish`], but the run ends as soon as its nodes have settled.
    #[doc(hidden)]
    pub fn finish_once_settled(&self, world: &mut dyn AnyWorld) -> Result<(), String> {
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
                if watch.has_settled(world, end + patience) {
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
    /// The number of records without news after which the guarantees are next checked.
    needed: usize,
}

impl Watch {
    fn after_the_faults(world: &mut dyn AnyWorld, healed: Time) -> Result<Self, String> {
        world.finish(healed)?;
        let read = world.records();
        Ok(Watch { now: healed, read, news: (read, healed), needed: QUIET_RECORDS })
    }

    /// Returns whether the run may end now. It would go on until `horizon` at most, unless there is news.
    #[expect(
        clippy::disallowed_methods,
        reason = "only a run in which all guarantees hold ends here"
    )]
    fn has_settled(&mut self, world: &mut dyn AnyWorld, horizon: Time) -> bool {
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
        if self.read < self.news.0 + self.needed || simulator.agenda.iter().any(is_awaited) {
            return false;
        }
        // The check costs about as much as the run so far.
        self.needed *= 2;
        world.outcomes(true).iter().all(|(_, outcome)| *outcome == Outcome::Holds)
    }
}
