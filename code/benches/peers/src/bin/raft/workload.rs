//! The three workloads, the same for every contestant.

use bytes::Bytes;

/// Returns the entry with this number. Both programs get the type that the `raft` crate uses, whose copies are cheap.
pub fn entry(number: u64) -> Bytes {
    Bytes::copy_from_slice(&number.to_le_bytes())
}

/// Counts an entry that a node has delivered, which must be the next one.
pub fn count(delivered: &mut u64, entry: &[u8]) {
    assert_eq!(entry, delivered.to_le_bytes(), "in order");
    *delivered += 1;
}

/// The nodes of one program, of which the first leads, and the packets between them.
///
/// Packets lie in a queue and arrive in the order in which they were sent, and stable storage is in memory.
pub trait Cluster {
    /// Hands new entries to the leader, all before it does anything with them.
    fn propose(&mut self, entries: std::ops::Range<u64>);
    /// Lets the packets arrive that are in the queue now; false if there is nothing left to do.
    fn step(&mut self) -> bool;
    /// How many entries each node has delivered, the leader's first.
    fn delivered(&self) -> Vec<u64>;
    /// How many entries the leader has delivered.
    fn committed(&self) -> u64;
    /// How many packets have arrived.
    fn packets(&self) -> u64;
}

/// The client's behaviour.
#[derive(Clone, Copy)]
pub enum Workload {
    /// The next entry follows when all nodes have delivered the last one.
    OneAtATime,
    /// This many entries are always open. For each entry that the leader delivers, the client sends another.
    InFlight(u64),
    /// This many entries at once, and the next batch when all nodes have delivered them.
    Batches(u64),
}

impl Workload {
    /// Makes the cluster commit `entries` entries.
    ///
    /// # Panics
    ///
    /// If a node has not delivered all of them in the end.
    pub fn run(self, cluster: &mut impl Cluster, entries: u64) {
        match self {
            Workload::OneAtATime => in_batches(cluster, entries, 1),
            Workload::Batches(size) => in_batches(cluster, entries, size),
            Workload::InFlight(most) => in_flight(cluster, entries, most),
        }
        for (node, delivered) in cluster.delivered().into_iter().enumerate() {
            assert_eq!(delivered, entries, "what node {node} has delivered");
        }
    }
}

fn in_batches(cluster: &mut impl Cluster, entries: u64, size: u64) {
    let mut proposed = 0;
    while proposed < entries {
        let next = entries.min(proposed + size);
        cluster.propose(proposed..next);
        proposed = next;
        while cluster.step() {}
    }
}

fn in_flight(cluster: &mut impl Cluster, entries: u64, most: u64) {
    let mut proposed = 0;
    loop {
        let next = entries.min(cluster.committed() + most);
        if proposed < next {
            cluster.propose(proposed..next);
            proposed = next;
        }
        if !cluster.step() {
            return;
        }
    }
}
