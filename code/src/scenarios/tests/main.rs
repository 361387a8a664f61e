//! Tests of scenarios and their runs. The tests of each topic, in `code/tests`, check its guarantees.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod runs;
mod timing;
