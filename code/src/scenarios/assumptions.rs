//! What each kind of guarantee assumes of a run. Safety needs far less than progress does.

use crate::{Run, Scenario};
use contract::model::{Links, Model, Timing};
use contract::node::{MILLIS, Time};
use properties::Kind;
use simulator::{Rate, Synchrony};

/// The longest delay of a network in which an algorithm that relies on timeouts must make progress.
const SLOWEST: Time = 100 * MILLIS;
/// The greatest loss of such a network.
const LOSSIEST: Rate = Rate::percent(20);

impl Run {
    /// Returns the assumption about links, nodes or timing that guarantees of this kind need and the run violates.
    pub(crate) fn unmet_assumption(
        &self,
        scenario: &Scenario,
        kind: Kind,
    ) -> Result<Option<&'static str>, String> {
        let nodes = scenario.parameters(&self.parameters)?.nodes();
        let (assumed, Model { links, nodes: failures, timing }) =
            (scenario.model, self.model(nodes));
        let is_forged = !self.script.forged.is_empty() || !self.menu().forging.is_never();
        // Up to any moment, a link that is cut for ever looks like one that is cut for a while.
        let links =
            if kind == Kind::Safety && !is_forged { links.min(Links::FairLoss) } else { links };
        let needs_time = kind == Kind::Liveness || assumed.timing == Timing::Synchronous;
        Ok(if links > assumed.links {
            Some("the links are less reliable than the algorithm assumes")
        } else if failures > assumed.nodes {
            Some("nodes fail in a way that the algorithm need not tolerate")
        } else if needs_time && timing > assumed.timing && !self.is_timely(nodes, assumed.timing) {
            Some("the network never becomes fast and reliable enough for timeouts to work")
        } else {
            None
        })
    }

    /// Whether a run that promises no bound on delays keeps one anyway, once its faults are over.
    fn is_timely(&self, nodes: u32, assumed: Timing) -> bool {
        let (network, mut bounded) = (self.menu().network, self.clone());
        let last_fault = self.plan(nodes).iter().map(|(at, _)| *at).max();
        let stable_from = last_fault.unwrap_or(0).max(self.faults.until);
        bounded.faults.synchrony = Synchrony::PartiallySynchronous { bound: SLOWEST, stable_from };
        let is_good = network.delay.longest() <= SLOWEST && network.loss <= LOSSIEST;
        is_good && bounded.model(nodes).timing <= assumed
    }
}
