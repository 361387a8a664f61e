//! The happens-before relation, and the logical clocks.

mod clocks;
mod executions;
mod pictures;
mod programs;
mod relations;
