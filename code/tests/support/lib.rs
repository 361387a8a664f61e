//! What the tests of all packages share. It depends on no package of the library.

pub mod effort;
pub mod golden;
pub mod sample;
