//! The parts of the grader for nodes in another language, which `code/python` compiles to WebAssembly, or in another
//! process (`../apart`). None of them prints, or needs files, threads or processes.

pub use crate::page::recording::length_without_repetitions;
pub use crate::report::explain::question;
pub use crate::report::hint::{Hint, Stuck};
pub use crate::report::needed::faults as needed_faults;
pub use crate::report::shown::{beginning, most_telling};
pub use crate::report::single_run::{first_broken, kept};
pub use crate::report::steps::{passed, result};
pub use crate::report::steps_in_run::{StepInRun, steps_in_run};
pub use crate::report::storm::{HINT as STORM_HINT, QUESTION as STORM_QUESTION, describe as storm};
pub use crate::report::text::capitalised;
pub use crate::solution::guard::{is_in_a_run, raise, stop_storm};
pub use crate::solution::limits::{is_large, take_allowance};
pub use crate::solution::lines::{Origin, note_origins, wants_origins, with_origins};
pub use crate::trials::plan::worst as class_of;
pub use crate::trials::watched::watched_as;
pub use crate::verdict::charges::{step_of, why, why_step_fails};
pub use crate::verdict::judge::{StepResult, Steps, grade_steps};
pub use crate::workers::execute::carry_out;
pub use crate::workers::pool::is_worker;
pub use crate::workers::tasks::{Played, Tasks};
