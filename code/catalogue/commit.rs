//! Atomic commitment.

use crate::{Algorithm, Lesson, Look, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[
    Algorithm {
        title: "Two-phase commit",
        lesson: Some(Lesson::first_of("7.1")),
        files: &["commit/two_phase.rs"],
        places: &[Place {
            module: "commit/two_phase.rs",
            scenario: "two-phase-commit",
            made_by: "commit::of_the_course({name}, {mutant}::TwoPhaseCommit::new, |node| node.data().clone())",
            for_project: Some(
                "commit::two_phase_with_data({name}, {mutant}::TwoPhaseCommit::new, |node| node.data().clone())",
            ),
            boundary: boundary!(
                (NodeId, Time) AtomicCommit,
                over FairLossLink<_>,
                reads: "<BTreeMap<char, u64>>::put(value::<{mutant}::TwoPhaseCommit>(a).data().clone())"
            ),
            look: Look::Commit,
        }],
    },
    Algorithm {
        title: "Fault-tolerant two-phase commit",
        lesson: Some(Lesson::first_of("7.1")),
        files: &["commit/fault_tolerant.rs"],
        places: &[Place {
            module: "commit/fault_tolerant.rs",
            scenario: "fault-tolerant-commit",
            made_by: "commit::fault_tolerant::<_, {mutant}::Packet, {mutant}::Vote, _>({name}, {mutant}::FaultTolerantCommit::new)",
            boundary: boundary!(
                () AtomicCommit,
                over Both<ReliableLink<_>, Both<FifoTotalOrderBroadcast<_>, FailureDetector>>
            ),
            look: Look::Commit,
            ..Place::USUAL
        }],
    },
];
