//! Atomic commitment: the run of the lecture, random runs with faults, a coordinator that crashes
//! at every possible point, small systems explored exhaustively, and mutants.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod checks;
mod conditions;
mod crashes;
mod doubts;
mod leases;
mod numbers;
mod orphans;
mod runs;
