//! The builder's nodes, prepared so that the grader can run them and print their values.

pub(crate) mod fuel;
pub(crate) mod guard;
pub(crate) mod labels;
pub(crate) mod limits;
pub(crate) mod lines;
pub(crate) mod watchdog;

use std::path::PathBuf;

/// Whether the grader is being compiled for nodes in another language.
pub(crate) const IS_FOREIGN: bool =
    cfg!(all(target_family = "wasm", not(feature = "rust_in_page")));

/// Returns the folder of the builder's project, which cargo names in the environment.
pub(crate) fn project() -> PathBuf {
    std::env::var_os("CARGO_MANIFEST_DIR").map_or_default(PathBuf::from)
}
