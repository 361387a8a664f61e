//! The notes as they are written: the pages in `src/`, their includes, and the problems that are found in them.

pub mod dialects;
#[cfg(any(test, feature = "fixture"))]
#[allow(clippy::unwrap_used, reason = "a helper of a test may fail as the test does")]
pub mod fixture;
pub mod html;
pub mod include;
pub mod page;
pub mod problem;
#[cfg(any(test, feature = "fixture"))]
pub mod stock;
