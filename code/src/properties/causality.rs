//! Guarantees of clocks about happens-before (notes, section 4.1).

pub use crate::stamps::Stamps;
use crate::{Verdict, Violation};
pub use algorithms::clock::happens_before::{Event, Relation, directly_before, happens_before};
use algorithms::clock::logical::{ClockRequest, Stamped};
use contract::layer::Value;
use simulator::event::PacketId;
use simulator::trace::{Terms, Trace, What};
use std::collections::BTreeMap;

/// Every event gets a timestamp, unless its node crashes at that moment.
pub fn told<V, T: Value, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = ClockRequest<M>, Indication = Stamped<T, M>>,
{
    let stamps = Stamps::of(trace);
    let silent = |&event: &usize| stamps.times[event].is_none() && !stamps.is_cut_short(event);
    match (0..stamps.events.len()).find(silent) {
        None => Ok(()),
        Some(event) => {
            let node = stamps.events[event].node;
            let explanation = format!("an event at node {node} got no timestamp");
            Err(Violation { explanation, records: vec![stamps.records[event]] })
        }
    }
}

/// Consistent with causality: a -> b implies T(a) < T(b).
pub fn consistent<V, T: Value + PartialOrd, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = ClockRequest<M>, Indication = Stamped<T, M>>,
{
    let stamps = Stamps::of(trace);
    let before = happens_before(&stamps.events);
    for (a, b) in stamps.pairs() {
        let rises = a.1 < b.1;
        if before.holds(a.0, b.0) && !rises {
            return Err(stamps.misordered(a, b, "although the first happened before the second"));
        }
    }
    Ok(())
}

/// Total order: no two events have the same pair of timestamp and node, and ordering
/// events by these pairs agrees with happens-before.
pub fn total_order<V, T: Value + Ord, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = ClockRequest<M>, Indication = Stamped<T, M>>,
{
    let stamps = Stamps::of(trace);
    let before = happens_before(&stamps.events);
    let named = |(event, time): (usize, &T)| (time.clone(), stamps.events[event].node);
    for (a, b) in stamps.pairs() {
        if named(a) == named(b) {
            return Err(stamps.violation(a, b, "so they cannot be told apart"));
        }
        if before.holds(a.0, b.0) && named(a) > named(b) {
            return Err(stamps.violation(a, b, "although the first happened before the second"));
        }
    }
    Ok(())
}

// ANCHOR: characterises
/// Characterises causality: V(a) < V(b) if and only if a -> b, and V(a) = V(b) if
/// and only if a = b. V(a) and V(b) are therefore incomparable if and only if a ||
/// b.
pub fn characterises<V, T: Value + PartialOrd, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = ClockRequest<M>, Indication = Stamped<T, M>>,
{
    let stamps = Stamps::of(trace);
    let before = happens_before(&stamps.events);
    for (a, b) in stamps.pairs() {
        let says = match (before.holds(a.0, b.0), a.1 < b.1, a.1 == b.1) {
            (_, _, true) => "so they look like the same event",
            (true, false, _) => "although the first happened before the second",
            (false, true, _) => "although the first did not happen before the second",
            _ => continue,
        };
        return Err(stamps.misordered(a, b, says));
    }
    Ok(())
}
// ANCHOR_END: characterises

/// Returns the packets that were sent, and the happens-before relation among their sendings, for
/// any algorithm.
///
/// The relation refers to packets by their index in the list. It is computed from the records of
/// the trace alone: each start, request, receipt, timeout and sending is an event.
pub fn between_packets<V: Terms>(trace: &Trace<V>) -> (Vec<PacketId>, Relation) {
    let mut events = Vec::new();
    let mut sent: BTreeMap<PacketId, usize> = BTreeMap::new();
    for record in &trace.records {
        let received = match &record.what {
            What::Receive { id, .. } => sent.get(&PacketId { copy: 0, ..*id }).copied(),
            What::Send { id, .. } => {
                sent.insert(*id, events.len());
                None
            }
            What::Start | What::Request { .. } | What::Timeout { .. } => None,
            _ => continue,
        };
        events.push(Event { node: record.node, received });
    }
    let before = happens_before(&events);
    let (names, places): (Vec<_>, Vec<_>) = sent.into_iter().unzip();
    let relation = Relation::new(places.len(), |a, b| before.holds(places[a], places[b]));
    (names, relation)
}
