//! Consensus: its equivalence with total order broadcast, random runs with faults, small systems
//! explored exhaustively, and mutants.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod checks;
mod flp;
mod logs;
mod properties;
mod reductions;
