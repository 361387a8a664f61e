//! Transactions of section 8.2: the runs of the lecture, random runs with faults and wrong clocks,
//! clock errors on a grid, and mutants.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod anomalies;
mod checks;
mod clocks;
mod places;
mod runs;
mod snapshots;
mod waiting;
