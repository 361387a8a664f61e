//! `cargo book check`: its output for files, and the checkers behind it.

#![allow(clippy::unwrap_used, reason = "a test may")]

mod cases;
mod collections;
mod command;
mod consistency;
#[path = "../../../../tests/effort.rs"]
#[allow(unreachable_pub, reason = "the package `tests` exports it")]
mod effort;
mod files;
mod formats;
#[path = "../../../../tests/golden_file.rs"]
#[allow(dead_code, unreachable_pub, reason = "others need all of it")]
mod golden;
mod models;
mod objects;
mod refusals;
mod saved;
mod txn;
