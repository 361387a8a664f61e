//! Kinds of anomalies, and the guarantees that they rule out.

use super::{Anomaly, Edge, Seen};

/// Isolation level. Each implies all that come before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Guarantee {
    /// The writes of the committed transactions have one order for all keys. Reads may see uncommitted writes.
    ReadUncommitted,
    /// Every read sees a state that earlier transactions committed.
    ReadCommitted,
    /// Each transaction reads a snapshot, and transactions that write to the same key do not overlap.
    SnapshotIsolation,
    /// Some serial order explains the results.
    Serializable,
    /// Some serial order that respects real time explains the results.
    StrictSerializable,
}

impl Guarantee {
    /// All levels, the weakest first.
    pub const ALL: &[Guarantee] = &[
        Guarantee::ReadUncommitted,
        Guarantee::ReadCommitted,
        Guarantee::SnapshotIsolation,
        Guarantee::Serializable,
        Guarantee::StrictSerializable,
    ];
}

/// Kind of anomaly, as Adya or Elle names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Phenomenon {
    /// A read of a value that was never written.
    GarbageRead,
    /// A list with the same element twice.
    Duplicate,
    /// A read of a value that the reader itself writes later.
    FutureRead,
    /// A list that contradicts another list, or the order of one transaction's appends.
    IncompatibleOrder,
    /// A cycle of write-write edges.
    G0,
    /// A read of a value whose writer failed.
    G1a,
    /// A read of a value that its writer then replaced or added to.
    G1b,
    /// A cycle of write-write and write-read edges.
    G1c,
    /// G-single on one key: a transaction wrote to it without having seen an earlier write.
    LostUpdate,
    /// A cycle with one read-write edge.
    GSingle,
    /// A cycle with several read-write edges, none of which follows another.
    GNonadjacent,
    /// A read that contradicts an earlier write or read of its own transaction.
    Internal,
    /// A cycle in which a read-write edge follows another.
    G2Item,
    /// G0 with real-time edges.
    G0Realtime,
    /// G1c with real-time edges.
    G1cRealtime,
    /// G-single with real-time edges.
    GSingleRealtime,
    /// G-nonadjacent with real-time edges.
    GNonadjacentRealtime,
    /// G2-item with real-time edges.
    G2ItemRealtime,
    /// The reads leave the order of some writes open, and every order leads to a cycle.
    NoOrder,
}

impl Phenomenon {
    /// Returns the short name, such as `G-single`.
    pub fn name(self) -> &'static str {
        self.row().0
    }

    /// Returns the short name, a description, and the weakest level that every such anomaly rules out.
    pub(super) fn row(self) -> (&'static str, &'static str, Guarantee) {
        use Guarantee::{ReadCommitted, ReadUncommitted, Serializable, SnapshotIsolation};
        use Phenomenon::*;
        let (cycle, strict) = ("anti-dependency cycle", Guarantee::StrictSerializable);
        let timed = "anti-dependency cycle against real time";
        match self {
            GarbageRead => ("garbage-read", "a read of what nobody wrote", ReadUncommitted),
            Duplicate => ("duplicate-elements", "a write that took effect twice", ReadUncommitted),
            FutureRead => {
                ("future-read", "a read of what it wrote itself, but later", ReadUncommitted)
            }
            IncompatibleOrder => ("incompatible-order", "incompatible orders", ReadCommitted),
            G0 => ("G0", "dirty write", ReadCommitted),
            G1a => ("G1a", "aborted read", ReadCommitted),
            G1b => ("G1b", "intermediate read", ReadCommitted),
            G1c => ("G1c", "circular information flow", ReadCommitted),
            LostUpdate => ("lost-update", "lost update", SnapshotIsolation),
            GSingle => ("G-single", "read skew", SnapshotIsolation),
            GNonadjacent => ("G-nonadjacent", cycle, SnapshotIsolation),
            Internal => ("internal", "a transaction that contradicts itself", SnapshotIsolation),
            G2Item => ("G2-item", cycle, Serializable),
            G0Realtime => ("G0-realtime", "writes against real time", strict),
            G1cRealtime => ("G1c-realtime", "a read from the future", strict),
            GSingleRealtime => ("G-single-realtime", "stale read", strict),
            GNonadjacentRealtime => ("G-nonadjacent-realtime", timed, strict),
            G2ItemRealtime => ("G2-item-realtime", timed, strict),
            NoOrder => ("no-write-order", "no order of the writes fits", strict),
        }
    }
}

