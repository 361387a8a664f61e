//! What the tests of all packages share. It depends on no other package of the workspace.

pub mod effort;
pub mod golden;
pub mod sample;
