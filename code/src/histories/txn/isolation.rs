//! Guarantees weaker than serializability: snapshot isolation and read committed.
//!
//! **Read committed** forbids cycles of write-write and write-read edges (Adya's G0 and G1). **Snapshot isolation**
//! also forbids cycles with read-write edges, unless two of these follow each other: then both transactions may have
//! worked on old snapshots (Fekete and others 2005; Cerone and Gotsman 2018). It therefore allows write skew, but no
//! lost update.

use super::{Ambiguous, Anomaly, Edge, Guarantee, Phenomenon, Report, Store, Transaction, judge};
use crate::basics::Value;
use crate::history::linearizability::Exhausted;

/// A guarantee weaker than serializability.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Isolation {
    /// No transaction sees uncommitted writes.
    ReadCommitted,
    /// Each transaction works on a snapshot of one moment, and of two concurrent transactions that write to the same
    /// key only one commits.
    SnapshotIsolation,
}

/// Verdict on whether transactions satisfy an isolation guarantee.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Isolated<K, V> {
    /// The guarantee holds for all transactions that happened; this is their number.
    Kept(usize),
    /// The guarantee is broken by this anomaly.
    Broken(Anomaly<K, V>),
    /// The guarantee is broken, because every order of the writes leads to a cycle such as this one.
    NoOrder(Vec<Edge<K, V>>),
    /// Undecided, because the steps or the memory for a check ran out.
    NotDecided(Exhausted),
}

/// Checks whether the transactions satisfy the guarantee. Gives up after examining about `steps` edges.
/// [`judge()`] gives a fuller report.
///
/// # Panics
///
/// If the order that the search finds fails its replay, which is a bug of the checker.
pub fn isolated<K: Value + Ord, V: Value + Ord>(
    store: Store,
    isolation: Isolation,
    transactions: &[Transaction<K, V>],
    steps: u64,
) -> Result<Isolated<K, V>, Ambiguous<K, V>> {
    let guarantee = match isolation {
        Isolation::ReadCommitted => Guarantee::ReadCommitted,
        Isolation::SnapshotIsolation => Guarantee::SnapshotIsolation,
    };
    Ok(match judge(store, guarantee, transactions, steps)? {
        Report::Holds(proof) => Isolated::Kept(proof.commits.len()),
        Report::Broken { mut findings, .. } => {
            let worst = findings.swap_remove(0);
            match (worst.kind, worst.example) {
                (Phenomenon::NoOrder, Anomaly::Cycle(cycle)) => Isolated::NoOrder(cycle),
                (_, anomaly) => Isolated::Broken(anomaly),
            }
        }
        Report::NotDecided(lack) => Isolated::NotDecided(lack),
        Report::InternalError(reason) => panic!("internal error of the checker: {reason}"),
    })
}
