//! The tests of the library's crates, a module for each. They are not in the crates' own packages, because Cargo would
//! optimise them as it does those packages, which takes far longer than they run.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod algorithms;
mod contract;
mod figures;
mod harness;
mod histories;
mod interface;
mod lectures;
mod model_checker;
mod properties;
mod scenarios;
mod search;
mod simulator;
