//! The last step of shrinking: plain keys and values, and clocks that are off by whole milliseconds.

use distsys::layer::MILLIS;
use distsys::scenarios::plain::{KINDS, PLAIN};
use distsys::scenarios::{Run, Scenario};
use distsys::sim::{EventId, Fault};

/// Returns the run with each of these changes that leaves it failing.
pub(super) fn plainer(
    scenario: &Scenario,
    mut run: Run,
    fails: &mut dyn FnMut(&Run) -> bool,
) -> Run {
    for kind in KINDS {
        let kinds = run.parameters.get(PLAIN).unwrap_or(&0) | kind;
        let renamed = run.clone().with(PLAIN, kinds);
        if requests(scenario, &renamed) != requests(scenario, &run) && fails(&renamed) {
            run = renamed;
        }
    }
    for index in 0..run.script.faults.as_ref().map_or(0, Vec::len) {
        let mut rounded = [0, 1].into_iter().filter_map(|up| with_round_clock(&run, index, up));
        if let Some(rounded) = rounded.find(|it| fails(it)) {
            run = rounded;
        }
    }
    run
}

/// Returns the requests of a run as text.
fn requests(scenario: &Scenario, run: &Run) -> Option<Vec<String>> {
    let pending = scenario.open(run).ok()?.pending().into_iter();
    Some(pending.filter(|it| matches!(it.id, EventId::Request(_))).map(|it| it.what).collect())
}

/// Rounds the offset of the clock that a fault sets down, and adds `up` milliseconds. Returns `None` if there is nothing to round.
fn with_round_clock(run: &Run, fault: usize, up: i64) -> Option<Run> {
    let (mut run, unit) = (run.clone(), MILLIS.cast_signed());
    let (_, Fault::Clock(_, clock)) = &mut run.script.faults.as_mut()?[fault] else { return None };
    let fraction = Some(clock.offset.rem_euclid(unit)).filter(|it| *it > 0)?;
    clock.offset += up * unit - fraction;
    Some(run)
}
