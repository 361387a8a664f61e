//! # Clock correction
//!
//! **Implements** [`ClockSync`]. **Uses** [`TimeEstimates`].
//!
//! **Model**: asynchronous, crash-recovery. The node's own clock drifts by at most
//! [`DRIFT_PPM`](crate::clock::ntp::DRIFT_PPM).
//!
//! **Guarantees**: the time of day is as right as it is said to be
//! (`clock_sync::error_is_bounded`), if a majority of the servers is right; the correction is by
//! the rule (`clock_sync::correction_by_the_rule`); the monotonic clock keeps its rate
//! (`clock_sync::monotonic_keeps_its_rate`); sooner or later the clock is corrected
//! (`clock_sync::corrected_in_the_end`).
//!
//! **How it works**: a small skew is slewed: both clocks run a little faster or slower until it is
//! gone. A larger one is stepped: the time of day is set at once; the monotonic clock is not. Beyond
//! that, the clock is left to an operator, because the mistake may be the server's.
//!
//! **Source**: notes, section 3.2 (A06); Mills et al., RFC 5905.
//!
//! **Departures**: a layer cannot set the clock of its node. It makes a clock of its own out of the
//! node's monotonic one, and corrects that; others read it by asking this layer. Real NTP also
//! learns how fast the quartz is, and corrects its rate.

/*
ANCHOR: pseudocode
initially
    time_of_day ← the node's uncorrected time of day
    monotonic ← the value of the hardware counter
    slew ← 0                      -- the skew that remains to be slewed

on receiving an estimate of the true time
    skew ← estimate − time_of_day
    if |skew| < 125 ms
        slew ← skew
    else if |skew| < 1000 s       -- step, but not the monotonic clock
        time_of_day ← time_of_day + skew
        slew ← 0
    else
        report Panic

on the hardware counter advancing by elapsed
    slewed ← slew, limited to ± 500 ppm of elapsed
    time_of_day ← time_of_day + elapsed + slewed
    monotonic ← monotonic + elapsed + slewed
    slew ← slew − slewed

on recovery
    start again from the initial values
ANCHOR_END: pseudocode
*/

use crate::clock::difference;
use crate::clock::filter::Combined;
use crate::clock::ntp::drift;
use crate::clock::sync::{ClockReport, ClockSync, Correction, Estimated, ReadClock, TimeEstimates};
use crate::layer::*;

// ANCHOR: rule
/// A skew of this size or more is stepped.
pub const STEP_FROM: Time = 125 * MILLIS;
/// A skew of this size or more (about 17 minutes) is left to a human.
pub const PANIC_FROM: Time = 1_000 * SECONDS;

/// Chooses the correction for a skew in nanoseconds: positive if the clock is behind.
pub fn correction(skew: i64) -> Correction {
    match skew.unsigned_abs() {
        0..STEP_FROM => Correction::Slew,
        STEP_FROM..PANIC_FROM => Correction::Step,
        PANIC_FROM.. => Correction::Panic,
    }
}
// ANCHOR_END: rule

// ANCHOR: state
/// How much faster or slower a clock runs at most while it is slewed, in parts per
/// million.
pub const SLEW_PPM: u64 = 500;

/// A time-of-day clock and a monotonic clock, both derived from one counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Disciplined {
    /// The counter at the last correction.
    counter: Time,
    /// The time of day at that moment.
    time_of_day: Time,
    /// The monotonic clock at that moment.
    monotonic: Time,
    /// The skew that was still to be slewed: positive if the clocks are behind.
    slew: i64,
}
// ANCHOR_END: state

impl Disciplined {
    /// Clocks that have not been corrected yet, when the counter says `counter`.
    pub fn new(counter: Time, time_of_day: Time) -> Self {
        Disciplined { counter, time_of_day, monotonic: counter, slew: 0 }
    }

    // ANCHOR: read
    // ANCHOR: beside on the hardware
    /// The clocks at the moment when the counter says `counter`, which is never before
    /// the last correction.
    fn at(self, counter: Time) -> Self {
        let elapsed = counter.saturating_sub(self.counter);
        let most = slewed_in(elapsed);
        let slewed = self.slew.clamp(-most, most);
        let later = |clock: Time| (clock + elapsed).saturating_add_signed(slewed);
        Disciplined {
            counter: self.counter + elapsed,
            time_of_day: later(self.time_of_day),
            monotonic: later(self.monotonic),
            slew: self.slew - slewed,
        }
    }

