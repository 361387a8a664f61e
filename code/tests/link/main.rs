//! Links: reliable, FIFO, FIFO across crashes, and authenticated.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod authenticated;
mod checks;
mod limits;
mod plain;
mod trials;
