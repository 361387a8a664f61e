//! The rule for how long a run goes on before a verdict says that something never happens.

use crate::{AnyWorld, Run};
use contract::layer::{SECONDS, Time};
use simulator::pending::Pending;
use simulator::{Network, Node, What, World};

/// A shorter timer expires ten times or more while a run is [prolonged](Run::prolong).
pub const SLOW: Time = 2 * SECONDS;
/// No run waits for a longer timer.
const LONGEST: Time = 3_600 * SECONDS;
/// The number of times that the slow timers may expire. With a fifth of the packets lost, one round trip in three fails.
const ROUNDS: u32 = 30;
/// The number of further records after which the first stage is cut off. It limits nodes that send more and more packets.
const MOST_OF_FIRST_STAGE: usize = 20_000;
/// The same for all other stages together.
const MOST_OF_ROUNDS: usize = 100_000;

/// The stages of a wait. A run that is over first goes on for twice its patience, and then in rounds, each until all slow
/// timers that are set have expired and their packets have had time.
pub struct Waiting {
    /// The patience of the run, until the first stage has begun.
    patience: Option<Time>,
    rounds_left: u32,
    /// The limit on the records of the trace, once the rounds have begun.
    most_records: Option<usize>,
}

impl Waiting {
    /// Prepares the wait of a run with this [patience](Run::patience).
    pub fn new(patience: Time) -> Self {
        Waiting { patience: Some(patience), rounds_left: ROUNDS, most_records: None }
    }

    /// Returns the [patience](Run::patience) of a run in this network, whose script may delay a packet by `scripted`.
    pub fn patience_in(network: &Network, scripted: Time) -> Time {
        let through = 1_000_000 - u64::from(network.loss.0.min(900_000));
        10 * SECONDS * 1_000_000 / through + 2 * scripted.max(network.delay.longest())
    }

    /// Returns when the last of the slow timers of a world is due.
    pub fn last_slow_timer<N: Node>(world: &World<N>) -> Option<Time> {
        let (records, mut last) = (&world.trace.as_ref()?.records, None);
        for (_, pending) in world.agenda.iter() {
            if let Pending::Timer { cause: Some(set), .. } = *pending
                && world.is_alive(pending)
                && let Some(set) = records.get(set as usize)
                && let What::SetTimer { due, .. } = set.what
                && (SLOW + 1..=LONGEST).contains(&(due - set.at))
            {
                last = last.max(Some(due));
            }
        }
        last
    }

    /// Returns the time at which the next stage ends, and the number of records at which it is cut off. Returns `None` if
    /// further waiting cannot help. `last_due` is the result of [`Waiting::last_slow_timer`].
    pub fn next_stage(
        &mut self,
        now: Time,
        records: usize,
        last_due: Option<Time>,
    ) -> Option<(Time, usize)> {
        if let Some(patience) = self.patience.take() {
            return Some(first_stage(now, records, patience));
        }
        self.rounds_left = self.rounds_left.checked_sub(1)?;
        Some((last_due? + SLOW, *self.most_records.get_or_insert(records + MOST_OF_ROUNDS)))
    }

    /// Plays the next stage, if there is one, and returns the time at which it ends. A stage that fails is the last.
    pub(crate) fn go_on(&mut self, world: &mut dyn AnyWorld) -> Option<Result<Time, String>> {
        let stage = self.next_stage(world.now(), world.records(), slow_timer(world))?;
        Some(play(world, stage).inspect_err(|_| self.rounds_left = 0))
    }
}

fn first_stage(now: Time, records: usize, patience: Time) -> (Time, usize) {
    (now.saturating_add(2 * patience), records + MOST_OF_FIRST_STAGE)
}

fn play(world: &mut dyn AnyWorld, (end, most_records): (Time, usize)) -> Result<Time, String> {
    world.limit(most_records);
    world.finish(end).map(|()| end)
}

/// Returns when the last of the slow timers is due.
pub(crate) fn slow_timer(world: &mut dyn AnyWorld) -> Option<Time> {
    Waiting::last_slow_timer(world.simulator()?)
}

impl Run {
    /// Lets a run that is over go on for twice its patience, and returns the time at which that ends.
    pub fn prolong(&self, world: &mut dyn AnyWorld) -> Result<Time, String> {
        let stage = first_stage(world.now(), world.records(), self.patience());
        play(world, stage)
    }

    /// Lets a run that is over go on for as long as any verdict waits.
    #[doc(hidden)]
    pub fn wait_in_vain(&self, world: &mut dyn AnyWorld) -> Result<Time, String> {
        let mut waiting = Waiting::new(self.patience());
        let end = waiting.go_on(world).unwrap_or(Ok(0))?;
        while waiting.go_on(world).is_some() {}
        Ok(end.max(world.now()))
    }
}
