//! Waits for slow timers before a verdict says that something never happens.

use crate::{AnyWorld, Run};
use contract::layer::{SECONDS, Time};
use simulator::What;
use simulator::pending::Pending;

/// A shorter timer expires ten times or more while a run is [prolonged](Run::prolong).
pub const SLOW: Time = 2 * SECONDS;
/// No run waits for a longer timer.
const LONGEST: Time = 3_600 * SECONDS;
/// The number of times that the slow timers may expire. With a fifth of the packets lost, one round trip in three fails.
const ROUNDS: u32 = 30;
/// The number of further records after which a run stops waiting.
const MOST_RECORDS: usize = 100_000;

/// A run that goes on for as long as a slow timer may still help.
pub(crate) struct Waiting {
    rounds_left: u32,
}

impl Waiting {
    pub(crate) fn begin(world: &mut dyn AnyWorld) -> Self {
        world.limit(world.records() + MOST_RECORDS);
        Waiting { rounds_left: ROUNDS }
    }

    /// Goes on until all slow timers that are set have expired, and their packets have had time. Returns false if there
    /// is none, or if a limit is reached.
    pub(crate) fn outlast_slow_timers(&mut self, world: &mut dyn AnyWorld) -> bool {
        let Some(due) = last_slow_timer(world).filter(|_| self.rounds_left > 0) else {
            return false;
        };
        let has_room = world.finish(due + SLOW).is_ok();
        self.rounds_left = if has_room { self.rounds_left - 1 } else { 0 };
        true
    }
}

/// Returns when the last of the slow timers is due.
fn last_slow_timer(world: &mut dyn AnyWorld) -> Option<Time> {
    let world = &*world.simulator()?;
    let records = &world.trace.as_ref()?.records;
    let timers = world.agenda.iter().filter(|(_, pending)| world.is_alive(pending));
    let slow = timers.filter_map(|(_, pending)| {
        let Pending::Timer { cause: Some(set), .. } = *pending else { return None };
        let set = records.get(set as usize)?;
        let What::SetTimer { due, .. } = set.what else { return None };
        (SLOW + 1..=LONGEST).contains(&(due - set.at)).then_some(due)
    });
    slow.max()
}

impl Run {
    /// Lets a run that is over go on for as long as any verdict waits.
    #[doc(hidden)]
    pub fn wait_in_vain(&self, world: &mut dyn AnyWorld) -> Result<Time, String> {
        let end = self.prolong(world)?;
        let mut waiting = Waiting::begin(world);
        while waiting.outlast_slow_timers(world) {}
        Ok(end.max(world.now()))
    }
}
