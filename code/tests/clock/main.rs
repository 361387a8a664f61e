//! Physical and logical clocks.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod logical;
mod physical;