    /// The time of day, which may jump.
    pub fn time_of_day(&self, counter: Time) -> Time {
        self.at(counter).time_of_day
    }
    /// The monotonic clock, which only goes forwards.
    pub fn monotonic(&self, counter: Time) -> Time {
        self.at(counter).monotonic
    }
    // ANCHOR_END: read
    /// The skew that is still to be slewed; positive if the clocks are behind.
    pub fn to_slew(&self, counter: Time) -> i64 {
        self.at(counter).slew
    }

    // ANCHOR: correct
    // ANCHOR: beside on receiving an estimate
    /// Corrects the clocks, which turn out to be `skew` nanoseconds behind, or ahead if
    /// `skew` is negative.
    pub fn correct(&mut self, counter: Time, skew: i64) -> Correction {
        *self = self.at(counter);
        let correction = correction(skew);
        match correction {
            Correction::Slew => self.slew = skew,
            Correction::Step => {
                self.time_of_day = self.time_of_day.saturating_add_signed(skew);
                self.slew = 0;
            }
            Correction::Panic => {}
        }
        correction
    }
    // ANCHOR_END: correct

    /// Returns how far the time of day is ahead of the true time.
    pub fn error(&self, counter: Time, right: Time) -> i64 {
        difference(self.time_of_day(counter), right)
    }
}

/// The greatest skew that can be slewed in this time.
fn slewed_in(elapsed: Time) -> i64 {
    (u128::from(elapsed) * u128::from(SLEW_PPM) / 1_000_000) as i64
}

/// How long it takes to slew this skew.
pub fn slew_time(skew: i64) -> Time {
    (u128::from(skew.unsigned_abs()) * 1_000_000).div_ceil(u128::from(SLEW_PPM)) as Time
}

/// Corrects a clock by the estimates of the layer below.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Discipline {
    clock: Disciplined,
    /// The result of the last round, if the clock was corrected by it.
    known: Option<Combined>,
}

impl Discipline {
    /// Makes a layer without any estimate.
    #[expect(clippy::new_without_default, reason = "layers are built with `new`")]
    pub fn new() -> Self {
        Discipline { clock: Disciplined::new(0, 0), known: None }
    }

    /// Greatest error of the time of day: the error of the estimate, the drift since then, and the
    /// skew that is still to be slewed.
    fn error(&self, counter: Time) -> Option<Time> {
        let Combined { error, taken, .. } = self.known?;
        let age = counter.saturating_sub(taken);
        Some(error + drift(age) + self.clock.to_slew(counter).unsigned_abs())
    }
}

impl Layer for Discipline {
    type Implements = ClockSync;
    type Uses = TimeEstimates;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    /// Starts with the node's own clock.
    fn on_start(&mut self, ctx: &mut Context<Self>) {
        let Reading { monotonic, earliest, latest } = ctx.clock();
        self.clock = Disciplined::new(monotonic, earliest + (latest - earliest) / 2);
    }

    /// The application reads the clocks.
    fn on_request(&mut self, ReadClock: ReadClock, ctx: &mut Context<Self>) {
        let counter = ctx.clock().monotonic;
        let (time_of_day, monotonic) =
            (self.clock.time_of_day(counter), self.clock.monotonic(counter));
        ctx.indicate(ClockReport::Clocks { time_of_day, monotonic, error: self.error(counter) });
    }

    /// A new estimate arrives, or a round of them ends.
    fn on_receive(&mut self, estimated: Estimated, ctx: &mut Context<Self>) {
        match estimated {
            Estimated::Answer(estimate) => ctx.indicate(ClockReport::Estimate(estimate)),
            Estimated::Round(known) => {
                let counter = ctx.clock().monotonic;
                let right = counter.saturating_add_signed(known.offset);
                let skew = difference(right, self.clock.time_of_day(counter));
                let correction = self.clock.correct(counter, skew);
                self.known = (correction != Correction::Panic).then_some(known);
                ctx.indicate(ClockReport::Corrected { skew, correction });
            }
        }
    }

    // ANCHOR: recovery
    // ANCHOR: beside on recovery
    /// Begins anew: the node's own clock has gone on.
    fn on_recovery(mut fresh: Self, (): (), ctx: &mut Context<Self>) -> Self {
        fresh.on_start(ctx);
        fresh
    }
    // ANCHOR_END: recovery
}
