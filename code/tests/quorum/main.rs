//! Quorums: the runs of the lecture, random runs with faults, small systems explored exhaustively,
//! mutants, and the probability that a quorum is up.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod availability;
mod checks;
mod claims;
mod conditions;
mod majorities;
mod registers;
mod runs;
mod seeds;
