//! `cargo book check` and `cargo book replay`: their output for files, and the checkers behind them.

#![allow(clippy::unwrap_used, reason = "a test may")]

mod cases;
mod collections;
mod command;
mod consistency;
mod files;
mod formats;
mod models;
mod objects;
mod refusals;
mod replay;
mod saved;
mod txn;

use support::{effort, golden};
