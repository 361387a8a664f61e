//! The parts of the grader for nodes in another language, which `code/python` compiles to WebAssembly. None of them
//! prints, or needs files, threads or processes.

pub use crate::report::explain::question;
pub use crate::report::hint::{Hint, Stuck};
pub use crate::report::shown::most_telling;
pub use crate::report::single_run::{first_broken, kept};
pub use crate::report::steps::{passed, result};
pub use crate::report::text::capitalised;
pub use crate::solution::guard::{is_in_a_run, raise};
pub use crate::solution::limits::is_large;
pub use crate::solution::lines::{Origin, note_origins, wants_origins};
pub use crate::trials::watched::watched_as;
pub use crate::verdict::charges::{why, why_step_fails};
pub use crate::verdict::judge::{StepResult, Steps, grade_steps};
pub use crate::workers::execute::carry_out;
pub use crate::workers::tasks::{Played, Tasks};

use distsys::scenarios::{Run, Scenario};

/// A run that breaks a guarantee. `page/needed.rs` finds the faults that it needs for that.
pub struct Breach<'a> {
    /// The scenario with the reader's nodes.
    pub scenario: &'a Scenario,
    /// The run, which should have been shrunk.
    pub run: &'a Run,
    /// The name of the guarantee.
    pub guarantee: &'a str,
}
