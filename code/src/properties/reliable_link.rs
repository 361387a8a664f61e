//! Guarantees of a reliable link (notes, section 2.3): a message is received if and only if it was
//! sent.

use crate::links::{Delivered, Links, Sent};
use crate::{Verdict, Violation, ms};
use contract::layer::Value;
use contract::node::NodeId;
use contract::service::{Deliver, SendTo};
use simulator::trace::{Terms, Trace};

// ANCHOR: no_creation
/// No creation: a delivered message was sent before, by the node from which it is said to come.
pub fn no_creation<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = SendTo<M>, Indication = Deliver<M>>,
{
    for ((from, to), link) in Links::of(trace).links {
        for delivered in &link.delivered {
            let was_sent =
                |sent: &Sent<M>| sent.msg == delivered.msg && sent.record < delivered.record;
            if !link.sent.iter().any(was_sent) {
                return Err(Violation {
                    explanation: format!(
                        "at {} node {to} delivered {:?} as if from {from}, but {from} had not sent it",
                        ms(delivered.at),
                        delivered.msg
                    ),
                    records: vec![delivered.record],
                });
            }
        }
    }
    Ok(())
}
// ANCHOR_END: no_creation

/// No duplication: between two crashes of the receiver, a message is delivered at
/// most as often as it was sent.
pub fn no_duplication<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = SendTo<M>, Indication = Deliver<M>>,
{
    for ((from, to), link) in Links::of(trace).links {
        for delivered in &link.delivered {
            let alike = |other: &&_| is_same(*other, delivered);
            let copies: Vec<_> = link.delivered.iter().filter(alike).map(|d| d.record).collect();
            let sent = link.sent.iter().filter(|sent| sent.msg == delivered.msg).count();
            if copies.len() > sent {
                return Err(Violation {
                    explanation: format!(
                        "node {to} delivered {:?} from {from} {}, but {}",
                        delivered.msg,
                        crate::times(copies.len()),
                        if sent == 0 {
                            format!("{from} never sent it to {to}")
                        } else {
                            format!("it was sent only {}", crate::times(sent))
                        }
                    ),
                    records: copies,
                });
            }
        }
    }
    Ok(())
}

/// Delivery: a message is eventually delivered, if neither its sender nor its
/// receiver crashes after it was sent.
///
/// A liveness property: check it only when faults have stopped and the run has
/// ended.
pub fn delivery<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = SendTo<M>, Indication = Deliver<M>>,
{
    delivered_if(trace, |links, from, to, sent| {
        links.stays_up(from, sent.record) && links.stays_up(to, sent.record)
    })
}

/// Checks that every message for which `required` holds is eventually delivered.
pub(crate) fn delivered_if<V, M: Value>(
    trace: &Trace<V>,
    required: impl Fn(&Links<M>, NodeId, NodeId, &Sent<M>) -> bool,
) -> Verdict
where
    V: Terms<Request = SendTo<M>, Indication = Deliver<M>>,
{
    let links = Links::of(trace);
    for (&(from, to), link) in &links.links {
        let mut alike: Alike<M> = Alike::new();
        for delivered in &link.delivered {
            alike.entry(&delivered.msg).or_default().1.push(delivered.record);
        }
        for sent in link.sent.iter().filter(|sent| required(&links, from, to, sent)) {
            alike.entry(&sent.msg).or_default().0.push(sent.record);
        }
        for sent in link.sent.iter().filter(|sent| required(&links, from, to, sent)) {
            let (all_sent, delivered) = &alike[&sent.msg];
            let needed = all_sent.iter().filter(|&&record| record >= sent.record).count();
            let got = delivered.iter().filter(|&&record| record > sent.record).count();
            if got < needed {
                // An equal message that was delivered earlier would make "never" false.
                let explanation = if delivered.len() > got {
                    let (msg, at) = (&sent.msg, ms(trace.records[sent.record as usize].at));
                    format!(
                        "node {from} sent {msg:?} to {to} again at {at}, but {to} did not deliver every repetition"
                    )
                } else {
                    undelivered(from, to, &sent.msg, needed, got)
                };
                return Err(Violation { explanation, records: vec![sent.record] });
            }
        }
    }
    Ok(())
}

/// For each message, the records that send it and those that deliver it.
#[expect(clippy::disallowed_types, reason = "only looked up: its order cannot show")]
type Alike<'a, M> = std::collections::HashMap<&'a M, (Vec<u64>, Vec<u64>)>;

fn undelivered<M: Value>(from: NodeId, to: NodeId, msg: &M, sent: usize, got: usize) -> String {
    match (sent, got) {
        (1, 0) => {
            format!(
                "node {from} was asked to send {msg:?} to {to}, but the run ended before {to} delivered it"
            )
        }
        (_, 0) => {
            format!("node {from} sent {msg:?} to {to} {sent} times, but {to} never delivered it")
        }
        _ => format!(
            "node {from} sent {msg:?} to {to} {}, but {to} delivered it only {}",
            crate::times(sent),
            crate::times(got)
        ),
    }
}

/// Returns whether these are deliveries of equal messages, with no crash of the receiver between
/// them.
fn is_same<M: Eq>(one: &Delivered<M>, other: &Delivered<M>) -> bool {
    one.msg == other.msg && one.life == other.life
}
