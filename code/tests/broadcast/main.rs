//! Broadcasts: the runs of the lectures, random runs with faults, small systems explored
//! exhaustively, mutants, the cost of each broadcast, and the implications between services.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod arrivals;
mod chains;
mod checks;
mod costs;
mod executions;
mod exercises;
mod gossip;
mod hierarchy;
mod properties;
mod runs;
