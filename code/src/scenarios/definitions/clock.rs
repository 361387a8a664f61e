//! The physical clocks of chapter 3, and the logical clocks of chapter 4.

use crate::logical::{Word, lamport_guarantees, vector_guarantees};
use crate::{Definition, clocks, drawn};
use algorithms::clock::ClockSync;
use algorithms::clock::logical::Timestamps;
use contract::layer::Value;

/// A clock that NTP sets. A asks all other nodes for the time.
pub fn ntp() -> Definition<ClockSync> {
    Definition::new("ntp", "A clock set by NTP").owing(clocks::guarantees())
}

pub(crate) fn of_steps<T: Value>(
    name: &'static str,
    title: &'static str,
) -> Definition<Timestamps<T, Word>> {
    Definition::new(name, title).drawing(drawn::steps).allowing(|it| it.clock_steps = true)
}

/// The Lamport clock.
pub fn lamport_clock() -> Definition<Timestamps<u64, Word>> {
    of_steps("lamport-clock", "Lamport clock").owing(lamport_guarantees())
}

/// The Lamport clock for nodes that recover.
pub fn lamport_clock_on_disk() -> Definition<Timestamps<u64, Word>> {
    of_steps("lamport-clock-on-disk", "Lamport clock on disk").owing(lamport_guarantees())
}

/// The vector clock, with timestamps of the type `T`.
pub fn vector_clock<T: Value + PartialOrd>() -> Definition<Timestamps<T, Word>> {
    of_steps("vector-clock", "Vector clock").owing(vector_guarantees())
}
