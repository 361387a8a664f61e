//! Takes the place of the contract's `lines`, and passes its notes to the judge.

use crate::layer::{Effect, Layer};

/// Notes the line that asks for an effect.
#[track_caller]
pub fn note<L: Layer>(effect: &Effect<L>) {
    program::guest::host::note(std::any::type_name::<L>(), effect);
}

/// Does nothing: only the judge's own stacks say which handler they call.
pub fn enter(_: &'static str) {}
