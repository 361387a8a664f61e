//! The boundary of each file in each of its scenarios.

use super::Boundary;

/// A row has the file, the scenario, the arguments of the constructor, the service that the layer implements, and the one
/// that it uses, with `_` for each type of the reader's. Further fields of [`Boundary`] may follow.
macro_rules! boundaries {
    ($($module:literal in $($scenario:literal)|+: $arguments:tt $implements:ty, over $uses:ty $(, $field:ident: $value:expr)*;)*) => {
        &[$(Boundary {
            module: $module,
            scenarios: &[$($scenario),+],
            arguments: stringify!($arguments),
            implements: stringify!($implements),
            uses: stringify!($uses),
            $($field: $value,)*
            ..Boundary::USUAL
        }),*]
    };
}

pub(super) const BOUNDARIES: &[Boundary] = boundaries! {
    "broadcast/causal.rs" in "causal-broadcast": (u32) CausalBroadcast<String>, over ReliableBroadcast<_>;
    "broadcast/direct.rs" in "direct-broadcast": (u32) BestEffortBroadcast<String>, over ReliableLink<String>;
    "broadcast/eager.rs" in "eager-reliable-broadcast": (u32) ReliableBroadcast<String>, over ReliableLink<_>;
    "broadcast/fifo.rs" in "fifo-broadcast": (u32) FifoBroadcast<String>, over ReliableBroadcast<_>;
    "broadcast/gossip.rs" in "gossip": (u32, u32) BestEffortBroadcast<String>, over FairLossLink<_>;
    "broadcast/lamport_order.rs" in "lamport-total-order": (u32) FifoTotalOrderBroadcast<String>, over FifoBroadcast<_>;
    "broadcast/leader.rs" in "leader-total-order": (u32) FifoTotalOrderBroadcast<String>, over Both<FifoLink<_>, FifoBroadcast<_>>;
    "clock/discipline.rs" in "ntp": () distsys::clock::sync::ClockSync, over distsys::clock::sync::TimeEstimates;
    "clock/durable_lamport.rs" in "lamport-clock-on-disk": (u32) distsys::clock::logical::Timestamps<u64, String>, over FairLossLink<_>;
    "clock/lamport.rs" in "lamport-clock": (u32) distsys::clock::logical::Timestamps<u64, String>, over FairLossLink<_>;
    "clock/ntp.rs" in "ntp": (Vec<NodeId>, u32, Time) distsys::clock::sync::TimeEstimates, over FairLossLink<_>;
    "clock/vector.rs" in "vector-clock": (u32) distsys::clock::logical::Timestamps<_, String>, over FairLossLink<_>,
        reads: "<Option<u32>>::put(value::<{mutant}::VectorTime>(a).clone().partial_cmp(value(b)).map(|it| (it as i32 + 1) as u32))";
    "commit/fault_tolerant.rs" in "fault-tolerant-commit":
        () AtomicCommit, over Both<ReliableLink<_>, Both<FifoTotalOrderBroadcast<_>, FailureDetector>>;
    "commit/two_phase.rs" in "two-phase-commit": (NodeId, Time) AtomicCommit, over FairLossLink<_>,
        reads: "<BTreeMap<char, u64>>::put(value::<{mutant}::TwoPhaseCommit>(a).data().clone())";
    "consensus/from_total_order.rs" in "consensus-from-total-order": () Consensus<String>, over TotalOrderBroadcast<(Instance, String)>;
    "consensus/to_total_order.rs" in "total-order-from-consensus": () FifoTotalOrderBroadcast<String>, over Consensus<_>;
    "crdt/fugue.rs" in "sequence": (u32) SharedText, over CausalBroadcast<_>;
    "crdt/multi_value_map.rs" in "multi-value-map": () SharedMap<String, String>, over CausalBroadcast<_>;
    "crdt/operation_map.rs" in "operation-map": () SharedMap<String, String>, over ReliableBroadcast<_>;
    "crdt/state_map.rs" in "state-map": () SharedMap<String, String>, over BestEffortBroadcast<_>;
    "crdt/text.rs" in "text": (u32) SharedText, over CausalBroadcast<_>;
    "detector/heartbeat.rs" in "failure-detector" | "failure-detector-perfect": (u32, Time, Time) FailureDetector, over ReliableLink<_>;
    "generals/oral.rs" in "oral-messages": (u32, u32, Time) distsys::generals::Command, over ReliableLink<distsys::generals::Report>;
    "generals/sale.rs" in "sale": () distsys::generals::Sale, over FairLossLink<_>, makes_all_nodes: true;
    "link/durable.rs" in "fifo-link-at-least-once" | "fifo-link-at-most-once": (u32) FifoLink<String>, over ReliableLink<_>;
    "link/fifo.rs" in "fifo-link": (u32) FifoLink<String>, over ReliableLink<_>;
    "link/retransmit.rs" in "reliable-link": (u32, u64) ReliableLink<String>, over FairLossLink<_>;
    "quorum/abd.rs" in "abd": (Vec<NodeId>, Time) Registers<u64>, over FairLossLink<_>;
    "quorum/abd_multi_writer.rs" in "abd-multi-writer": (Vec<NodeId>, Time) Registers<u64>, over FairLossLink<_>;
    "quorum/read_write.rs" in "quorum" | "read-repair": (Vec<NodeId>, Time) Registers<u64>, over FairLossLink<_>;
    "raft/beyond/mod.rs" in "raft-practical" | "raft-check-quorum": (u32, Vec<NodeId>) ReplicatedLog<String, u64>, over FairLossLink<_>;
    "raft/course/mod.rs" in "raft": (u32) FifoTotalOrderBroadcast<String>, over FairLossLink<_>;
    "replication/anti_entropy.rs" in "anti-entropy": (Vec<NodeId>, Time) SharedMap<char, Option<u64>>, over FairLossLink<_>;
    "replication/compare_and_swap.rs" in "compare-and-swap": () SwapRegisters<u64>, over TotalOrderBroadcast<_>;
    "replication/key_value.rs" in "key-value": (u64) Registers<u64>, over ReplicatedLog<_, _>;
    "replication/local_copy.rs" in "local-copy": (u32) Registers<u64>, over ReliableLink<_>;
    "replication/primary_backup.rs" in "primary-backup": (NodeId, Vec<NodeId>) ReplicatedDatabase, over FifoLink<_>;
    "replication/retry.rs" in "retry": ([NodeId; 1], Time) distsys::service::likes::Likes, over FairLossLink<_>;
    "replication/state_machine.rs" in "state-machine":
        (distsys::replication::machines::Account) ReplicatedState<distsys::replication::machines::Account>, over TotalOrderBroadcast<distsys::replication::updates::Banking>;
    "replication/timestamped.rs" in "anti-entropy" | "anti-entropy-multi-value":
        (Vec<NodeId>, Time) SharedMap<char, Option<u64>>, over FairLossLink<_>;
    "rpc/call.rs" in "remote-call" | "remote-call-once": (Option<u32>, Time) RequestResponse<String, u64>, over FairLossLink<_>;
    "rpc/dedup.rs" in "remote-call-once" | "remote-call-once-little-room": (u32) AtMostOnce<String, u64>, over RequestResponse<String, u64>;
    "rpc/framing.rs" in "framed-link": (u32) FifoLink<String>, over FifoLink<Vec<u8>>;
    "spanner/commit_wait.rs" in "commit-wait": (u32) Transactions, over ReliableLink<_>;
    "spanner/small.rs" in "small-spanner": () Transactions, over Shards<distsys::spanner::commands::Command>;
    "spanner/true_time.rs" in "true-time": (Option<NodeId>) distsys::spanner::true_time::Intervals, over FairLossLink<_>;
    "transform/server_order.rs" in "transformation": (u32) SharedText, over FifoTotalOrderBroadcast<_>;
};
