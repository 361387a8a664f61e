//! Plays a state, turns an action into the next state, and searches for runs that go wrong.

pub(crate) mod action;
pub(crate) mod challenge;
mod hunt;
pub(crate) mod look;
mod pin;
mod play;
mod player;
