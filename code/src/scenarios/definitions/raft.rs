//! Raft, and the layers around it.

use crate::drawn::{self, adversarial};
use crate::{Definition, Premise, graded};
#[cfg(feature = "raft")]
use contract::layer::Value;
use contract::service::FifoTotalOrderBroadcast;
#[cfg(feature = "raft")]
use contract::service::{Registers, ReplicatedLog};
#[cfg(feature = "raft")]
use properties::raft_resignation;

/// Raft as a total order broadcast.
pub fn raft() -> Definition<FifoTotalOrderBroadcast<String>> {
    Definition::new("raft", "Raft")
        .owing(crate::raft::guarantees())
        .owing(graded::of_raft())
        .of_the_course(graded::of_elections())
        .given(Premise::FairTimers, &["raft::progress"])
        .given(Premise::UsualTiming, &["raft::no_needless_election"])
        .drawing(drawn::distinct_broadcasts)
        .against(adversarial::distinct_broadcasts)
        .at_least(1)
}

/// A key-value store over Raft.
#[cfg(feature = "raft")]
pub fn key_value() -> Definition<Registers<u64>> {
    super::quorum::of_gets_and_sets("key-value", "Key-value store over Raft")
        .owing(crate::raft::store_guarantees())
}

/// A log whose members change, and whose application has a state of the type `S`.
#[cfg(feature = "raft")]
pub(crate) fn raft_members<S: Value>() -> Definition<ReplicatedLog<String, S>> {
    Definition::new("raft-members", "Raft with members that change")
        .owing(crate::raft::log_guarantees())
        .at_least(4)
}

/// Raft with options, reads, snapshots and changes of the members.
#[cfg(feature = "raft")]
pub fn raft_practical() -> Definition<ReplicatedLog<String, u64>> {
    Definition::new("raft-practical", "Raft in practice")
        .owing(crate::raft::practical_guarantees())
        .drawing(crate::raft::log_calls)
        .at_least(1)
}

/// Raft with pre-vote and CheckQuorum.
#[cfg(feature = "raft")]
#[doc(hidden)]
pub fn raft_check_quorum() -> Definition<ReplicatedLog<String, u64>> {
    let resigns = property!(
        Safety,
        raft_resignation::deaf_leader_resigns,
        "a leader steps down if it has not heard from a quorum for five seconds"
    );
    Definition::new("raft-check-quorum", "Raft with a leader that checks its quorum")
        .owing(crate::raft::log_guarantees())
        .owing(vec![resigns])
        .at_least(5)
}
