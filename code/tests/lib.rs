//! Helpers for tests.

pub mod effort;
pub mod golden;
pub mod hunts;
pub mod mutants;
pub mod programs;
pub mod toys;
