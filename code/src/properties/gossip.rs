//! Guarantee of gossip (notes, section 4.3). It concerns forwarding, because no node is certain to
//! get a message.

use crate::broadcasts::Broadcasts;
use crate::{Verdict, Violation};
use contract::layer::Value;
use contract::node::NodeId;
use contract::service::{Broadcast, Deliver};
use simulator::trace::{Terms, Trace, What};
use std::collections::BTreeSet;
use std::fmt::Debug;

/// Relay: a node that delivers a message and does not crash has sent it to as many other nodes as
/// the broadcaster did, and to none of them twice.
///
/// Only for networks that do not change packets, because equal packets count as copies of one
/// message. A liveness property: check it only when the run has ended.
pub fn relay<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let view = Broadcasts::of(trace);
    for (first, packet) in first_copies(trace) {
        let copies = |node: NodeId| copies_of(trace, node, packet);
        let wanted = copies(first).len();
        for node in view.correct() {
            let sent = copies(node);
            let different: BTreeSet<_> = sent.iter().collect();
            let heard = trace.records.iter().any(|record| {
                record.node == node
                    && matches!(&record.what, What::Receive { packet: it, .. } if it == packet)
            });
            let right = sent.len() == different.len()
                && (sent.len() == wanted || (sent.is_empty() && !heard));
            if !right && view.is_correct(first) {
                return Err(Violation {
                    explanation: format!(
                        "node {node} sent {} to {} nodes in {} copies, and {first}, who began, to {wanted}",
                        message(packet),
                        different.len(),
                        sent.len()
                    ),
                    records: Vec::new(),
                });
            }
        }
    }
    Ok(())
}

/// Returns each distinct packet, with the first node that sent it.
fn first_copies<V: Terms>(trace: &Trace<V>) -> Vec<(NodeId, &V::Packet)> {
    let mut firsts: Vec<(NodeId, &V::Packet)> = Vec::new();
    for record in &trace.records {
        if let What::Send { packet, .. } = &record.what
            && !firsts.iter().any(|(_, seen)| *seen == packet)
        {
            firsts.push((record.node, packet));
        }
    }
    firsts
}

/// Returns the receivers to which the node sent copies of the packet, in order.
fn copies_of<V: Terms>(trace: &Trace<V>, node: NodeId, packet: &V::Packet) -> Vec<NodeId> {
    let records = trace.records.iter().filter(|record| record.node == node);
    let sends = records.filter_map(|record| match &record.what {
        What::Send { id, packet: sent } if sent == packet => Some(id.to),
        _ => None,
    });
    sends.collect()
}

/// Returns the message in a packet of a broadcast, or the whole packet if it contains more.
fn message(packet: &impl Debug) -> String {
    let text = format!("{packet:?}");
    let named = text.strip_prefix("Named { msg: ").and_then(|rest| rest.split_once(", sender: "));
    named.map_or_else(|| text.clone(), |(message, _)| message.to_string())
}
