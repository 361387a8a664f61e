//! The time and the memory that a program has used.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::family::Measurement;

/// A program that computes for less than this part of an interval is asleep, apart from its watchdogs.
const IDLE_DIVISOR: u32 = 32;
/// The most that one interval adds to the sleep, so that a suspended laptop adds nothing.
const LONGEST_INTERVAL: Duration = Duration::from_millis(500);

/// The usage of all processes of a program together, as last measured.
#[derive(Clone, Debug, Default)]
pub struct Usage {
    /// Their processor time.
    pub computed: Duration,
    /// The time in which all of them were asleep.
    pub asleep: Duration,
    /// The bytes of memory that they occupy. Memory that is only reserved does not count.
    pub memory: u64,
    /// Their number.
    pub processes: usize,
    /// The processor time of the processes other than the first and its children.
    pub computed_beyond_workers: Duration,
    /// The memory of each of these, by its ID.
    pub beyond_workers: BTreeMap<u32, u64>,
}

impl Usage {
    /// Returns the time that the program would have taken on an idle machine with one core.
    pub fn spent(&self) -> Duration {
        self.computed + self.asleep
    }

    pub(crate) fn add(&mut self, interval: Duration, now: Measurement) {
        if !now.is_runnable && now.computed < self.computed + interval / IDLE_DIVISOR {
            self.asleep += interval.min(LONGEST_INTERVAL);
        }
        self.computed = now.computed;
        self.memory = now.memory;
        self.processes = now.processes;
        self.computed_beyond_workers = now.computed_beyond_workers;
        self.beyond_workers = now.beyond_workers;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the number of intervals of half a second after which a steady program has spent ten seconds.
    fn intervals(milliseconds_in_each: u64, is_runnable: bool) -> Option<u64> {
        let mut usage = Usage::default();
        (1..100_000).find(|count| {
            let computed = Duration::from_millis(count * milliseconds_in_each);
            let now = Measurement { computed, is_runnable, ..Measurement::default() };
            usage.add(Duration::from_millis(500), now);
            usage.spent() > Duration::from_secs(10)
        })
    }

    #[test]
    fn a_program_gets_the_same_processor_time_under_any_load() {
        assert_eq!(intervals(500, true), Some(21));
        assert_eq!(intervals(1, true), Some(10_001));
        assert_eq!(intervals(20, false), Some(501));
    }

    #[test]
    fn a_sleeping_program_is_stopped() {
        assert_eq!(intervals(1, false), Some(20));
    }
}
