//! Guarantees of reliable broadcast, and of best-effort broadcast (notes, section 4.2).

use crate::broadcasts::{Broadcasts, Sent};
use crate::{Verdict, Violation, ms};
use contract::layer::Value;
use contract::node::NodeId;
use contract::service::{Broadcast, Deliver};
use simulator::trace::{Terms, Trace};

/// No creation: a delivered message was broadcast before, by the node from which it is said to
/// come.
pub fn no_creation<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let view = Broadcasts::of(trace);
    for (node, got) in view.deliveries() {
        let was_broadcast = |sent: &Sent<M>| {
            (sent.by, &sent.msg) == (got.from, &got.msg) && sent.record < got.record
        };
        if got.sent.is_none() && !view.sent.iter().any(was_broadcast) {
            return Err(Violation {
                explanation: format!(
                    "at {} node {node} delivered {:?} as if from {}, which had not broadcast it",
                    ms(got.at),
                    got.msg,
                    got.from
                ),
                records: vec![got.record],
            });
        }
    }
    Ok(())
}

/// No duplication: no node delivers a message more often than it was broadcast.
pub fn no_duplication<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let view = Broadcasts::of(trace);
    if view.deliveries().all(|(_, got)| got.sent.is_some()) {
        return Ok(());
    }
    for (node, got) in view.deliveries() {
        let sent = view.sent.iter().filter(|it| (it.by, &it.msg) == (got.from, &got.msg)).count();
        let copies = view.delivered(node).filter(|it| (it.from, &it.msg) == (got.from, &got.msg));
        let copies: Vec<_> = copies.map(|it| it.record).collect();
        if copies.len() > sent {
            return Err(Violation {
                explanation: format!(
                    "node {node} delivered {:?} from {} {}, but {}",
                    got.msg,
                    got.from,
                    crate::times(copies.len()),
                    if sent == 0 {
                        format!("{} never broadcast it", got.from)
                    } else {
                        format!("it was broadcast only {}", crate::times(sent))
                    }
                ),
                records: copies,
            });
        }
    }
    Ok(())
}

/// Validity: a node that does not crash eventually delivers every message that it
/// broadcasts.
///
/// A liveness property: check it only when faults have stopped and the run has
/// ended.
pub fn validity<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let view = Broadcasts::of(trace);
    for (number, sent) in (0..).zip(&view.sent) {
        if view.is_correct(sent.by) && !view.has(sent.by, number) {
            return Err(never_delivered(&view, sent, sent.by));
        }
    }
    Ok(())
}

/// Agreement: if one correct node delivers a message, every correct node eventually
/// delivers it. A node is correct if it never crashes.
///
/// A liveness property: check it only when faults have stopped and the run has
/// ended.
pub fn agreement<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let view = Broadcasts::of(trace);
    agreement_with(&view, |node| view.is_correct(node))
}

/// Delivery: a message of a node that does not crash is eventually delivered by every node
/// that does not crash. Best-effort broadcast guarantees no more.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn delivery<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let view = Broadcasts::of(trace);
    for (number, sent) in (0..).zip(&view.sent).filter(|(_, sent)| view.is_correct(sent.by)) {
        if let Some(node) = view.correct().find(|&node| !view.has(node, number)) {
            return Err(never_delivered(&view, sent, node));
        }
    }
    Ok(())
}

/// Checks that every correct node delivers each message that was delivered by a node for which
/// `counts` returns true.
pub(crate) fn agreement_with<M: Value>(
    view: &Broadcasts<M>,
    counts: impl Fn(NodeId) -> bool,
) -> Verdict {
    for (by, got) in view.deliveries().filter(|(node, _)| counts(*node)) {
        let Some(number) = got.sent else { continue }; // made up: reported by another property
        if let Some(node) = view.correct().find(|&node| !view.has(node, number)) {
            let explanation =
                view.lacks_one_of_several(&view.sent[number], node).unwrap_or_else(|| {
                    let (msg, from, at) = (&got.msg, got.from, ms(got.at));
                    format!(
                        "node {by} delivered {msg:?} from {from} at {at}, but node {node} never did"
                    )
                });
            return Err(Violation { explanation, records: vec![got.record] });
        }
    }
    Ok(())
}

fn never_delivered<M: Value>(view: &Broadcasts<M>, sent: &Sent<M>, node: NodeId) -> Violation {
    let who = if sent.by == node { "it".to_string() } else { format!("node {node}") };
    let explanation = view.lacks_one_of_several(sent, node).unwrap_or_else(|| {
        let (by, msg, at) = (sent.by, &sent.msg, ms(sent.at));
        let has_namesake = view.delivered(node).any(|got| got.msg == *msg);
        let which = if has_namesake { format!("{by}'s message") } else { "that message".into() };
        format!("node {by} broadcast {msg:?} at {at}, but {who} never delivered {which}")
    });
    Violation { explanation, records: vec![sent.record] }
}
