//! The parts of the grader for nodes in another language, which `code/python` compiles to WebAssembly. None of them
//! prints, or needs files, threads or processes.

pub use crate::hint::{Hint, Stuck};
pub use crate::program::{first_broken, kept};
pub use crate::report::{capitalised, passed, result};
pub use crate::task::carry_out;
pub use crate::watch::{raise, watched_as};

/// Whether the grader is being compiled for such nodes.
pub(crate) const IS_FOREIGN: bool = cfg!(target_family = "wasm");
