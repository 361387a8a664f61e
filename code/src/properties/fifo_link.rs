//! Guarantees of a FIFO link (notes, section 2.4, exercises 4 and 5), in addition to those of a
//! reliable link.

use crate::links::{Delivered, Link, Links};
use crate::reliable_link::delivered_if;
use crate::{Verdict, Violation, ms};
use contract::layer::Value;
use contract::node::NodeId;
use contract::service::{Deliver, SendTo};
use simulator::trace::{Terms, Trace};

/// Order: when a message is delivered, all earlier messages of the same sender to
/// this node have been delivered.
///
/// For nodes that do not recover after a crash.
pub fn order<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = SendTo<M>, Indication = Deliver<M>>,
{
    for ((from, to), link) in Links::of(trace).links {
        let sent: Vec<_> = link.sent.iter().map(|it| &it.msg).collect();
        let delivered: Vec<_> = link.delivered.iter().map(|it| &it.msg).collect();
        if let Some(Overtaking { missing, early }) = first_overtaking(&sent, &delivered) {
            return Err(link.skipped(from, to, missing, &link.delivered[early]));
        }
    }
    Ok(())
}

// ANCHOR: order
/// A violation of order: `delivered[early]` was delivered before `sent[missing]`.
struct Overtaking {
    missing: usize,
    early: usize,
}

/// Compares the messages that were sent on one link with those that were delivered.
fn first_overtaking<M: PartialEq>(sent: &[M], delivered: &[M]) -> Option<Overtaking> {
    let mut next = 0;
    for (index, msg) in delivered.iter().enumerate() {
        if sent.get(next) == Some(msg) {
            next += 1;
        } else if sent[next..].contains(msg) {
            return Some(Overtaking { missing: next, early: index });
        }
        // Any other message is a duplicate or was never sent, which other properties report.
    }
    None
}
// ANCHOR_END: order

/// At most once, in order: no message is delivered twice, even if nodes crash. A
/// message is skipped only if it was sent before a crash of the receiver.
///
/// For runs in which all messages on a link differ.
pub fn at_most_once<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = SendTo<M>, Indication = Deliver<M>>,
{
    let links = Links::of(trace);
    for (&(from, to), link) in &links.links {
        let mut expected = 0;
        for delivered in &link.delivered {
            let Some(position) = link.position(&delivered.msg, expected) else {
                match link.position(&delivered.msg, 0) {
                    Some(_) => return Err(link.repeated(from, to, delivered)),
                    None => continue, // not sent: reported by another property
                }
            };
            let crash = links.last_crash(to, delivered.record).unwrap_or(0);
            let lost = |skipped: &usize| link.sent[*skipped].record < crash;
            if let Some(skipped) = (expected..position).find(|skipped| !lost(skipped)) {
                return Err(link.skipped(from, to, skipped, delivered));
            }
            expected = position + 1;
        }
    }
    Ok(())
}

/// At least once, in order: no message is skipped, even if nodes crash. Messages
/// are repeated only after a crash of the receiver, and in order again.
///
/// For runs in which all messages on a link differ.
pub fn at_least_once<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = SendTo<M>, Indication = Deliver<M>>,
{
    for ((from, to), link) in Links::of(trace).links {
        let (mut expected, mut furthest, mut life) = (0, 0, 0);
        for delivered in &link.delivered {
            let Some(position) = link.position(&delivered.msg, 0) else { continue };
            if position > furthest {
                return Err(link.skipped(from, to, furthest, delivered));
            }
            if position != expected && delivered.life == life {
                return Err(link.repeated(from, to, delivered));
            }
            (expected, life) = (position + 1, delivered.life);
            furthest = furthest.max(expected);
        }
    }
    Ok(())
}

/// Delivery to a correct receiver: a message is eventually delivered if its receiver does not crash
/// after it was sent, its sender is up at the end, and the sender did not crash within the request
/// itself.
pub fn delivery_despite_sender_crash<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = SendTo<M>, Indication = Deliver<M>>,
{
    delivered_if(trace, |links, from, to, sent| {
        links.is_up(from) && !sent.interrupted && links.stays_up(to, sent.record)
    })
}

/// Delivery after recovery: a message is eventually delivered if both nodes are up at the end, and
/// the sender did not crash within the request itself.
pub fn delivery_after_recovery<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = SendTo<M>, Indication = Deliver<M>>,
{
    delivered_if(trace, |links, from, to, sent| {
        links.is_up(from) && links.is_up(to) && !sent.interrupted
    })
}

impl<M: Value> Link<M> {
    /// Returns the index at which this message was sent, from `start` on.
    fn position(&self, msg: &M, start: usize) -> Option<usize> {
        let found = self.sent.iter().skip(start).position(|sent| sent.msg == *msg);
        found.map(|position| start + position)
    }

    fn skipped(&self, from: NodeId, to: NodeId, missing: usize, got: &Delivered<M>) -> Violation {
        let is_repetition = self.position(&self.sent[missing].msg, 0) != Some(missing);
        let (missing, which) =
            (&self.sent[missing], if is_repetition { "a repetition of " } else { "" });
        Violation {
            explanation: format!(
                "at {} node {to} delivered {:?} from {from} before {which}{:?}, which {from} had sent earlier",
                ms(got.at),
                got.msg,
                missing.msg
            ),
            records: vec![missing.record, got.record],
        }
    }

    fn repeated(&self, from: NodeId, to: NodeId, got: &Delivered<M>) -> Violation {
        let earlier = self.delivered.iter().filter(|d| d.msg == got.msg && d.record < got.record);
        Violation {
            explanation: format!(
                "at {} node {to} delivered {:?} from {from}, which it had delivered before",
                ms(got.at),
                got.msg
            ),
            records: earlier.map(|d| d.record).chain([got.record]).collect(),
        }
    }
}
