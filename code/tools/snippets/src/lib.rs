//! The Rust snippets of the pages: their tests, their Run buttons, their recorded outputs, and the bundles that take
//! them to the Playground.

pub mod bundle;
mod continued;
pub mod deadline;
mod doctests;
pub mod editable;
pub mod externs;
pub mod own_crate;
pub mod passes;
pub mod playground;
mod program;
pub mod recorded;
pub mod run_buttons;

pub use doctests::{
    Outcome, Snippet, compile, left_to_their_crates, run, snippets_of, test, uncompilable,
};
