//! Worlds of shared data with the grader's guarantees.

use super::guarantees::{self, Written};
use super::indications::{at_once, listed_once, one_value};
use crate::trials::world::World;
use distsys::layer::{Service, Value};
use distsys::scenarios::{Guarantee, Judge, Property, Scenario};
use distsys::service::{SharedMap, SharedText};
use distsys::sim::erased::ServiceTerms;
use distsys::sim::trace::Trace;
use distsys::spec::{Kind, Verdict};

/// A service with guarantees that only the grader checks.
pub(super) trait Graded: Service + Sized {
    /// The guarantees of the scenario that assume more than the grader's runs keep to, such as values that all differ.
    const DOUBTFUL: &[&str];
    /// Returns the check that must fail as well for a violation of one of those to count.
    fn confirmation() -> Property<Self>;
    /// Returns the further guarantees.
    fn guarantees() -> Vec<Property<Self>>;
}

fn in_the_end<S: Service>(
    name: &'static str,
    says: &'static str,
    check: fn(&Trace<ServiceTerms<S>>) -> Verdict,
) -> Property<S> {
    Property { promise: Guarantee { name, says, kind: Kind::Liveness }, check }
}

impl<K: Value + Ord, V: Written> Graded for SharedMap<K, V> {
    const DOUBTFUL: &[&str] = &["shared_map::overwritten"];

    fn confirmation() -> Property<Self> {
        let says = "a write that was acknowledged is lost only to a later or concurrent one";
        in_the_end("map::latest", says, guarantees::latest)
    }

    fn guarantees() -> Vec<Property<Self>> {
        let reads = in_the_end("map::reads", "every read is answered", guarantees::reads);
        let says = "in the end, a node that has recovered has the same values as the others";
        let recovered = in_the_end("map::recovered", says, guarantees::recovered);
        // Only the store has removals, and only its nodes recover.
        if V::REMOVAL.is_some() {
            vec![reads, Self::confirmation(), one_value(), recovered]
        } else {
            vec![reads, Self::confirmation(), listed_once()]
        }
    }
}

impl Graded for SharedText {
    const DOUBTFUL: &[&str] = &[
        "shared_text::nothing_lost",
        "shared_text::nothing_lost_without_crash",
        "shared_text::one_order",
    ];

    fn confirmation() -> Property<Self> {
        in_the_end(
            "text::repeats",
            "a character is inserted twice",
            guarantees::repeats_a_character,
        )
    }

    fn guarantees() -> Vec<Property<Self>> {
        let says = "in the end, the text has no character more often than it was inserted";
        vec![in_the_end("text::only_inserted", says, guarantees::only_inserted), at_once()]
    }
}

/// Adds the guarantees of `S` to a scenario whose nodes implement it.
pub(super) fn with_guarantees<S: Graded>(scenario: Scenario) -> Scenario {
    let added: Vec<_> = S::guarantees().iter().map(|property| property.promise).collect();
    scenario.with_worlds(&added, |open| {
        Ok(Box::new(World {
            world: open()?,
            added: Judge::of(S::guarantees()),
            names: S::guarantees().iter().map(|it| it.promise.name).collect(),
            doubtful: Some((S::DOUBTFUL, Judge::of(vec![S::confirmation()]))),
        }))
    })
}
