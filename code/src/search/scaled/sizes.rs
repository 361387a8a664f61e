//! Runs whose requests collide, and runs with more of them than the usual limits allow.

use super::Source;
use super::draft::Draft;
use crate::with_drawn_faults;
use contract::layer::{MILLIS, Time};
use scenarios::{Run, drawn};

/// The time for which a node stays behind after the last request. The others need a few round trips to finish it.
const STAYS_BEHIND: Time = 150 * MILLIS;

/// Gives a workload with collisions the faults of an adversarial run.
pub(super) fn collisions(source: &Source, on_run: &mut dyn FnMut(&Run)) -> Result<Run, String> {
    let kind = if source.number.is_multiple_of(4) { drawn::TIES } else { drawn::REPEATS };
    let run = source.any().with(drawn::COLLISIONS, kind).with(drawn::ADVERSARIAL, 1);
    let mut allowed = (source.allow)(&run);
    allowed.is_adversarial = true;
    // Clocks that stand apart would undo the ties.
    allowed.clock_steps &= kind != drawn::TIES;
    with_drawn_faults(source.scenario, &run, allowed, &mut |so_far| on_run(&so_far()))
}

/// Keeps a node away while A gets this many requests.
pub(super) fn backlog(
    source: &Source,
    size: u64,
    on_run: &mut dyn FnMut(&Run),
) -> Result<Run, String> {
    let mut draft = Draft::new(source, &source.any().with(drawn::BACKLOG, size), on_run)?;
    let node = drawn::lagging(draft.nodes.len() as u32);
    let end = draft.time_before(size as usize) + STAYS_BEHIND;
    if draft.allowed.cuts {
        draft.cut_off(node, (0, end));
    } else if draft.allowed.pauses {
        draft.pause(node, (draft.time_before(1), end));
    }
    Ok(draft.run)
}
