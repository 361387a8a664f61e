//! Reasons for the order of two transactions.

/// Edge of the graph: one transaction must come before another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edge<K, V> {
    /// Index in the history of the first transaction.
    pub from: usize,
    /// Index in the history of the second transaction.
    pub to: usize,
    /// The reason.
    pub kind: Kind<K, V>,
}

/// Reason why one transaction must come before another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind<K, V> {
    /// Both wrote to this key: the first transaction the first value, and the second transaction the second value,
    /// which is later.
    WriteWrite(K, V, V),
    /// The second transaction read this value, which the first wrote to this key.
    WriteRead(K, V),
    /// The second transaction wrote this value to this key, and the first had read the previous content.
    ReadWrite(K, V),
    /// The first transaction ended before the second began.
    RealTime,
}

/// Returns the cycle with one edge for each run of real-time edges.
pub(super) fn joined<K, V>(mut cycle: Vec<Edge<K, V>>) -> Vec<Edge<K, V>> {
    let is_timed = |edge: &Edge<K, V>| matches!(edge.kind, Kind::RealTime);
    cycle.dedup_by(|next, edge| {
        let is_run = is_timed(edge) && is_timed(next);
        if is_run {
            edge.to = next.to;
        }
        is_run
    });
    cycle
}
