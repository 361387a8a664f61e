//! Guarantee of gossip (notes, section 4.3). It concerns forwarding, because no node is certain to
//! get a message.

use crate::broadcasts::{Broadcasts, Sent};
use crate::{Verdict, Violation};
use contract::layer::Value;
use contract::node::NodeId;
use contract::service::{Broadcast, Deliver};
use simulator::trace::{Terms, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

/// [Relay](relay_to), if the fan-out is not known: it is taken to be the number of packets that the
/// broadcaster sends in the request.
pub fn relay<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    passed_on(trace, |sent| {
        let effects = trace.records.iter().filter(|it| it.cause == Some(sent.record));
        effects.filter(|it| matches!(it.what, What::Send { .. })).count()
    })
}

/// Relay: a correct node that delivers a message passes it on to `fan_out` other nodes, or to all
/// correct nodes that lack it. If no packet is lost and no node fails, at least `fan_out` nodes
/// besides the broadcaster therefore deliver it, or all nodes do.
///
/// The content of packets is free, so every packet that is sent after the broadcast counts. A
/// liveness property: check it only when the run has ended.
pub fn relay_to<V, M: Value>(trace: &Trace<V>, fan_out: usize) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    passed_on(trace, |_| fan_out)
}

/// Words a number of nodes that is too small.
fn how_many(nodes: usize) -> String {
    if nodes == 0 { "none".into() } else { format!("only {nodes}") }
}

fn passed_on<V, M: Value>(trace: &Trace<V>, fan_out: impl Fn(&Sent<M>) -> usize) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let (view, last_sent) = (Broadcasts::of(trace), last_sent(trace));
    let is_lossy = trace.records.iter().any(|it| matches!(it.what, What::Lose { .. }));
    let is_faultless = !is_lossy && view.correct().count() == view.nodes.len();
    for (number, sent) in view.sent.iter().enumerate() {
        let (msg, wanted) = (&sent.msg, fan_out(sent).min(view.nodes.len() - 1));
        let lacks =
            |node: &NodeId| !view.delivered(*node).any(|it| (it.from, &it.msg) == (sent.by, msg));
        let lacking: BTreeSet<_> = view.correct().filter(lacks).collect();
        let broken = |explanation| Err(Violation { explanation, records: vec![sent.record] });
        for node in view.correct().filter(|&node| view.has(node, number)) {
            let is_told = |to: &NodeId| last_sent.get(&(node, *to)) > Some(&sent.record);
            let told = NodeId::all(trace.nodes).filter(|to| *to != node && is_told(to)).count();
            if let Some(missed) = lacking.iter().find(|to| told < wanted && !is_told(to)) {
                return broken(format!(
                    "node {node} passed {msg:?} on to {} of the other nodes instead of {wanted}, and {missed} never delivered it",
                    how_many(told)
                ));
            }
        }
        let reached = view.nodes.len() - lacking.len();
        if is_faultless && (1..=wanted).contains(&reached) {
            return broken(format!(
                "no packet was lost, but {} of the other nodes delivered {msg:?} from {}, instead of at least {wanted}",
                how_many(reached - 1),
                sent.by
            ));
        }
    }
    Ok(())
}

/// Returns the record of the last packet from each node to each node.
fn last_sent<V: Terms>(trace: &Trace<V>) -> BTreeMap<(NodeId, NodeId), u64> {
    let mut last = BTreeMap::new();
    for (index, record) in (0..).zip(&trace.records) {
        if let What::Send { id, .. } = &record.what {
            last.insert((id.from, id.to), index);
        }
    }
    last
}