/// All anomalies of one kind in a history.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Finding<K, V> {
    /// The kind.
    pub kind: Phenomenon,
    /// The weakest level that the example rules out.
    pub rules_out: Guarantee,
    /// Number of reads with this anomaly, or of the different cycles that were found. For cycles and incompatible
    /// orders, it is a lower bound.
    pub count: u64,
    /// The shortest example that was found.
    pub example: Anomaly<K, V>,
    /// For [`Phenomenon::NoOrder`], the cycle that another order of the writes closes.
    pub alternative: Vec<Edge<K, V>>,
    /// The read at which each read-write edge begins, with the transaction at which it ends.
    pub(super) reads: Vec<(Seen<K, V>, usize)>,
    /// Indices of the read-write edges of the example whose reader also writes to the key.
    pub(super) rewritten: Vec<usize>,
    /// Whether the example leaves out the values of transactions that did not commit.
    pub(super) is_filtered: bool,
}

impl<K, V> Finding<K, V> {
    /// Creates a finding of one anomaly.
    pub(super) fn of(kind: Phenomenon, example: Anomaly<K, V>) -> Self {
        let (rules_out, alternative, rewritten) = (kind.row().2, Vec::new(), Vec::new());
        Finding {
            kind,
            rules_out,
            count: 1,
            example,
            alternative,
            reads: Vec::new(),
            rewritten,
            is_filtered: false,
        }
    }

    /// Returns the indices of the transactions in the example, each once.
    pub fn involved(&self) -> Vec<usize> {
        let mut involved = super::involved(&self.example);
        involved.extend(self.alternative.iter().map(|edge| edge.from));
        involved.extend(self.reads.iter().filter_map(|(read, _)| Some(read.of.as_ref()?.1)));
        involved.sort_unstable();
        involved.dedup();
        involved
    }

    /// Returns the read at which a read-write edge of the finding begins. [`Seen::of`] is given if only real time shows
    /// that the value which was read is the older one.
    pub fn read_of(&self, edge: &Edge<K, V>) -> Option<&Seen<K, V>>
    where
        K: PartialEq,
    {
        let super::Kind::ReadWrite(key, _) = &edge.kind else { return None };
        let mut reads = self.reads.iter();
        reads
            .find(|(read, to)| (read.reader, &read.key, *to) == (edge.from, key, edge.to))
            .map(|it| &it.0)
    }

    /// Returns the finding with this value for each read of a register that had not been written.
    #[must_use]
    pub fn with_initial(mut self, initial: &V) -> Self
    where
        V: Clone,
    {
        let reads = match &mut self.example {
            Anomaly::Internal(seen) => vec![seen],
            Anomaly::Incompatible(one, other) => vec![one, other],
            _ => self.reads.iter_mut().map(|(read, _)| read).collect(),
        };
        for read in reads.into_iter().filter(|read| read.content.is_empty()) {
            read.content.push(initial.clone());
        }
        self
    }

    /// Returns the number of edges or values in the example.
    fn len(&self) -> usize {
        match &self.example {
            Anomaly::Cycle(edges) => edges.len(),
            Anomaly::AbortedRead(seen)
            | Anomaly::IntermediateRead(seen)
            | Anomaly::Unwritten(seen)
            | Anomaly::Internal(seen)
            | Anomaly::Duplicate(seen) => seen.content.len(),
            Anomaly::Incompatible(one, other) => one.content.len() + other.content.len(),
        }
    }
}

/// One finding for each kind, in the order of discovery.
#[derive(Clone)]
pub(super) struct Findings<K, V>(pub(super) Vec<Finding<K, V>>);

impl<K, V> Default for Findings<K, V> {
    fn default() -> Self {
        Findings(Vec::new())
    }
}

impl<K, V> Findings<K, V> {
    /// Counts an anomaly.
    pub(super) fn add(&mut self, kind: Phenomenon, example: Anomaly<K, V>) {
        self.merge(Finding::of(kind, example));
    }

    /// Counts the anomalies of a finding, and keeps the shorter example.
    pub(super) fn merge(&mut self, new: Finding<K, V>) {
        let Some(old) = self.0.iter_mut().find(|old| old.kind == new.kind) else {
            return self.0.push(new);
        };
        let count = old.count + new.count;
        if new.len() < old.len() {
            *old = new;
        }
        old.count = count;
    }

    /// Returns the weakest level that is ruled out.
    pub(super) fn weakest(&self) -> Option<Guarantee> {
        self.0.iter().map(|finding| finding.rules_out).min()
    }
}
