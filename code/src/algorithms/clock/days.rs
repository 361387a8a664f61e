//! A clock over simulated days, left alone or set by NTP: how wrong it is, and when.

use crate::clock::quartz::{DAY, Oscillator, Quartz, TUNED_FOR};
use crate::clock::{Disciplined, Exchange};
use crate::node::{MICROS, MILLIS, Time};
use crate::random::{Draws, Purpose, below, draws};

/// A computer somewhere, for some days.
#[derive(Clone, Copy, Debug)]
pub struct Computer {
    /// The quartz of its clock.
    pub quartz: Quartz,
    /// How much warmer it is in the afternoon than at night, in tenths of a degree.
    pub swing: i64,
    /// How far its clock is ahead at the start, in nanoseconds; behind, if
    /// negative.
    pub ahead: i64,
    /// How often it asks a time server; `None` if never.
    pub polls: Option<Time>,
}

/// Each way of a message to the time server and back takes at least this long …
const LEAST_DELAY: Time = 5 * MILLIS;
/// … and this is the most that chance adds to it.
const JITTER: Time = 20 * MILLIS;

impl Computer {
    /// One with this drift, in a room of one temperature, whose clock is right at
    /// the start.
    pub fn drifting(ppm: i64) -> Self {
        Computer { quartz: Quartz::drifting(ppm), swing: 0, ahead: 0, polls: None }
    }
    /// One that asks a time server so often.
    pub fn polling(self, polls: Time) -> Self {
        Computer { polls: Some(polls), ..self }
    }

    /// How far the clock is ahead, every `step` until `until`: true time and error,
    /// both in nanoseconds.
    pub fn errors(&self, until: Time, step: Time) -> Vec<(Time, i64)> {
        let mut counter = Oscillator::new(self.quartz);
        let start = DAY; // there is room for a clock that is behind
        let mut clock = Disciplined::new(0, start.saturating_add_signed(self.ahead));
        let mut errors = Vec::new();
        let mut next_poll = self.polls.unwrap_or(0);
        for now in (0..=until).step_by(step as usize) {
            let passed = if now == 0 { 0 } else { step };
            let counted = counter.pass(passed, self.temperature(now));
            if let Some(polls) = self.polls
                && now >= next_poll
            {
                next_poll += polls;
                let mut draws = draws(0, Purpose::Packet, 0, now / step);
                let skew = exchange(clock.time_of_day(counted), start + now, &mut draws).skew();
                clock.correct(counted, skew);
            }
            errors.push((now, clock.error(counted, start + now)));
        }
        errors
    }

    /// In tenths of a degree: it rises and falls in straight lines, for half a day
    /// each.
    fn temperature(&self, now: Time) -> i64 {
        let half = (DAY / 2) as i64;
        let hour = (now % DAY) as i64;
        let up = half - (hour - half).abs();
        TUNED_FOR - self.swing / 2
            + (i128::from(self.swing) * i128::from(up) / i128::from(half)) as i64
    }
}

/// A request and an answer that arrives now, when the client's clock says `client`,
/// and the server's, which is right, says `server`.
fn exchange(client: Time, server: Time, draws: &mut Draws) -> Exchange {
    let mut way = || LEAST_DELAY + below(draws, JITTER);
    let (there, back) = (way(), way());
    let work = 100 * MICROS;
    let t3 = server - back;
    Exchange { t1: client - there - work - back, t2: t3 - work, t3, t4: client }
}
