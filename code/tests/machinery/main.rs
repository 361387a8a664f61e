//! Tests of the machinery that runs, checks and shows algorithms, where they need the zoo, the grader, the labs or the
//! exercises.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod arrows;
mod determinism;
mod errata;
mod faults;
mod fuzz;
mod generator;
mod grading;
mod lab;
mod one_search;
mod one_verdict;
mod sizes;
mod starters;
mod swarm;
mod sweep;
mod systematic;
mod wording;
mod zoo;
