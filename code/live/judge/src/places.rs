//! The course's scenarios, each with the reader's layer in the place of one file.

use crate::described::{self, OWN};
use crate::handle::Handle;
use crate::remote::Remote;
use distsys::scenarios::Scenario;
use grader::page::of_the_course;
use std::cell::OnceCell;

thread_local! {
    /// The file and the scenario of each placement in the reader's module.
    static PLACEMENTS: OnceCell<Vec<(String, String)>> = const { OnceCell::new() };
}

/// Says what the reader's module contains.
pub(crate) fn declare(placements: Vec<(String, String)>) {
    PLACEMENTS.with(|it| _ = it.set(placements));
}

/// Returns the scenario of the placement with this index.
pub(crate) fn scenario(index: usize) -> Result<Scenario, String> {
    let placement = PLACEMENTS.with(|all| all.get()?.get(index).cloned());
    let make = match placement {
        Some((_, scenario)) if scenario == OWN => return described::scenario(index),
        placement => placement.and_then(|(module, scenario)| maker(&module, &scenario)),
    };
    Ok(make.ok_or("the judge of this site does not know this algorithm")?())
}

/// Returns the unedited counterpart of a scenario. The course has none for an `Algorithm`, so the reader's module has it.
pub(crate) fn original(edited: &Scenario) -> Option<Scenario> {
    if edited.name == OWN {
        described::scenario(index_of(("unedited", OWN))).ok()
    } else {
        of_the_course(edited)
    }
}

/// Returns the index of the placement with this file and this scenario.
pub(crate) fn index_of((module, scenario): (&str, &str)) -> usize {
    let is_it = |it: &(String, String)| it.0 == module && it.1 == scenario;
    PLACEMENTS.with(|all| all.get()?.iter().position(is_it)).unwrap_or(0)
}

#[allow(clippy::too_many_lines, clippy::match_same_arms, unused_imports, reason = "generated")]
fn maker(module: &str, scenario: &str) -> Option<fn() -> Scenario> {
    let make: fn() -> Scenario = include!(concat!(env!("OUT_DIR"), "/places.rs"));
    Some(make)
}
