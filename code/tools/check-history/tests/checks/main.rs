//! `cargo book check` and `cargo book replay`: their output for files, and the checkers behind them.
//!
//! A history passes only with a proof: code that shares nothing with the search replays the order that was found. For a set
//! with equal times, the replay checks real time only. Every model is also compared with brute force.

#![allow(clippy::unwrap_used, reason = "a test may")]

mod blame;
mod cases;
mod coarse;
mod collections;
mod command;
mod consistency;
mod explanations;
mod files;
mod formats;
mod fuzz;
mod models;
mod objects;
mod readings;
mod refusals;
mod replay;
mod results;
mod saved;
mod txn;
mod untested;

use support::{effort, golden};
