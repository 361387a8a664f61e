//! Reads Markdown for all tools: the pages in `src/`, their includes, and the [model of a page](document).

pub mod conventions;
pub mod dialects;
pub mod document;
#[cfg(any(test, feature = "fixture"))]
#[allow(clippy::unwrap_used, reason = "a helper of a test may fail as the test does")]
pub mod fixture;
pub mod html;
pub mod include;
pub mod marks;
pub mod page;
pub mod problem;
#[cfg(any(test, feature = "fixture"))]
pub mod stock;
