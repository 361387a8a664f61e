//! Atomic commitment of chapter 7.

use crate::commit::{data_guarantees, fault_tolerant_guarantees, strict_guarantees};
use crate::{Definition, Premise, drawn};
use contract::service::AtomicCommit;

const OF_CALM_RUNS: [&str; 2] =
    ["atomic_commit::commits_when_calm", "atomic_commit::commits_when_free"];

fn of_transactions(name: &'static str, title: &'static str) -> Definition<AtomicCommit> {
    Definition::new(name, title)
        .drawing(drawn::transactions)
        .allowing(|it| it.widens_gaps_from = Some(drawn::BETWEEN_TRANSACTIONS))
}

/// Two-phase commit. Its nodes must be [`Readable`](crate::commit::Readable).
pub fn two_phase_commit() -> Definition<AtomicCommit> {
    of_transactions("two-phase-commit", "Two-phase commit")
        .owing(data_guarantees())
        .of_the_course(strict_guarantees())
        .given(Premise::UsualTiming, &OF_CALM_RUNS)
        .given(Premise::NoFaults, &["atomic_commit::ends_when_calm"])
        .named(&["client", "coordinator"])
        .at_least(3)
}

/// Fault-tolerant two-phase commit.
pub fn fault_tolerant_commit() -> Definition<AtomicCommit> {
    of_transactions("fault-tolerant-commit", "Fault-tolerant two-phase commit")
        .owing(fault_tolerant_guarantees())
        .given(Premise::UsualTiming, &OF_CALM_RUNS)
        .named(&["client"])
        .at_least(1)
}
