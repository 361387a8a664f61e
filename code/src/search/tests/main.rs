//! Tests of the searches. Those that need mutants are in `code/tests/machinery/systematic`.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod changes;
mod parallel;
mod trial;
