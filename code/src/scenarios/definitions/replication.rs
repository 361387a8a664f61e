//! The stores and state machines of chapter 5.

use crate::drawn::{self, adversarial};
use crate::{Definition, Premise, graded, replicated, stores};
use algorithms::replication::updates::{Banking, Pinning};
use contract::service::likes::Likes;
use contract::service::{Machine, ReplicatedDatabase, ReplicatedState, SharedMap};

/// Retries with deduplication. A is the server.
pub fn retry() -> Definition<Likes> {
    Definition::new("retry", "Retries with deduplication")
        .owing(stores::retry_guarantees())
        .drawing(drawn::likes)
}

fn of_store(name: &'static str, title: &'static str) -> Definition<SharedMap<char, Option<u64>>> {
    Definition::new(name, title)
        .drawing(drawn::store)
        .against(adversarial::store)
        .allowing(|it| it.clock_steps = true)
}

/// Replicas that keep the last write.
pub fn anti_entropy() -> Definition<SharedMap<char, Option<u64>>> {
    of_store("anti-entropy", "Anti-entropy, last writer wins")
        .owing(stores::guarantees())
        .owing(graded::of_store())
}

/// Replicas that keep all concurrent values.
pub fn anti_entropy_multi_value() -> Definition<SharedMap<char, Option<u64>>> {
    of_store("anti-entropy-multi-value", "Anti-entropy, all concurrent values")
        .owing(stores::multi_guarantees())
}

/// A bank account over total order broadcast.
pub fn state_machine<S: Machine<Update = Banking>>() -> Definition<ReplicatedState<S>> {
    Definition::new("state-machine", "State machine replication")
        .owing(replicated::ordered_guarantees())
        .given(Premise::NoCrash, &["replicated_state::all_without_crash"])
        .drawing(drawn::banking)
        .at_least(1)
}

/// A state machine whose concurrent updates commute, over causal broadcast.
pub(crate) fn state_machine_causal<S: Machine<Update = Pinning>>() -> Definition<ReplicatedState<S>>
{
    Definition::new("state-machine-causal", "State machine replication over causal broadcast")
        .owing(replicated::seen_guarantees())
        .at_least(1)
}

/// A state machine whose updates all commute, over reliable broadcast.
pub fn state_machine_reliable<S: Machine<Update = u64>>() -> Definition<ReplicatedState<S>> {
    Definition::new("state-machine-reliable", "State machine replication over reliable broadcast")
        .owing(replicated::guarantees())
        .drawing(drawn::numbers)
        .at_least(1)
}

/// A state machine that tolerates lost and repeated updates, over best-effort broadcast.
pub(crate) fn state_machine_best_effort<S: Machine<Update = u64>>() -> Definition<ReplicatedState<S>>
{
    let title = "State machine replication over best-effort broadcast";
    Definition::new("state-machine-best-effort", title)
        .owing(replicated::weakest_guarantees())
        .drawing(drawn::numbers)
        .at_least(1)
}

/// Primary-backup replication. A leads, the next nodes follow, and the others are clients.
pub fn primary_backup() -> Definition<ReplicatedDatabase> {
    Definition::new("primary-backup", "Primary-backup replication")
        .owing(replicated::database_guarantees())
        .drawing(drawn::work)
        .at_least(3)
}
