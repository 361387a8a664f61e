//! Raft: random runs with faults, scripts, small systems explored exhaustively, mutants, and the
//! same runs with the Raft that has options.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod checks;
mod claims;
mod conditions;
mod mutants;
mod requests;
mod runs;
mod same_effects;
mod scripts;
mod searches;
