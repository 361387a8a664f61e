//! What the application sees of Raft. A log may hold more than is delivered: blank entries, and
//! messages that were appended twice.

use crate::broadcasts::Broadcasts;
use crate::logs::at_every_change;
use crate::{Verdict, Violation};
use contract::layer::Value;
use contract::node::NodeId;
use contract::service::{Broadcast, Deliver};
use simulator::trace::{Terms, Trace, Undone, What};
use std::collections::BTreeMap;

/// Deliveries: a node delivers only committed messages, and skips none that another node delivers,
/// unless a crash has interrupted its delivery.
pub fn deliveries<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let (view, crashes) = (Broadcasts::of(trace), Crashes::of(trace));
    // The time at which each message is first committed.
    let (mut committed, mut known) = (BTreeMap::new(), 0);
    at_every_change(trace, |moment| {
        for it in &moment.committed[known..] {
            committed.entry(it.entry.message).or_insert(moment.now().at);
        }
        known = moment.committed.len();
        Ok(())
    })?;
    for (node, got) in view.deliveries() {
        let msg = format!("{:?}", got.msg);
        // A node that crashes within the event does not report what it has committed.
        let is_unseen =
            |it: &Crash| it.node == node && trace.records[it.record as usize].at == got.at;
        if committed.get(&*msg).is_none_or(|at| *at > got.at) && !crashes.0.iter().any(is_unseen) {
            let explanation = format!("node {node} delivered {msg}, which no node had committed");
            return Err(Violation { explanation, records: vec![got.record] });
        }
    }
    none_skipped(&view, &crashes)
}

fn none_skipped<M: Value>(view: &Broadcasts<M>, crashes: &Crashes) -> Verdict {
    for &node in view.nodes.keys() {
        let own = records(view, node);
        for &other in view.nodes.keys() {
            let mut skipped = Vec::new();
            for got in view.delivered(other) {
                match got.sent.map(|sent| own[sent]) {
                    Some(None) => skipped.push(got),
                    Some(Some(record)) if skipped.len() > crashes.lost(node) => {
                        let first = skipped[crashes.lost(node)];
                        let explanation = format!(
                            "node {node} delivered {:?} without {:?}, which node {other} delivered before it",
                            got.msg, first.msg
                        );
                        return Err(Violation { explanation, records: vec![first.record, record] });
                    }
                    _ => {}
                }
            }
        }
    }
    Ok(())
}

/// FIFO order: the messages of a node are delivered in the order in which it broadcast them. None
/// is left out, unless its sender or its receiver has crashed since it was broadcast.
pub fn fifo<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let (view, crashes) = (Broadcasts::of(trace), Crashes::of(trace));
    for node in NodeId::all(trace.nodes) {
        let own = records(&view, node);
        for got in view.delivered(node) {
            for (sent, delivered) in view.sent[..got.sent.unwrap_or(0)].iter().zip(&own) {
                let crashed = |node| crashes.between(node, sent.record, got.record);
                let is_overtaken = match delivered {
                    Some(record) => *record > got.record,
                    None => !crashed(sent.by) && !crashed(node),
                };
                if sent.by == got.from && is_overtaken {
                    let explanation = format!(
                        "node {} broadcast {:?} before {:?}, but node {node} delivered {2:?} first",
                        sent.by, sent.msg, got.msg
                    );
                    return Err(Violation { explanation, records: vec![sent.record, got.record] });
                }
            }
        }
    }
    Ok(())
}

/// Checks that these nodes have delivered every message that another node has delivered, or whose sender
/// has not crashed since, unless a crash has interrupted its delivery. Only those count that are `is_committed`.
pub(crate) fn all_delivered<V, M: Value>(
    trace: &Trace<V>,
    nodes: &[NodeId],
    is_committed: &dyn Fn(&M) -> bool,
) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let (view, crashes) = (Broadcasts::of(trace), Crashes::of(trace));
    for &node in nodes {
        let mut may_miss = crashes.lost(node);
        for (number, delivered) in records(&view, node).into_iter().enumerate() {
            let sent = &view.sent[number];
            let is_alive =
                nodes.contains(&sent.by) && !crashes.between(sent.by, sent.record, u64::MAX);
            let is_known = || view.nodes.keys().any(|other| view.has(*other, number));
            if delivered.is_some() || !(is_alive || is_known()) || !is_committed(&sent.msg) {
                continue;
            }
            if may_miss == 0 {
                let explanation = view.lacks_one_of_several(sent, node).unwrap_or_else(|| {
                    format!(
                        "{} is committed, but node {node} never delivers it",
                        view.told_apart(sent)
                    )
                });
                return Err(Violation { explanation, records: vec![sent.record] });
            }
            may_miss -= 1;
        }
    }
    Ok(())
}

/// Returns for each broadcast the record in which the node delivers it.
fn records<M: Value>(view: &Broadcasts<M>, node: NodeId) -> Vec<Option<u64>> {
    let mut records = vec![None; view.sent.len()];
    for got in view.delivered(node) {
        if let Some(sent) = got.sent {
            records[sent] = Some(got.record);
        }
    }
    records
}

struct Crash {
    node: NodeId,
    record: u64,
    /// Number of deliveries that it has interrupted.
    lost: usize,
}

struct Crashes(Vec<Crash>);

impl Crashes {
    fn of<V: Terms>(trace: &Trace<V>) -> Self {
        let mut crashes = Vec::new();
        for (index, record) in (0..).zip(&trace.records) {
            if let What::Crash { undone, .. } = &record.what {
                let lost = undone.iter().filter(|it| matches!(it, Undone::Deliver)).count();
                crashes.push(Crash { node: record.node, record: index, lost });
            }
        }
        Crashes(crashes)
    }

    fn lost(&self, node: NodeId) -> usize {
        self.0.iter().filter(|it| it.node == node).map(|it| it.lost).sum()
    }

    fn between(&self, node: NodeId, from: u64, to: u64) -> bool {
        self.0.iter().any(|it| it.node == node && from < it.record && it.record < to)
    }
}
