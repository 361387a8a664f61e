//! Replication.

use crate::{Algorithm, Lesson, Look, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[
    Algorithm {
        title: "Retries, idempotence and deduplication",
        lesson: Some(Lesson::first_of("5.1")),
        files: &["replication/retry.rs"],
        places: &[Place {
            module: "replication/retry.rs",
            scenario: "retry",
            made_by: "stores::retry({name}, |servers, patience| {mutant}::Retry::new(servers, {mutant}::Semantics::ExactlyOnce, patience))",
            boundary: boundary!(
                ([NodeId; 1], Time) distsys::service::likes::Likes,
                over FairLossLink<_>
            ),
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Tombstones and anti-entropy",
        lesson: Some(Lesson::first_of("5.1")),
        files: &["replication/anti_entropy.rs"],
        places: &[Place {
            module: "replication/anti_entropy.rs",
            scenario: "anti-entropy",
            made_by: "stores::last_writer({name}, {mutant}::AntiEntropy::<char, distsys::replication::LastWriterWins<u64>>::new)",
            boundary: boundary!(
                (Vec<NodeId>, Time) SharedMap<char, Option<u64>>,
                over FairLossLink<_>
            ),
            look: Look::Store,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Last-writer-wins and multi-value registers",
        lesson: Some(Lesson::first_of("5.1")),
        files: &["replication/timestamped.rs"],
        places: &[
            Place {
                module: "replication/timestamped.rs",
                scenario: "anti-entropy",
                made_by: "stores::last_writer({name}, distsys::replication::AntiEntropy::<char, {mutant}::LastWriterWins<u64>>::new)",
                boundary: boundary!(
                    (Vec<NodeId>, Time) SharedMap<char, Option<u64>>,
                    over FairLossLink<_>
                ),
                look: Look::Store,
                ..Place::USUAL
            },
            Place {
                module: "replication/timestamped.rs",
                scenario: "anti-entropy-multi-value",
                made_by: "stores::multi_value({name}, distsys::replication::AntiEntropy::<char, {mutant}::MultiValue<u64>>::new)",
                boundary: boundary!(
                    (Vec<NodeId>, Time) SharedMap<char, Option<u64>>,
                    over FairLossLink<_>
                ),
                look: Look::Store,
                ..Place::USUAL
            },
        ],
    },
    Algorithm {
        title: "State machine replication",
        lesson: Some(Lesson::first_of("5.3")),
        files: &["replication/state_machine.rs"],
        places: &[
            Place {
                module: "replication/state_machine.rs",
                scenario: "state-machine",
                made_by: "replicated::account({name}, {mutant}::StateMachine::new)",
                boundary: boundary!(
                    (distsys::replication::machines::Account) ReplicatedState<distsys::replication::machines::Account>,
                    over TotalOrderBroadcast<distsys::replication::updates::Banking>
                ),
                ..Place::USUAL
            },
            Place {
                module: "replication/state_machine.rs",
                scenario: "state-machine-reliable",
                made_by: "replicated::sum({name}, distsys::replication::machines::Sum(0), {mutant}::StateMachine::new)",
                ..Place::USUAL
            },
        ],
    },
    Algorithm {
        title: "Primary and backup",
        lesson: Some(Lesson::first_of("5.3")),
        files: &["replication/primary_backup.rs"],
        places: &[Place {
            module: "replication/primary_backup.rs",
            scenario: "primary-backup",
            made_by: "replicated::database({name}, {mutant}::PrimaryBackup::new)",
            boundary: boundary!((NodeId, Vec<NodeId>) ReplicatedDatabase, over FifoLink<_>),
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Compare-and-swap over total order broadcast",
        lesson: Some(Lesson::first_of("7.2")),
        files: &["replication/compare_and_swap.rs"],
        places: &[Place {
            module: "replication/compare_and_swap.rs",
            scenario: "compare-and-swap",
            made_by: "registers::compare_and_swap({name}, {mutant}::CompareAndSwap::new)",
            boundary: boundary!(() SwapRegisters<u64>, over TotalOrderBroadcast<_>),
            look: Look::Register,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Local copies",
        lesson: None,
        files: &["replication/local_copy.rs"],
        places: &[Place {
            module: "replication/local_copy.rs",
            scenario: "local-copy",
            made_by: "registers::copies({name}, {mutant}::LocalCopy::new)",
            boundary: boundary!((u32) Registers<u64>, over ReliableLink<_>),
            look: Look::Register,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Machines whose updates commute",
        lesson: None,
        files: &["replication/machines.rs"],
        places: &[
            Place {
                module: "replication/machines.rs",
                scenario: "state-machine-causal",
                made_by: "replicated::board({name}, {mutant}::Board::default())",
                ..Place::USUAL
            },
            Place {
                module: "replication/machines.rs",
                scenario: "state-machine-reliable",
                made_by: "replicated::sum({name}, {mutant}::Sum::default(), distsys::replication::StateMachine::new)",
                ..Place::USUAL
            },
            Place {
                module: "replication/machines.rs",
                scenario: "state-machine-best-effort",
                made_by: "replicated::highest({name}, {mutant}::Highest::default())",
                ..Place::USUAL
            },
        ],
    },
    Algorithm {
        title: "Key-value store on Raft",
        lesson: None,
        files: &["replication/key_value.rs"],
        places: &[Place {
            module: "replication/key_value.rs",
            scenario: "key-value",
            made_by: "raft::store({name}, {mutant}::KeyValue::<u64>::new)",
            boundary: boundary!((u64) Registers<u64>, over ReplicatedLog<_, _>),
            look: Look::Raft,
            ..Place::USUAL
        }],
    },
];
