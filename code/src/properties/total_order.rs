//! Guarantees of total order broadcast: five properties, of which two are those of reliable
//! broadcast (notes, section 4.2, and in this form the edition of 2025).

use crate::broadcasts::{Broadcasts, Delivered};
use crate::reliable_broadcast::{self, agreement_with};
use crate::{Verdict, Violation, ms};
use contract::layer::Value;
use contract::node::NodeId;
use contract::service::{Broadcast, Deliver};
use simulator::trace::{Terms, Trace};

/// Same order: two nodes that both deliver two messages deliver them in the same
/// order.
pub fn same_order<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let view = Broadcasts::of(trace);
    for (one, other) in pairs(&view) {
        let place = |number| view.delivery(other, number);
        let mut last: Option<(u64, &Delivered<M>)> = None;
        // For the messages that both nodes deliver, in the order of `one`: their records at
        // `other` must increase.
        for got in view.delivered(one) {
            let Some(place) = got.sent.and_then(place) else { continue };
            if let Some((before, earlier)) = last
                && before > place
            {
                return Err(Violation {
                    explanation: format!(
                        "node {one} delivered {:?} from {} before {:?} from {}, but node {other} delivered them the other way round",
                        earlier.msg, earlier.from, got.msg, got.from
                    ),
                    records: vec![earlier.record, got.record, place, before],
                });
            }
            last = Some((place, got));
        }
    }
    Ok(())
}

/// Prefix: for any two nodes, the sequence of messages that one has delivered is a prefix of the
/// other's. They deliver in the same order, and neither leaves out a message.
pub fn prefix<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let view = Broadcasts::of(trace);
    for (one, other) in pairs(&view) {
        let mut both = view.delivered(one).zip(view.delivered(other)).enumerate();
        if let Some((alike, (a, b))) = both.find(|(_, (a, b))| (a.from, &a.msg) != (b.from, &b.msg))
        {
            let opening = match alike {
                0 => "as its first message",
                1 => "after delivering the same message",
                _ => "after delivering the same messages",
            };
            return Err(Violation {
                explanation: format!(
                    "{opening}, node {one} delivered {:?} from {} at {}, and node {other} {:?} from {} at {}",
                    a.msg,
                    a.from,
                    ms(a.at),
                    b.msg,
                    b.from,
                    ms(b.at)
                ),
                records: vec![a.record, b.record],
            });
        }
    }
    Ok(())
}

/// Agreement: a message that any node delivers, even if it crashes later, is
/// eventually delivered by every node that never crashes.
///
/// A liveness property: check it only when faults have stopped and the run has
/// ended.
pub fn agreement<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    agreement_with(&Broadcasts::of(trace), |_| true)
}

/// [Agreement](agreement), for algorithms that tolerate no crash: checked only in runs without one.
pub fn agreement_without_crash<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    if Broadcasts::of(trace).has_crash() { Ok(()) } else { agreement(trace) }
}

/// [Validity](reliable_broadcast::validity), for algorithms that tolerate no crash: checked only in
/// runs without one.
pub fn validity_without_crash<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    if Broadcasts::of(trace).has_crash() { Ok(()) } else { reliable_broadcast::validity(trace) }
}

/// Returns each pair of nodes once.
fn pairs<M>(view: &Broadcasts<M>) -> Vec<(NodeId, NodeId)> {
    let mut pairs = Vec::new();
    for &one in view.nodes.keys() {
        for &other in view.nodes.keys() {
            if one < other {
                pairs.push((one, other));
            }
        }
    }
    pairs
}
