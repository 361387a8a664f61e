//! Runs in which timers are as fast as the model allows, or a time of day goes back.

use super::draft::Draft;
use super::probe::MOMENT;
use super::timers::ROUND_TRIP;
use contract::layer::{MILLIS, SECONDS, Time};
use scenarios::Run;
use simulator::Fault;

/// Leaves each node its first request, which comes just as the node's clock is as far ahead as it may be. The clock is
/// then set back, as by a synchronisation, so that only its timers stay fast.
pub(super) fn fast(mut draft: Draft) -> Run {
    let mut faults = draft.run.script.faults.take().unwrap_or_default();
    let mut corrections = Vec::new();
    for (_, fault) in &mut faults {
        let Fault::Clock(node, clock) = fault else { continue };
        let Some(first) = draft.requests.iter().find(|request| request.node == *node) else {
            continue;
        };
        let (ppm, uncertainty) = (i64::from(draft.allowed.drift_ppm), clock.uncertainty as i64);
        let gained = (first.at as i64 * ppm + MILLION - 1) / MILLION;
        if gained <= uncertainty {
            (clock.drift_ppm, clock.offset) = (ppm as i32, uncertainty - gained);
            corrections.push((first.at + 1, Fault::Step(*node, -uncertainty)));
        }
    }
    draft.run.script.faults = Some(faults);
    let is_first = |at| corrections.iter().any(|(corrected, _)| *corrected == at + 1);
    let later = draft.requests.iter().filter(|request| !is_first(request.at));
    draft.run.script.without.extend(later.map(|request| request.ordinal));
    for (at, correction) in corrections {
        draft.fault(at, correction);
    }
    draft.run
}

/// Sets the clock of a node back while it restarts. A request follows at once, and the packets that it causes are lost.
pub(super) fn rewind(mut draft: Draft) -> Result<Run, String> {
    let settling = draft.probe(draft.end() + MOMENT)?.settling_time();
    let mut breaks = draft.breaks();
    breaks.pop();
    let Some(index) = draft.rng.pick(&breaks) else { return Ok(draft.run) };
    // A later request would often cover up what has become of this one.
    if !draft.rng.one_in(4) {
        draft.keep_requests(index + 1);
    }
    let request = draft.requests[index];
    let at = request.at.max(draft.time_before(index) + settling);
    let jump = LONGEST_JUMP >> draft.rng.below(8);
    draft.restart(request.node, (at, at + MILLIS));
    draft.fault(at + 1, Fault::Step(request.node, -(jump as i64)));
    draft.postpone(index, at + 2 * MILLIS);
    if draft.allowed.cuts {
        draft.cut(&[request.node], &draft.others_than(&[request.node]), (at, at + ROUND_TRIP));
    }
    Ok(draft.run)
}

const LONGEST_JUMP: Time = 3_600 * SECONDS;
const MILLION: i64 = 1_000_000;
