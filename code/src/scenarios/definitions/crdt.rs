//! The shared maps and texts of chapter 8.

use crate::drawn::{self, adversarial};
use crate::shared_guarantees::{self, WordMap};
use crate::{Definition, Premise, Property, graded};
use contract::service::SharedText;
use properties::shared_outcomes::repeats_a_character;
use std::sync::Arc;

const FOLLOW_CHARACTERS: [&str; 3] = [
    "shared_text::nothing_lost",
    "shared_text::nothing_lost_without_crash",
    "shared_text::one_order",
];

pub(crate) fn of_map(
    name: &'static str,
    title: &'static str,
    guarantees: Vec<Property<WordMap>>,
) -> Definition<WordMap> {
    Definition::new(name, title)
        .owing(guarantees)
        .owing(graded::of_map())
        .drawing(drawn::map)
        .against(adversarial::map)
        .allowing(|it| it.clock_steps = true)
        .at_least(1)
}

pub(crate) fn of_text(
    name: &'static str,
    title: &'static str,
    guarantees: Vec<Property<SharedText>>,
) -> Definition<SharedText> {
    let mut definition = Definition::new(name, title).owing(guarantees);
    // These checks follow each character through the run, which is impossible if one is inserted twice.
    for it in &mut definition.obligations {
        if FOLLOW_CHARACTERS.contains(&it.guarantee.name) {
            let check = Arc::clone(&it.check);
            it.check = Arc::new(move |trace| {
                if repeats_a_character(trace).is_ok() {
                    crate::Outcome::Holds
                } else {
                    check(trace)
                }
            });
        }
    }
    definition
        .owing(graded::of_text())
        .drawing(drawn::edits)
        .allowing(|it| it.clock_steps = true)
        .at_least(1)
}

/// The map CRDT by operations.
pub fn operation_map() -> Definition<WordMap> {
    of_map("operation-map", "Map CRDT by operations", shared_guarantees::convergent())
}

/// The map CRDT by states.
pub fn state_map() -> Definition<WordMap> {
    of_map("state-map", "Map CRDT by states", shared_guarantees::exchanged())
        .given(Premise::NoCrash, &["shared_map::convergence_without_crash"])
}

/// The map CRDT that keeps concurrent values.
pub fn multi_value_map() -> Definition<WordMap> {
    of_map("multi-value-map", "Multi-value map CRDT", shared_guarantees::multi_value())
}

/// The text CRDT of the lecture.
pub fn text() -> Definition<SharedText> {
    of_text("text", "Text CRDT by operations", shared_guarantees::identified())
}

/// The sequence CRDT Fugue.
pub fn sequence() -> Definition<SharedText> {
    of_text("sequence", "Sequence CRDT (Fugue)", shared_guarantees::identified())
}

/// Operational transformation.
pub fn transformation() -> Definition<SharedText> {
    let progress =
        ["shared_text::convergence_without_crash", "shared_text::nothing_lost_without_crash"];
    of_text("transformation", "Operational transformation", shared_guarantees::ordered())
        .given(Premise::NoCrash, &progress)
}
