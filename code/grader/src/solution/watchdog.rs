//! Ends a process soon after a handler gets stuck or the nodes flood the network.
//!
//! The limits in `limits.rs` are generous, because marks depend on them. A reader who waits in a page needs an answer
//! within seconds, so only the judge of the pages starts this watchdog. One thread must play all runs.

use super::limits;
use distsys::layer::{SECONDS, Time};
use distsys::scenarios::AnyWorld;
use distsys::sim::What;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use std::{process, thread};

/// The exit status after a handler has not returned.
pub(crate) const STUCK: i32 = 71;
/// The exit status after a flood.
pub(crate) const FLOODED: i32 = 72;

/// The number of records after which a run shows that it is still moving.
const STRIDE: usize = 64;
/// The processor time that a stride may take. Without a clock for that, wall time must allow for a busy machine.
const PATIENCE: Duration = Duration::from_millis(if cfg!(windows) { 1_500 } else { 400 });
const LOOK_EVERY: Duration = Duration::from_millis(20);

/// A flood has more records than this in one simulated second, plus an allowance for each request of the workload.
const FLOOD: usize = 50_000;
const FLOOD_PER_REQUEST: usize = 2_000;

/// A function that gets the number of records before each event.
type OnEvent = fn(usize);

struct Armed {
    on_event: Option<OnEvent>,
    on_flood: fn() -> !,
}

/// Set once the watchdog runs.
static STARTED: OnceLock<Armed> = OnceLock::new();
/// Counts signs of life. It is odd while the nodes' code may be running.
static PULSE: AtomicU64 = AtomicU64::new(0);

/// Starts to watch this process.
pub(crate) fn start(on_event: Option<OnEvent>) {
    arm(on_event, || process::exit(FLOODED));
    thread::spawn(|| {
        let mut watch = Watch::new(limits::used);
        loop {
            thread::sleep(LOOK_EVERY);
            if watch.is_stuck() {
                process::exit(STUCK);
            }
        }
    });
}

/// Makes runs show signs of life, and end at a flood. The caller must consult a [`Watch`] now and then.
pub(crate) fn arm(on_event: Option<OnEvent>, on_flood: fn() -> !) {
    STARTED.get_or_init(|| Armed { on_event, on_flood });
}

/// Ends the process as at any other flood, if it is being watched.
pub(super) fn report_flood() {
    if let Some(armed) = STARTED.get() {
        (armed.on_flood)();
    }
}

/// An observer of the signs of life.
pub(crate) struct Watch {
    clock: fn() -> Duration,
    last_pulse: u64,
    since: Duration,
}

impl Watch {
    pub(crate) fn new(clock: fn() -> Duration) -> Self {
        Watch { clock, last_pulse: 0, since: clock() }
    }

    /// Returns whether the nodes' code has run for too long since the last sign of life.
    pub(crate) fn is_stuck(&mut self) -> bool {
        // The clock is read first, so that a pause of this thread is not held against the nodes.
        let now = (self.clock)();
        let pulse = PULSE.load(Ordering::Relaxed);
        let is_in_nodes = pulse % 2 == 1;
        if pulse != self.last_pulse || !is_in_nodes {
            self.last_pulse = pulse;
            self.since = (self.clock)();
        }
        now.saturating_sub(self.since) > PATIENCE
    }
}

/// Runs code that calls handlers. It must neither panic nor call this function again.
pub(super) fn watching<T>(act: impl FnOnce() -> T) -> T {
    if STARTED.get().is_none() {
        return act();
    }
    PULSE.fetch_add(1, Ordering::Relaxed);
    let result = act();
    PULSE.fetch_add(1, Ordering::Relaxed);
    result
}

/// Plays a world up to this time, and fails if it gets more records than `limit`.
pub(super) fn finish(world: &mut dyn AnyWorld, until: Time, limit: usize) -> Result<(), String> {
    let Some(Armed { on_event, on_flood }) = STARTED.get() else {
        world.limit(limit);
        return world.finish(until);
    };
    let stride = if on_event.is_some() { 0 } else { STRIDE };
    loop {
        if let Some(on_event) = on_event {
            on_event(world.records());
        }
        let pause = limit.min(world.records() + stride);
        world.limit(pause);
        let result = world.finish(until);
        let is_at_pause = (pause + 1..=limit).contains(&world.records());
        if result.is_ok() || !is_at_pause || is_endless(world) {
            return result;
        }
        if is_flooded(world) {
            on_flood();
        }
        PULSE.fetch_add(2, Ordering::Relaxed);
    }
}

/// Returns whether the simulator has given up on two layers that call each other.
fn is_endless(world: &mut dyn AnyWorld) -> bool {
    let last = world.simulator().and_then(|it| it.trace.as_ref()?.records.last());
    last.is_some_and(|record| matches!(record.what, What::Endless))
}

fn is_flooded(world: &mut dyn AnyWorld) -> bool {
    let most = FLOOD + FLOOD_PER_REQUEST * world.requests() as usize;
    let now = world.now();
    let Some(trace) = world.simulator().and_then(|it| it.trace.as_ref()) else { return false };
    trace.records.iter().nth_back(most).is_some_and(|earlier| now - earlier.at < SECONDS)
}
