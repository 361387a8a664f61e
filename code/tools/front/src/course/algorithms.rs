//! The algorithms of the lectures.

use super::CourseAlgorithm;

/// Creates an algorithm. `code` is below `code/src/algorithms/`.
const fn algorithm(
    name: &'static str,
    section: &'static str,
    code: &'static [&'static str],
) -> CourseAlgorithm {
    CourseAlgorithm { name, section, code, is_on_second_page: false }
}

impl CourseAlgorithm {
    /// Says that the second lesson of its section teaches it.
    const fn on_second_page(self) -> Self {
        Self { is_on_second_page: true, ..self }
    }
}

/// The algorithms, in the order of the course.
pub const ALGORITHMS: &[CourseAlgorithm] = &[
    algorithm(
        "RPC with stubs",
        "1.3",
        &["rpc/call.rs", "rpc/stub.rs", "rpc/framing.rs", "rpc/connection.rs", "rpc/dedup.rs"],
    ),
    algorithm("Reliable link by retransmission", "2.3", &["link/retransmit.rs"]),
    algorithm("Failure detector by timeout", "2.4", &["detector/heartbeat.rs"]),
    algorithm("FIFO link", "2.4", &["link/fifo.rs", "link/durable.rs"]).on_second_page(),
    algorithm("NTP estimate of the skew", "3.2", &["clock/ntp.rs"]),
    algorithm("Clock correction", "3.2", &["clock/discipline.rs"]),
    algorithm("Lamport clock", "4.1", &["clock/lamport.rs"]),
    algorithm("Vector clock", "4.1", &["clock/vector.rs"]),
    algorithm("Direct broadcast", "4.3", &["broadcast/direct.rs"]),
    algorithm("Eager reliable broadcast", "4.3", &["broadcast/eager.rs"]),
    algorithm("Gossip", "4.3", &["broadcast/gossip.rs"]),
    algorithm("FIFO broadcast", "4.3", &["broadcast/fifo.rs"]).on_second_page(),
    algorithm("Causal broadcast", "4.3", &["broadcast/causal.rs"]).on_second_page(),
    algorithm("Total order broadcast by a leader", "4.3", &["broadcast/leader.rs"])
        .on_second_page(),
    algorithm("Total order broadcast by Lamport clocks", "4.3", &["broadcast/lamport_order.rs"])
        .on_second_page(),
    algorithm("Retries, idempotence and deduplication", "5.1", &["replication/retry.rs"]),
    algorithm("Tombstones and anti-entropy", "5.1", &["replication/anti_entropy.rs"]),
    algorithm("Last-writer-wins and multi-value registers", "5.1", &["replication/timestamped.rs"]),
    algorithm("Quorum reads and writes", "5.2", &["quorum/read_write.rs", "quorum/replica.rs"]),
    algorithm("Read repair", "5.2", &["quorum/read_write.rs"]),
    algorithm("State machine replication", "5.3", &["replication/state_machine.rs"]),
    algorithm("Primary and backup", "5.3", &["replication/primary_backup.rs"]),
    algorithm(
        "Consensus from total order broadcast, and back",
        "6.1",
        &["consensus/from_total_order.rs", "consensus/to_total_order.rs"],
    ),
    algorithm("Leader election by terms and quorums", "6.1", &["raft/course/election.rs"]),
    algorithm("Raft", "6.2", &["raft/course/mod.rs"]).on_second_page(),
    algorithm("Two-phase commit", "7.1", &["commit/two_phase.rs"]),
    algorithm("Fault-tolerant two-phase commit", "7.1", &["commit/fault_tolerant.rs"]),
    algorithm("ABD register, one writer", "7.2", &["quorum/abd.rs"]),
    algorithm("ABD register, many writers", "7.2", &["quorum/abd_multi_writer.rs"]),
    algorithm(
        "Compare-and-swap over total order broadcast",
        "7.2",
        &["replication/compare_and_swap.rs"],
    ),
    algorithm("Map CRDT by operations", "8.1", &["crdt/operation_map.rs"]),
    algorithm("Map CRDT by states", "8.1", &["crdt/state_map.rs"]),
    algorithm("Multi-value map CRDT", "8.1", &["crdt/multi_value_map.rs"]),
    algorithm("Operational transformation", "8.1", &["transform/server_order.rs"]).on_second_page(),
    algorithm("Text CRDT by operations", "8.1", &["crdt/text.rs", "crdt/fugue.rs"])
        .on_second_page(),
    algorithm("Snapshots of a multi-version store", "8.2", &["spanner/commit_wait.rs"]),
    algorithm(
        "Commit wait with TrueTime",
        "8.2",
        &["spanner/true_time.rs", "spanner/commit_wait.rs"],
    ),
];
