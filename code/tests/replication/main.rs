//! Replication: the runs of the lecture, random runs with faults, small systems explored
//! exhaustively, and mutants.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod checks;
mod cost;
mod divergence;
mod exercise;
mod holding;
mod orders;
mod retries;
mod roles;
mod runs;
mod small;
mod stores;
