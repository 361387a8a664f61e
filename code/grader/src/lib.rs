//! Tells builders whether their algorithm keeps its guarantees, step by step, and if not, where it goes
//! wrong.
//!
//! A project that `cargo book new` has written calls [`test()`] from its tests and [`run()`] from its
//! program, and gives them a [`Scenario`]: the builder's nodes in the place of the worked ones. What the
//! nodes are made of and what they send is their own affair; the grader sees what is asked of them,
//! what they tell, and the facts that they report.
//!
//! The builder's code runs in processes of its own (`pool.rs`), which may panic, loop for ever or run
//! out of memory. The mutants of the zoo go through the same steps (`judge.rs`), and show what they find.

/// Prints a line, unless the output is closed, as by `| head -1`. The grading then goes on, because cargo would report
/// an early end as a failed test.
macro_rules! println {
    ($($words:tt)*) => {{
        use std::io::Write as _;
        let _ = writeln!(std::io::stdout(), $($words)*);
    }};
}

mod above;
mod assumptions;
mod budget;
mod director;
mod ending;
mod evidence;
mod explain;
mod failed;
mod failure;
mod focus;
#[doc(hidden)]
pub mod foreign;
mod hint;
mod judge;
mod labels;
mod limits;
mod live;
mod own_build;
mod own_tests;
mod plan;
mod player;
mod pool;
mod program;
mod quiet_timers;
mod report;
mod shown;
mod smallest;
mod stale;
mod task;
mod trials;
mod watch;

pub use assumptions::excuse;
pub use budget::Cost;
pub use evidence::Finding;
pub use explain::{Explained, explain};
pub use judge::{Failure, Grade, OnStep, Why, grade, judge, judged};
pub use labels::with_own_labels;
pub use live::{last_failure, limit_this_process, parameters_in_grading};
pub use own_tests::{Named, OwnTests};
pub use plan::{Effort, Plan};
#[doc(hidden)]
pub use player::InProcess as Here;
pub use player::{InProcess, Limited, Player};
pub use shown::Shown;
pub use task::{Answer, Task};
pub use trials::Situation;
pub use watch::{ANSWERS, LEADS, NO_PANIC, SAME_AGAIN, watched};

use distsys::scenarios::{Scenario, scenarios};
use own_build::Caller;
use std::process::ExitCode;
use templates::Template;

/// The `main` of the tests: grades the scenario, says how that went, and fails if a step does.
pub fn test(scenario: Scenario) -> ExitCode {
    let scenario = with_own_labels(watched(scenario));
    if pool::is_worker() {
        return pool::work(&scenario);
    }
    ended(report::grade(&scenario, Caller::Grade))
}

/// The option with which the tests of a project start its program, so that the nodes are compiled only once.
const GRADE: &str = "--grade";

/// The `main` of the program: runs the scenario as the options say, and draws what happens. With `--grade`, does what
/// [`test()`] does.
pub fn run(scenario: Scenario) -> ExitCode {
    let scenario = with_own_labels(watched(scenario));
    if pool::is_worker() {
        return pool::work(&scenario);
    }
    if std::env::args_os().nth(1).is_some_and(|argument| argument == GRADE) {
        return ended(report::grade(&scenario, Caller::Program));
    }
    ended(own_build::ensure(Caller::Program).and_then(|()| program::run(&scenario)))
}

/// 0 if all is well, 1 if a guarantee was broken, 2 if the options are wrong.
fn ended(all_is_well: Result<bool, String>) -> ExitCode {
    match all_is_well {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::from(2)
        }
    }
}

/// The worked solution of a template.
fn worked(template: &Template) -> Result<Scenario, String> {
    let worked = scenarios().into_iter().find(|it| it.name == template.scenario);
    worked.map(watched).ok_or_else(|| format!("there is no scenario {}", template.scenario))
}

/// The old name of [`OnStep`].
#[deprecated(note = "renamed to `OnStep`")]
pub type Told<'a> = OnStep<'a>;
