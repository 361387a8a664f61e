//! Remote procedure calls: frames, connections, calls, and deduplication.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod checks;
mod claims;
mod exercises;
mod framing;
mod limits;
mod payments;
mod properties;
mod runs;
mod start;
