//! Runs that break a guarantee: whether that is bad luck, and what a test prints.

use crate::strict::{Strict, smallest};
use distsys::draw::terminal;
use distsys::scenarios::{Run, Scenario};

/// The most requests in a run that is shrunk. Each attempt is judged anew, so a larger run would take minutes.
const SHRUNK: u32 = 40;
/// The most lines of a picture.
const LINES: usize = 80;

/// Returns the picture of a smaller run that breaks the same guarantee, if one is quickly found, and the explanation.
pub(crate) fn explained(scenario: &Scenario, run: &Run, guarantee: &str) -> String {
    let report = if scenario.requests_of(run).expect("the run fits") <= SHRUNK {
        smallest(scenario, run, guarantee).expect("the run fits").1
    } else {
        run.strict_report(scenario).expect("the run fits")
    };
    let why = &report.breaks(guarantee).expect("it is still broken").explanation;
    let picture = terminal(&report.trace, false, &scenario.style);
    let shown: String = picture.split_inclusive('\n').take(LINES).collect();
    let rest = if shown.len() < picture.len() { "…\n" } else { "" };
    format!("The smallest run found:\n{shown}{rest}{why}")
}

/// Returns whether the run keeps all guarantees if it gets more time. Among thousands of runs, a few have a long series of
/// failed elections, and a harmless edit changes which ones.
pub(crate) fn is_only_slow(scenario: &Scenario, run: &Run) -> bool {
    run.permanently_broken(scenario).expect("the run fits").is_empty()
}
