//! Guarantees of a replicated log (section 6.2, beyond the course).

use crate::logs::{State, at_every_change};
use crate::{Verdict, Violation};
use contract::layer::Value;
use contract::node::{NodeId, PerNode};
use contract::service::{LogCall, LogEvent, OpId};
use simulator::printed::Entry;
use simulator::trace::{Terms, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

pub use crate::log_members::{changes_once, old_terms_ignored, quorums_of_members};
pub use crate::log_progress::{no_backlog, termination};

/// One log: all nodes deliver the same message at each length, and no node skips a message. A node
/// never returns to an earlier state, except after a crash, when it begins anew. No message is in the log
/// more often than it was appended, and a restored state is one that was given for this length.
pub fn one_log<V, M: Value, S: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = LogCall<M, S>, Indication = LogEvent<M, S>>,
{
    let log = agreed(trace)?;
    nothing_invented(trace)?;
    let mut reached = PerNode::new(trace.nodes, 0);
    for (index, node, event) in events(trace) {
        let before = reached[node];
        let explanation = match event {
            None => {
                reached[node] = 0;
                continue;
            }
            Some(LogEvent::Deliver { length, .. }) => {
                reached[node] = *length;
                match log.range(before + 1..).next() {
                    Some((next, _)) if next == length => continue,
                    _ => format!("node {node} delivers entry {length} after entry {before}"),
                }
            }
            Some(LogEvent::Restore { length, .. }) => {
                reached[node] = *length;
                if *length > before {
                    continue;
                }
                format!("node {node} goes back from entry {before} to {length}")
            }
            Some(_) => continue,
        };
        return Err(Violation { explanation, records: vec![index] });
    }
    Ok(())
}

/// Checks that every entry and every restored state goes back to a request.
fn nothing_invented<V, M: Value, S: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = LogCall<M, S>, Indication = LogEvent<M, S>>,
{
    let (mut appended, mut states, mut lengths) = (Vec::new(), Vec::new(), BTreeSet::new());
    for (index, record) in (0..).zip(&trace.records) {
        let node = record.node;
        let explanation = match &record.what {
            What::Request { request: LogCall::Append(msg), .. } => {
                appended.push((node, msg));
                continue;
            }
            What::Request { request: LogCall::Compact { length, state }, .. } => {
                states.push((length, state));
                continue;
            }
            What::Deliver { indication: LogEvent::Deliver { length, from, msg } }
                if lengths.insert(length) =>
            {
                if let Some(place) = appended.iter().position(|it| *it == (*from, msg)) {
                    appended.remove(place);
                    continue;
                }
                format!("the log has {msg:?} more often than node {from} appended it")
            }
            What::Deliver { indication: LogEvent::Restore { length, state } }
                if !states.contains(&(length, state)) =>
            {
                format!(
                    "node {node} restores a state that no node was given for log length {length}"
                )
            }
            _ => continue,
        };
        return Err(Violation { explanation, records: vec![index] });
    }
    Ok(())
}

/// Returns the message at each length, with the record that delivered it first. Fails if two nodes
/// deliver different messages there.
fn agreed<V, M: Value, S: Value>(trace: &Trace<V>) -> Result<BTreeMap<u64, (u64, &M)>, Violation>
where
    V: Terms<Request = LogCall<M, S>, Indication = LogEvent<M, S>>,
{
    let mut log: BTreeMap<u64, (u64, &M)> = BTreeMap::new();
    for (index, node, event) in events(trace) {
        if let Some(LogEvent::Deliver { length, msg, .. }) = event {
            let &mut (first, other) = log.entry(*length).or_insert((index, msg));
            if other != msg {
                let explanation = format!(
                    "node {node} delivers {msg:?} as entry {length}, where another node has {other:?}"
                );
                return Err(Violation { explanation, records: vec![first, index] });
            }
        }
    }
    Ok(log)
}

/// Fresh reads: when a read is ready at a node, the node has delivered every entry that any node
/// had delivered when the read was requested.
pub fn fresh_reads<V, M: Value, S: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = LogCall<M, S>, Indication = LogEvent<M, S>>,
{
    let mut reached = PerNode::new(trace.nodes, 0);
    // The greatest length that a node has delivered, and the record of that delivery.
    let mut most = (0, 0);
    let mut begun: BTreeMap<OpId, (u64, (u64, u64))> = BTreeMap::new();
    for (index, record) in (0..).zip(&trace.records) {
        let node = record.node;
        match &record.what {
            What::Request { request: LogCall::Read(op), .. } => {
                begun.insert(*op, (index, most));
            }
            What::Crash { .. } => reached[node] = 0,
            What::Deliver { indication: LogEvent::Ready(op) } => {
                let Some(&(first, (needed, delivery))) = begun.get(op) else { continue };
                if reached[node] < needed {
                    let explanation = format!(
                        "node {node} reads after entry {}, although entry {needed} was delivered before the read began",
                        reached[node]
                    );
                    return Err(Violation { explanation, records: vec![delivery, first, index] });
                }
            }
            What::Deliver { indication: LogEvent::Deliver { length, .. } } => {
                reached[node] = *length;
                if *length > most.0 {
                    most = (*length, index);
                }
            }
            What::Deliver { indication: LogEvent::Restore { length, .. } } => {
                reached[node] = *length;
            }
            _ => {}
        }
    }
    Ok(())
}

/// Compaction: once a node has delivered the first entries and received a snapshot of the state
/// after them, these entries are no longer in its log.
pub fn compaction<V, M: Value, S: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = LogCall<M, S>, Indication = LogEvent<M, S>>,
{
    let mut reached = PerNode::new(trace.nodes, 0);
    let mut wanted = PerNode::new(trace.nodes, (0, 0));
    let mut last = PerNode::new(trace.nodes, State::default());
    for (index, record) in (0..).zip(&trace.records) {
        let node = record.node;
        match &record.what {
            What::Crash { .. } => (reached[node], wanted[node]) = (0, (0, 0)),
            What::Facts { facts } => {
                last[node] = last[node].next(index, (node, record.at), facts)?;
            }
            What::Deliver {
                indication: LogEvent::Deliver { length, .. } | LogEvent::Restore { length, .. },
            } => reached[node] = *length,
            What::Request { request: LogCall::Compact { length, .. }, .. }
                if wanted[node].0 < *length && *length <= reached[node] =>
            {
                wanted[node] = (*length, index);
            }
            _ => {}
        }
    }
    for (node, &(length, index)) in wanted.iter() {
        let State { log, record, .. } = &last[node];
        if let Some(entry) = log.iter().take(length as usize).find(|entry| !entry.is_replaced()) {
            let explanation = format!(
                "node {node} was given the state at log length {length}, but its log still holds {entry}"
            );
            return Err(Violation { explanation, records: vec![index, *record] });
        }
    }
    Ok(())
}

/// A short log: a node keeps at most eight committed entries. The no-ops of new leaders do not count, because the
/// application never sees them.
pub fn short_log<V: Terms>(trace: &Trace<V>) -> Verdict {
    const MOST: usize = 8;
    at_every_change(trace, |moment| {
        let now = moment.now();
        let counts = |entry: &&Entry| !entry.is_replaced() && !entry.is_no_op();
        let kept = now.committed().iter().filter(counts).count();
        if kept <= MOST {
            return Ok(());
        }
        let explanation = format!(
            "node {} does not compact its log, which holds {kept} committed entries",
            moment.node
        );
        Err(Violation { explanation, records: vec![now.record] })
    })
}

/// Returns the indications, and `None` for each crash, with the record and the node.
fn events<V, M: Value, S: Value>(
    trace: &Trace<V>,
) -> impl Iterator<Item = (u64, NodeId, Option<&LogEvent<M, S>>)>
where
    V: Terms<Request = LogCall<M, S>, Indication = LogEvent<M, S>>,
{
    (0..).zip(&trace.records).filter_map(|(index, record)| match &record.what {
        What::Deliver { indication } => Some((index, record.node, Some(indication))),
        What::Crash { .. } => Some((index, record.node, None)),
        _ => None,
    })
}
