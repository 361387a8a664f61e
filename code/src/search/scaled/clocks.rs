//! Runs in which timers are as fast as the model allows, while each clock's interval still contains the true time.

use super::draft::Draft;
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

const MILLION: i64 = 1_000_000;
