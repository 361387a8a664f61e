//! Parts of a trace, for runs that go on without end.

use crate::Node;
use crate::pending::Pending;
use crate::trace::{Record, Terms, Trace, What};
use crate::world::World;

impl<V: Terms + Clone> Trace<V> {
    /// Returns the records that `keeps` accepts, given each with its index. A record whose cause is left out has none.
    pub fn excerpt(&self, keeps: impl Fn(usize, &What<V>) -> bool) -> Self {
        let (mut excerpt, mut places) = (Trace::new(self.nodes), Vec::new());
        for (index, Record { at, node, cause, what }) in self.records.iter().enumerate() {
            let place = keeps(index, what).then_some(excerpt.records.len() as u64);
            if place.is_some() {
                let cause = cause.and_then(|cause| *places.get(cause as usize)?);
                excerpt.records.push(Record { at: *at, node: *node, cause, what: what.clone() });
            }
            places.push(place);
        }
        excerpt
    }
}

impl<N: Node> World<N> {
    /// Removes packets, timers and choices from the trace. A run in which only heartbeats are sent then stops growing.
    pub(crate) fn abridge(&mut self) {
        let lasts = |_, what: &What<N>| {
            !matches!(
                what,
                What::Send { .. }
                    | What::Receive { .. }
                    | What::Lose { .. }
                    | What::Duplicate { .. }
                    | What::SetTimer { .. }
                    | What::CancelTimer { .. }
                    | What::Timeout { .. }
                    | What::Choose { .. }
            )
        };
        self.trace = self.trace.as_ref().map(|trace| trace.excerpt(lasts));
        let missed = self.hosts.iter_mut().flat_map(|host| host.missed.iter_mut().flatten());
        for pending in self.agenda.items_mut().chain(missed.map(|(_, pending)| pending)) {
            if let Pending::Packet { cause, .. } | Pending::Timer { cause, .. } = pending {
                *cause = None;
            }
        }
    }
}
