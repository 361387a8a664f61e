//! The thirty-seven algorithms of the lectures.

use super::Algorithm;

/// Creates an algorithm. `code` is below `code/src/algorithms/`, and `tests` is below
/// `code/tests/`.
const fn algorithm(
    id: &'static str,
    name: &'static str,
    section: &'static str,
    code: &'static [&'static str],
    tests: &'static str,
) -> Algorithm {
    Algorithm { id, name, section, code, tests }
}

/// The algorithms that the second lesson of their section teaches. All others are on the first.
pub(super) const ON_THE_SECOND_PAGE: [&str; 2] = ["A04", "A25"];

/// The algorithms, in the order of the course.
pub const ALGORITHMS: &[Algorithm] = &[
    algorithm(
        "A01",
        "RPC with stubs",
        "1.3",
        &["rpc/call.rs", "rpc/stub.rs", "rpc/framing.rs", "rpc/connection.rs", "rpc/dedup.rs"],
        "rpc/main.rs",
    ),
    algorithm("A02", "Reliable link by retransmission", "2.3", &["link/retransmit.rs"], "links.rs"),
    algorithm(
        "A03",
        "Failure detector by timeout",
        "2.4",
        &["detector/heartbeat.rs"],
        "detector/main.rs",
    ),
    algorithm("A04", "FIFO link", "2.4", &["link/fifo.rs", "link/durable.rs"], "links.rs"),
    algorithm("A05", "NTP estimate of the skew", "3.2", &["clock/ntp.rs"], "physical/main.rs"),
    algorithm("A06", "Clock correction", "3.2", &["clock/discipline.rs"], "physical/main.rs"),
    algorithm("A07", "Lamport clock", "4.1", &["clock/lamport.rs"], "logical/main.rs"),
    algorithm("A08", "Vector clock", "4.1", &["clock/vector.rs"], "logical/main.rs"),
    algorithm("A09", "Direct broadcast", "4.3", &["broadcast/direct.rs"], "broadcast/main.rs"),
    algorithm(
        "A10",
        "Eager reliable broadcast",
        "4.3",
        &["broadcast/eager.rs"],
        "broadcast/main.rs",
    ),
    algorithm("A11", "Gossip", "4.3", &["broadcast/gossip.rs"], "broadcast/main.rs"),
    algorithm("A12", "FIFO broadcast", "4.3", &["broadcast/fifo.rs"], "broadcast/main.rs"),
    algorithm("A13", "Causal broadcast", "4.3", &["broadcast/causal.rs"], "broadcast/main.rs"),
    algorithm(
        "A14",
        "Total order broadcast by a leader",
        "4.3",
        &["broadcast/leader.rs"],
        "broadcast/main.rs",
    ),
    algorithm(
        "A15",
        "Total order broadcast by Lamport clocks",
        "4.3",
        &["broadcast/lamport_order.rs"],
        "broadcast/main.rs",
    ),
    algorithm(
        "A16",
        "Retries, idempotence and deduplication",
        "5.1",
        &["replication/retry.rs"],
        "replication/main.rs",
    ),
    algorithm(
        "A17",
        "Tombstones and anti-entropy",
        "5.1",
        &["replication/anti_entropy.rs"],
        "replication/main.rs",
    ),
    algorithm(
        "A18",
        "Last-writer-wins and multi-value registers",
        "5.1",
        &["replication/timestamped.rs"],
        "replication/main.rs",
    ),
    algorithm(
        "A19",
        "Quorum reads and writes",
        "5.2",
        &["quorum/read_write.rs", "quorum/replica.rs"],
        "quorum/main.rs",
    ),
    algorithm("A20", "Read repair", "5.2", &["quorum/read_write.rs"], "quorum/main.rs"),
    algorithm(
        "A21",
        "State machine replication",
        "5.3",
        &["replication/state_machine.rs"],
        "replication/main.rs",
    ),
    algorithm(
        "A22",
        "Primary and backup",
        "5.3",
        &["replication/primary_backup.rs"],
        "replication/main.rs",
    ),
    algorithm(
        "A23",
        "Consensus from total order broadcast, and back",
        "6.1",
        &["consensus/from_total_order.rs", "consensus/to_total_order.rs"],
        "consensus/main.rs",
    ),
    algorithm(
        "A24",
        "Leader election by terms and quorums",
        "6.1",
        &["raft/course/election.rs"],
        "raft/main.rs",
    ),
    algorithm("A25", "Raft", "6.2", &["raft/course/mod.rs"], "raft/main.rs"),
    algorithm("A26", "Two-phase commit", "7.1", &["commit/two_phase.rs"], "commit/main.rs"),
    algorithm(
        "A27",
        "Fault-tolerant two-phase commit",
        "7.1",
        &["commit/fault_tolerant.rs"],
        "commit/main.rs",
    ),
    algorithm("A28", "ABD register, one writer", "7.2", &["quorum/abd.rs"], "registers/main.rs"),
    algorithm(
        "A29",
        "ABD register, many writers",
        "7.2",
        &["quorum/abd_multi_writer.rs"],
        "registers/main.rs",
    ),
    algorithm(
        "A30",
        "Compare-and-swap over total order broadcast",
        "7.2",
        &["replication/compare_and_swap.rs"],
        "registers/main.rs",
    ),
    algorithm("A31", "Map CRDT by operations", "8.1", &["crdt/operation_map.rs"], "crdt/main.rs"),
    algorithm("A32", "Map CRDT by states", "8.1", &["crdt/state_map.rs"], "crdt/main.rs"),
    algorithm("A33", "Multi-value map CRDT", "8.1", &["crdt/multi_value_map.rs"], "crdt/main.rs"),
    algorithm(
        "A34",
        "Operational transformation",
        "8.1",
        &["transform/server_order.rs"],
        "crdt/main.rs",
    ),
    algorithm(
        "A35",
        "Text CRDT by operations",
        "8.1",
        &["crdt/text.rs", "crdt/fugue.rs"],
        "crdt/main.rs",
    ),
    algorithm(
        "A36",
        "Snapshots of a multi-version store",
        "8.2",
        &["spanner/commit_wait.rs"],
        "transactions/main.rs",
    ),
    algorithm(
        "A37",
        "Commit wait with TrueTime",
        "8.2",
        &["spanner/true_time.rs", "spanner/commit_wait.rs"],
        "transactions/main.rs",
    ),
];
