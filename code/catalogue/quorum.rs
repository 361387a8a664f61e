//! Quorums and registers.

use crate::{Algorithm, Lesson, Look, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[
    Algorithm {
        title: "Quorum reads and writes",
        lesson: Some(Lesson::first_of("5.2")),
        files: &["quorum/read_write.rs", "quorum/replica.rs"],
        places: &[Place {
            module: "quorum/read_write.rs",
            scenario: "quorum",
            made_by: "quorums::overlapping({name}, {mutant}::Quorum::new).for_the_course()",
            for_project: Some("quorums::overlapping({name}, {mutant}::Quorum::new)"),
            boundary: boundary!((Vec<NodeId>, Time) Registers<u64>, over FairLossLink<_>),
            look: Look::Register,
        }],
    },
    Algorithm {
        title: "Read repair",
        lesson: Some(Lesson::first_of("5.2")),
        files: &["quorum/read_write.rs"],
        places: &[Place {
            module: "quorum/read_write.rs",
            scenario: "read-repair",
            made_by: "quorums::repairing({name}, |all, patience| {mutant}::Quorum::new(all, patience).with_read_repair()).for_the_course()",
            boundary: boundary!((Vec<NodeId>, Time) Registers<u64>, over FairLossLink<_>),
            look: Look::Register,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "ABD register, one writer",
        lesson: Some(Lesson::first_of("7.2")),
        files: &["quorum/abd.rs"],
        places: &[Place {
            module: "quorum/abd.rs",
            scenario: "abd",
            made_by: "registers::abd({name}, {mutant}::Abd::new)",
            boundary: boundary!((Vec<NodeId>, Time) Registers<u64>, over FairLossLink<_>),
            look: Look::Register,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "ABD register, many writers",
        lesson: Some(Lesson::first_of("7.2")),
        files: &["quorum/abd_multi_writer.rs"],
        places: &[Place {
            module: "quorum/abd_multi_writer.rs",
            scenario: "abd-multi-writer",
            made_by: "registers::abd_multi_writer({name}, |replicas, patience| {mutant}::AbdMultiWriter::new(replicas, patience))",
            boundary: boundary!((Vec<NodeId>, Time) Registers<u64>, over FairLossLink<_>),
            look: Look::Register,
            ..Place::USUAL
        }],
    },
];
