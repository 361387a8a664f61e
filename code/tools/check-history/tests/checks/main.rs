//! `cargo book check`: its output for files, and the checkers behind it.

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
mod saved;
mod txn;

use support::{effort, golden};
