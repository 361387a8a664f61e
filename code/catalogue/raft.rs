//! Raft.

use crate::{Algorithm, Lesson, Look, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[
    Algorithm {
        title: "Leader election by terms and quorums",
        lesson: Some(Lesson::first_of("6.1")),
        files: &["raft/course/election.rs"],
        places: &[],
    },
    Algorithm {
        title: "Raft",
        lesson: Some(Lesson::second_of("6.2")),
        files: &["raft/course/mod.rs"],
        places: &[Place {
            module: "raft/course/mod.rs",
            scenario: "raft",
            made_by: "raft::replicated({name}, {mutant}::Raft::new)",
            boundary: boundary!((u32) FifoTotalOrderBroadcast<String>, over FairLossLink<_>),
            look: Look::Raft,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Raft in practice",
        lesson: None,
        files: &["raft/beyond/mod.rs"],
        places: &[
            Place {
                module: "raft/beyond/mod.rs",
                scenario: "raft-options",
                made_by: "raft::replicated({name}, |n| {mutant}::Raft::new(n).with({mutant}::Options { window: 2, batch: 3, ..{mutant}::Options::all() }))",
                look: Look::Raft,
                ..Place::USUAL
            },
            Place {
                module: "raft/beyond/mod.rs",
                scenario: "raft-members",
                made_by: "raft::members({name}, |n, members| {mutant}::Extended::new(n).with_members(members))",
                for_project: Some(
                    "raft::snapshots({name}, |n, members| {mutant}::Extended::new(n).with_members(members))",
                ),
                look: Look::Raft,
                ..Place::USUAL
            },
            Place {
                module: "raft/beyond/mod.rs",
                scenario: "key-value",
                made_by: "raft::key_value({name}, {mutant}::Extended::new)",
                look: Look::Raft,
                ..Place::USUAL
            },
            Place {
                module: "raft/beyond/mod.rs",
                scenario: "raft-practical",
                made_by: "raft::practical_as_built({name}, |n, members| {mutant}::Extended::new(n).with_members(members).with({mutant}::Options { window: 2, batch: 3, ..{mutant}::Options::all() }))",
                boundary: boundary!(
                    (u32, Vec<NodeId>) ReplicatedLog<String, u64>,
                    over FairLossLink<_>
                ),
                look: Look::Raft,
                ..Place::USUAL
            },
            Place {
                module: "raft/beyond/mod.rs",
                scenario: "raft-check-quorum",
                made_by: "raft::with_check_quorum({name}, |n, members| {mutant}::Extended::new(n).with_members(members).with({mutant}::Options { window: 2, batch: 3, ..{mutant}::Options::all() }).with_check_quorum())",
                boundary: boundary!(
                    (u32, Vec<NodeId>) ReplicatedLog<String, u64>,
                    over FairLossLink<_>
                ),
                look: Look::Raft,
                ..Place::USUAL
            },
        ],
    },
];
