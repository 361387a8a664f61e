//! Physical and logical clocks.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod survival;
mod logical;
mod physical;
