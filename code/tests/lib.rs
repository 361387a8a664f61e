//! Helpers for tests.

pub mod golden;
pub mod hunts;
pub mod mutants;
pub mod programs;

pub use support::effort;
