//! Registers: the runs of the lecture, random runs with faults, small systems explored
//! exhaustively, and mutants; and which of them are linearizable.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod checks;
mod exercises;
mod runs;
mod scripts;
