//! # Serializability
//!
//! A history of transactions is serializable if executing them one after the other, in some order,
//! gives the same results. It is strictly serializable if there is such an order in which a
//! transaction that ended before another began also comes first.
//!
//! **How it works**: every value is written to a key only once, so a read identifies the write that
//! it saw. This gives edges between transactions (`graph.rs`). Each edge says that one transaction
//! must come before the other:
//!
//! | edge | meaning |
//! | --- | --- |
//! | write to write | the second overwrote, or appended to, the value that the first wrote |
//! | write to read | the second read the value that the first wrote |
//! | read to write | the second overwrote, or appended to, the value that the first had read |
//! | real time | the first had ended before the second began |
//!
//! A cycle refutes the guarantee, and the kinds of its edges determine the name of the anomaly
//! (Adya 1999). The edges that can be inferred depend on the store:
//!
//! - **lists**, to which transactions append: the content of a list shows the order of its writes.
//!   All edges are known, so without a cycle any order along the edges will do.
//! - **registers**: the value that a transaction read before it wrote came before its own; the
//!   order of other writes is not known. If the known edges have no cycle, the orders of the writes
//!   are searched (`search.rs`), within a budget, because the problem is NP-complete. A refutation
//!   that needs this search has no name in the literature, since names depend on the order.
//!
//! Every order that is found is replayed against the transactions before it counts (`proof.rs`).
//!
//! [`judge()`] reports every kind of anomaly that it finds (`survey.rs`), and [`check`] only the worst. `judge` also knows
//! the weaker levels, which forbid fewer cycles. **Read committed** forbids those of write-write and write-read edges (G0
//! and G1). **Snapshot isolation** also forbids those with read-write edges, unless two of these follow each other (Fekete
//! and others 2005; Cerone and Gotsman 2018). It therefore allows write skew, but no lost update.
//!
//! Only strict serializability keeps the order of each client's transactions. `sessions.rs` finds
//! out whether a history satisfies a weaker level only by breaking that order.
//!
//! A transaction whose outcome is unknown counts only if another transaction read one of its
//! writes.
//!
//! **Source**: Adya, "Weak consistency" (1999) for the names; Berenson and others, "A critique of
//! ANSI SQL isolation levels" (1995) for lost update and the skews; Kingsbury and Alvaro, "Elle:
//! inferring isolation anomalies from experimental observations" (2020) for the method.

mod chains;
mod cycles;
mod edge;
mod finding;
mod graph;
mod judge;
mod observed;
mod proof;
mod search;
mod sentences;
mod sessions;
mod stale;
#[cfg(feature = "runs")]
mod stamped;
mod survey;
mod topological;
mod translate;
mod words;
mod writes;

pub use edge::{Edge, Kind};
pub use finding::{Finding, Guarantee, Phenomenon};
pub use judge::{Report, judge, judge_with};
pub use proof::Proof;
#[doc(hidden)]
pub use sessions::reversal;
#[cfg(feature = "runs")]
pub use stamped::{anomaly, of_operations};
pub use words::{explain, involved, steps};

use crate::basics::Value;
use crate::history::linearizability::Exhausted;

/// Kind of store that transactions use.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Store {
    /// A list under each key, empty at first; writing appends.
    Lists,
    /// A register under each key, empty at first.
    Registers,
}

/// Guarantee to check.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Level {
    /// Serializability: some serial order explains the results.
    Serializable,
    /// Strict serializability: in the serial order, a transaction that ended before another began
    /// comes first.
    StrictSerializable,
}

/// Reads and writes that take effect atomically or not at all.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Transaction<K, V> {
    /// The reads and writes, in order. If the transaction did not commit, the contents of its reads
    /// are unknown.
    pub actions: Vec<Action<K, V>>,
    /// The outcome.
    pub outcome: Outcome,
    /// Position of its beginning among all events.
    pub invoked: u64,
    /// Position of its end, if it ended.
    pub returned: Option<u64>,
}

/// Read or write of one key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Action<K, V> {
    /// Sets a register, or appends to a list.
    Write(K, V),
    /// Reads a list, or a register, which gives at most one value.
    Read(K, Vec<V>),
}

/// Outcome of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// It happened.
    Committed,
    /// It did not happen.
    Aborted,
    /// It may or may not have happened.
    Unknown,
}

/// Verdict on whether a history satisfies the guarantee.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Serializability<K, V> {
    /// Serializable, in this order. Transactions that did not happen, or need not have happened,
    /// are left out.
    Serializable(Vec<usize>),
    /// Not serializable.
    NotSerializable(Box<Finding<K, V>>),
    /// Undecided, because the steps or the memory for a check ran out.
    NotDecided(Exhausted),
}

/// Reason why a history breaks the guarantee.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Anomaly<K, V> {
    /// A cycle: each edge ends where the next begins, and the last ends where the first begins.
    Cycle(Vec<Edge<K, V>>),
    /// **Aborted read** (G1a): a transaction read a value written by one that did not happen.
    AbortedRead(Seen<K, V>),
    /// **Intermediate read** (G1b): a transaction read a value that its writer itself then
    /// overwrote or added to.
    IntermediateRead(Seen<K, V>),
    /// A transaction read a value that was never written.
    Unwritten(Seen<K, V>),
    /// A read contradicts the writes of its own transaction.
    Internal(Seen<K, V>),
    /// A list contains the same element twice.
    Duplicate(Seen<K, V>),
    /// Two transactions read lists of which neither is a prefix of the other, or two reads of one
    /// transaction disagree. If [`Seen::of`] is given, the second is no read but the appends of one
    /// transaction up to that value, which the first does not show in this order.
    Incompatible(Seen<K, V>, Seen<K, V>),
}

/// Read by a transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seen<K, V> {
    /// Index of the transaction in the history.
    pub reader: usize,
    /// The key.
    pub key: K,
    /// The content that it read.
    pub content: Vec<V>,
    /// The value in question, and the index of the transaction that wrote it.
    pub of: Option<(V, usize)>,
}

/// Error: two transactions wrote the same value to the same key, so that reads do not identify the
/// write that they saw.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ambiguous<K, V> {
    /// The key.
    pub key: K,
    /// The value.
    pub value: V,
    /// Indices in the history of the transactions that wrote it. They are equal if one transaction
    /// wrote it twice.
    pub writers: [usize; 2],
}

/// Default for the maximum number of steps of a check.
pub const STEPS: u64 = 50_000_000;

/// Checks whether the transactions satisfy the guarantee. Gives up after about `steps` steps.
///
/// # Panics
///
/// If the order that the search finds fails its replay, which is a bug of the checker.
pub fn check<K: Value + Ord, V: Value + Ord>(
    store: Store,
    level: Level,
    transactions: &[Transaction<K, V>],
    steps: u64,
) -> Result<Serializability<K, V>, Ambiguous<K, V>> {
    let guarantee = match level {
        Level::Serializable => Guarantee::Serializable,
        Level::StrictSerializable => Guarantee::StrictSerializable,
    };
    Ok(match judge(store, guarantee, transactions, steps)? {
        Report::Holds(proof) => Serializability::Serializable(proof.commits),
        Report::Broken { mut findings, .. } => {
            Serializability::NotSerializable(Box::new(findings.swap_remove(0)))
        }
        Report::NotDecided(lack) => Serializability::NotDecided(lack),
        Report::InternalError(reason) => panic!("internal error of the checker: {reason}"),
    })
}
