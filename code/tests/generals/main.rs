//! Two generals, several generals with traitors among them, and a shop whose problem can be solved.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod byzantine;
mod checks;
mod sale;
mod two;
