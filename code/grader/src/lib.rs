//! Tells builders whether their algorithm keeps its guarantees, step by step, and if not, where it goes
//! wrong.
//!
//! A project that `cargo book new` has written calls [`run()`] from its
//! program, and gives it a [`Scenario`]: the builder's nodes in the place of the worked ones. What the
//! nodes are made of and what they send is their own affair; the grader sees what is asked of them,
//! what they tell, and the facts that they report.
//!
//! The folders follow a solution on its way: `solution`, `trials`, `verdict`, `report`, `workers`, and `cli` or `page`. Each imports
//! only those before it. `README.md` is the map.

/// Prints a line, unless the output is closed, as by `| head -1`. The grading then goes on, because cargo would report
/// an early end as a failed test.
macro_rules! println {
    ($($words:tt)*) => {{
        use std::io::Write as _;
        let _ = writeln!(std::io::stdout(), $($words)*);
    }};
}

mod cli;
#[doc(hidden)]
pub mod foreign;
#[doc(hidden)]
pub mod page;
mod report;
mod solution;
mod trials;
mod verdict;
mod workers;

pub use cli::live::{last_failure, limit_this_process, marked_in, parameters_in_grading};
pub use cli::own_tests::{Named, OwnTests};
pub use report::explain::{Explained, explain};
pub use solution::guard::{ANSWERS, LEADS, NO_PANIC, SAME_AGAIN};
pub use solution::labels::with_own_labels;
pub use trials::Situation;
pub use trials::assumptions::excuse;
pub use trials::plan::{Effort, Plan};
pub use trials::watched::watched;
pub use verdict::charges::{Why, judged};
pub use verdict::judge::{Failure, Grade, OnStep, grade, judge};
pub use verdict::task::{Answer, Cause, Cost, Judgement, Player, Shown, Task};
pub use workers::player::{InProcess, Limited};

use cli::own_build::{self, Caller};
use cli::{ended, program};
use distsys::scenarios::Scenario;
use std::process::ExitCode;
use workers::pool;

/// The option with which the tests of a project start its program, so that the nodes are compiled only once.
const GRADE: &str = "--grade";

/// The `main` of the program: runs the scenario as the options say, and draws what happens. With `--grade`, it grades
/// the scenario instead, and fails if a step does.
pub fn run(scenario: Scenario) -> ExitCode {
    let scenario = with_own_labels(watched(scenario));
    if pool::is_worker() {
        return pool::work(&scenario);
    }
    if std::env::args_os().nth(1).is_some_and(|argument| argument == GRADE) {
        return ended(cli::grade::grade(&scenario));
    }
    ended(own_build::ensure(Caller::Program).and_then(|()| program::run(&scenario)))
}
