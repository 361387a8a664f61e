//! Replaces `broken.rs` if no broken variant was compiled. A request for one ends the program with a status at which
//! `cargo book exercise` compiles the variants and asks again.

use super::Scene;
use distsys::scenarios::Scenario;

/// A broken variant, of which there is none.
#[derive(Clone, Copy)]
pub enum Mutant {}

impl Mutant {
    pub(crate) fn named(_: &str) -> Result<&'static Mutant, String> {
        std::process::exit(crate::NEEDS_MORE.into())
    }
}

pub(crate) fn list() {
    std::process::exit(crate::NEEDS_MORE.into())
}

pub(crate) fn scenario(mutant: &Mutant) -> Result<Scenario, String> {
    match *mutant {}
}

pub(crate) fn caught(mutant: &'static Mutant) -> Result<Scene, String> {
    match *mutant {}
}
