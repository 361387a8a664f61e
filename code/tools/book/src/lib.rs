//! Serves the notebook, and imports notes into it.

pub mod import;
pub mod serve;
