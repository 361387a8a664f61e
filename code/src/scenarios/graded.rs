//! Guarantees about what a node recovers and shows, which the [`definitions`](crate::definitions) add to the others.

use crate::{Guarantee, Outcome, Property};
use contract::layer::{Service, Value};
use contract::service::{SharedMap, SharedText};
use properties::shared_outcomes::{self, Written};
use properties::{Kind, raft_elections, raft_recovery, shared_indications};
use simulator::TraceOf;

/// The guarantee that [`raft_recovery::term_is_kept`] checks.
pub(crate) const TERM_IS_KEPT: Guarantee = Guarantee {
    name: "raft::term_is_kept",
    says: "a node that has stored entries in a term, and has sent a packet since, never recovers with a lower term",
    kind: Kind::Safety,
};

/// The guarantee that [`raft_recovery::log_is_kept`] checks.
pub(crate) const LOG_IS_KEPT: Guarantee = Guarantee {
    name: "raft::log_is_kept",
    says: "if a node recovers an entry, the entries before it are those that were before it when the node held it",
    kind: Kind::Safety,
};

/// Returns those of Raft.
pub fn of_raft<S: Service>() -> Vec<Property<S>> {
    vec![
        Property {
            promise: TERM_IS_KEPT,
            check: |trace| raft_recovery::term_is_kept(trace).into(),
        },
        Property { promise: LOG_IS_KEPT, check: |trace| raft_recovery::log_is_kept(trace).into() },
    ]
}

/// Returns the one that only the course's Raft owes, because another design may ignore candidates for longer.
#[doc(hidden)]
pub fn of_elections<S: Service>() -> Vec<Property<S>> {
    let says = "a node does not keep standing for election in terms that it has already heard of";
    vec![named(Kind::Safety, "raft::no_outdated_elections", says, |trace| {
        raft_elections::no_outdated_elections(trace).into()
    })]
}

/// Returns those of the store, whose nodes recover, and in which one of several concurrent values wins.
pub fn of_store<K: Value + Ord, V: Written>() -> Vec<Property<SharedMap<K, V>>> {
    let says = "a key has at most one value";
    let one_value = named(Kind::Safety, "map::one_value", says, |trace| {
        shared_indications::has_one_value(trace).into()
    });
    let says = "in the end, a node that has recovered has the same values as the others";
    let recovered = named(Kind::Liveness, "map::recovered", says, |trace| {
        shared_outcomes::recovered(trace).into()
    });
    vec![reads(), no_lost_write(), one_value, recovered]
}

/// Returns those of maps that may keep all concurrent values.
pub fn of_map<K: Value + Ord, V: Written>() -> Vec<Property<SharedMap<K, V>>> {
    let says = "no value is listed more often than it was set";
    let once = named(Kind::Safety, "map::listed_once", says, |trace| {
        shared_indications::is_listed_once(trace).into()
    });
    vec![reads(), no_lost_write(), once]
}

/// Returns those of texts.
pub fn of_text() -> Vec<Property<SharedText>> {
    let inserted = "in the end, the text has no character more often than it was inserted";
    let at_once = "a node shows its own edit without delay";
    vec![
        // An upper bound obliges no node to act, so it is no liveness property.
        named(Kind::Safety, "text::only_inserted", inserted, |trace| {
            shared_outcomes::only_inserted(trace).into()
        }),
        named(Kind::Liveness, "text::at_once", at_once, |trace| {
            shared_indications::shows_at_once(trace).into()
        }),
    ]
}

/// Returns the guarantee of maps and of the store that no write is lost.
pub(crate) fn no_lost_write<K: Value + Ord, V: Written>() -> Property<SharedMap<K, V>> {
    let says = "a write that was acknowledged is lost only to a later or concurrent one";
    named(Kind::Liveness, "map::latest", says, |trace| shared_outcomes::latest(trace).into())
}

fn reads<K: Value + Ord, V: Value>() -> Property<SharedMap<K, V>> {
    named(Kind::Liveness, "map::reads", "every read is answered", |trace| {
        shared_outcomes::reads(trace).into()
    })
}

fn named<S: Service>(
    kind: Kind,
    name: &'static str,
    says: &'static str,
    check: fn(&TraceOf<S>) -> Outcome,
) -> Property<S> {
    Property { promise: Guarantee { name, says, kind }, check }
}
