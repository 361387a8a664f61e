//! Runs in which nodes restart after so many operations that they may have made checkpoints, or compacted their logs.

use super::Source;
use super::draft::Draft;
use super::probe::MOMENT;
use contract::layer::{MICROS, SECONDS, Time};
use scenarios::{Run, drawn};
use std::collections::BTreeSet;

/// The number of random places for a restart. A faulty checkpoint may matter only until the next one replaces it.
const PLACES: usize = 5;
/// The shortest time from a restart to the next request. Some guarantees of progress apply only five seconds after a fault.
const RECOVERY: Time = 6 * SECONDS;

/// Interrupts a series of this many operations several times. In every other run, all nodes restart once they have finished
/// their work, so that none can get its state from another. Otherwise, one node restarts in the middle of its work.
pub(super) fn restarts(
    source: &Source,
    size: u64,
    on_run: &mut dyn FnMut(&Run),
) -> Result<Run, String> {
    let mut draft = Draft::new(source, &source.any().with(drawn::BACKLOG, size), on_run)?;
    // The first operation is enough to show the timers, and the whole series would double the cost of the run.
    let settling = draft.probe(draft.time_before(1) + MOMENT / 100)?.settling_time();
    let (requests, early) = (draft.requests.len(), draft.requests.len() / 5);
    let mut places: BTreeSet<_> =
        (0..PLACES).map(|_| early + draft.rng.index(requests - early)).collect();
    // The reads that follow a series of writes begin here.
    places.insert(requests.min(size as usize));
    for (turn, index) in places.into_iter().enumerate() {
        let (nodes, delay) = if source.number.is_multiple_of(2) {
            (draft.nodes.clone(), settling)
        } else {
            (vec![draft.nodes[turn % draft.nodes.len()]], MICROS)
        };
        let at = draft.time_before(index) + delay;
        for node in nodes {
            draft.restart(node, (at, at + MICROS));
        }
        draft.postpone(index, at + settling.max(RECOVERY));
    }
    Ok(draft.run)
}
