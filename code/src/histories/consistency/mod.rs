//! # Consistency models weaker than linearizability
//!
//! Linearizability requires one order of all operations that respects real time. Each of these
//! models requires less:
//!
//! | model | guarantee | decision |
//! | --- | --- | --- |
//! | [`sequential()`] | all operations have one order that keeps the order of each client's operations (Lamport 1979) | search within a budget: NP-complete |
//! | [`causal()`] | for each client, its operations and all writes have an order that keeps causal order (causal memory: Ahamad and others 1995) | polynomial: bad patterns (Bouajjani and others 2017) |
//! | [`monotonic_reads`] | no client reads a value older than one that it read before (Terry and others 1994) | polynomial: a cycle |
//! | [`read_your_writes`] | no client reads a value older than one that it wrote before: read-after-write (Terry and others 1994) | polynomial: a cycle |
//!
//! The last two are guarantees for each client by itself (a *session* in the terms of Terry and
//! others). Here a value is older than another if it comes earlier in an order of the writes to a
//! key that keeps the order of each client's writes. The guarantee is broken if no such order fits
//! the reads of some client; two clients need not agree on one order. Causal consistency therefore
//! implies both guarantees.
//!
//! All models but the first are checked on registers to which no value is written twice, so that
//! the value of a read identifies the write that it saw.

mod causal;
mod cycle;
mod order;
pub mod registers;
mod sequential;
mod sessions;
mod strongest;
mod words;

pub use causal::causal;
pub use registers::{Access, Ambiguous, What};
pub use sequential::{Rejection, Sequence, sequential};
pub use sessions::{monotonic_reads, read_your_writes};
pub use strongest::strongest_model;
pub use words::{explain, explain_of};

use crate::history::linearizability::Exhausted;

/// Step of a cycle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CycleStep {
    /// Name of the item at this step, such as a transaction.
    pub name: String,
    /// Description of the item.
    pub text: String,
    /// Reason why it leads to the next step; for the last step, to the first.
    pub why: String,
}

/// Verdict on whether a history of registers satisfies a guarantee.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConsistencyVerdict {
    /// The guarantee holds.
    Kept,
    /// The guarantee is broken, because these steps contradict each other.
    Broken(Vec<Reason>),
    /// Undecided, because the steps or the memory for a check ran out.
    NotDecided(Exhausted),
}

/// Step of a contradiction: reason why one access must come before another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    /// Indices of the accesses, in the order that [`Why`] describes.
    pub accesses: Vec<usize>,
    /// The reason.
    pub why: Why,
}

/// Reason why one access must come before another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Why {
    /// One client made the first access before the second.
    InTurn,
    /// The second access read the value that the first wrote.
    Read,
    /// The third access read the value of the second although the first had come before that read,
    /// so the first value is older than the second.
    Overwritten,
    /// The client wrote the first value before it read the second, so the first is older.
    WroteBefore,
    /// The client read the first value before it read the second, so the first is older.
    ReadBefore,
    /// The second access read the initial value, although the first had come before it.
    SawNothing,
    /// The access read a value that was never written.
    FromNowhere,
}
