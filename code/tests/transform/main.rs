//! Operational transformation. The tests of `crdt` compare its run from the lecture with that of the text CRDT.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod checks;
mod false_tie;
mod fifo;
mod pairs;
mod three_edits;
