//! Helpers for tests.

mod failure;
pub mod golden;
pub mod hunts;
pub mod maps;
pub mod mutants;
pub mod programs;
pub mod strict;
pub mod swarm;

/// The folder of the fuzz targets, a workspace of its own.
pub mod fuzz {
    pub mod inputs;
}

pub use support::{effort, sample};
