//! Runs in which the nodes settle, one of them restarts, and only then gets its next request.
//!
//! Most workloads are over before slow nodes have exchanged a packet, so a restart finds little to forget.

use super::plan::Plan;
use crate::rng::Rng;
use contract::node::{MILLIS, Time};
use scenarios::{Heal, Run, Scenario};
use simulator::{EventId, Fault};

/// The greatest number of requests that wait in one run.
const MOST_WAITS: u32 = 4;

/// Returns the run of a plan in which some requests wait this long, and then follow a restart of their node. All later
/// requests keep their distance from them.
pub(super) fn paced(
    scenario: &Scenario,
    plan: Plan,
    wait: Time,
    rng: &mut Rng,
) -> Result<Run, String> {
    let mut run = plan.run.with_heal(Heal::All);
    let mut requests = scenario.open(&run)?.pending();
    requests.retain(|it| matches!(it.id, EventId::Request(_)));
    let waits = 0..plan.left.crashes.min(MOST_WAITS);
    let waiting: Vec<_> = waits.map(|_| rng.index(requests.len().max(1))).collect();
    let mut delay = 0;
    for (index, request) in requests.into_iter().enumerate() {
        if let Some(node) = request.node.filter(|_| waiting.contains(&index)) {
            delay += wait;
            let at = request.due + delay;
            let restart = [(at - MILLIS, Fault::Crash(node)), (at - 1, Fault::Recover(node))];
            run.script.faults.get_or_insert_default().extend(restart);
        }
        run.script.timers.insert(request.id, request.due + delay);
    }
    Ok(run)
}
