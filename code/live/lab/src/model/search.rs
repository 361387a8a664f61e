//! The broken variants of a chapter, and the questions with which a page searches for runs that go wrong.

use super::chapter::Chapter;
use super::state::State;
use distsys::search::Tried;
use serde::{Deserialize, Serialize};

/// A search: whether an algorithm, or a mutant, breaks a guarantee within these seeds.
#[derive(Deserialize)]
pub(crate) struct Hunt {
    pub(crate) lab: String,
    #[serde(rename = "subject")]
    pub(crate) scenario: String,
    pub(crate) from: u64,
    pub(crate) seeds: u64,
}

/// One round of the guided search.
#[derive(Deserialize)]
pub(crate) struct Aim {
    pub(crate) lab: String,
    #[serde(rename = "subject")]
    pub(crate) scenario: String,
    pub(crate) seed: u64,
    pub(crate) events: u64,
    /// What the earlier rounds have tried.
    pub(crate) tried: Option<Tried>,
}

/// The result of a round.
#[derive(Serialize)]
pub(crate) struct Aimed {
    pub(crate) found: Option<State>,
    pub(crate) tried: Tried,
    /// The same in words.
    pub(crate) says: String,
}

/// The broken variants of a chapter, and the search.
#[derive(Clone, Copy)]
pub struct Zoo {
    /// The topics of the broken variants, each with the function that makes them.
    pub topics: &'static [(zoo::Topic, zoo::Maker)],
    /// As `Chapter::first_broken`. By its address, so that a module without a zoo does not have it.
    pub(crate) hunt: fn(&Chapter, &Hunt) -> Result<Option<State>, String>,
    /// As `Chapter::aim`.
    pub(crate) aim: fn(&Chapter, &Aim) -> Result<Aimed, String>,
    /// As `Chapter::smallest`.
    pub(crate) shrink: fn(&Chapter, &State) -> Result<State, String>,
}
