//! Guarantees of state machine replication (notes, section 5.3).

use crate::shared_data::{correct, has_crash, plain};
use crate::{Verdict, Violation, ms};
use contract::layer::Value;
use contract::node::{NodeId, PerNode};
use contract::service::{Applied, Perform};
use simulator::trace::{Record, Terms, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

/// Update, and the node that requested it. No node may request the same update twice.
type Asked<U> = (NodeId, U);

/// Same updates, same state: replicas that have applied the same updates have equal states,
/// whatever the order. If all replicas use one order, this means: same prefix, same state.
///
/// A repeated update counts once.
pub fn same_updates_same_state<V, U: Value + Ord, S: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Perform<U>, Indication = Applied<U, S>>,
{
    let mut applied = PerNode::new(trace.nodes, BTreeSet::new());
    let mut states: BTreeMap<BTreeSet<Asked<U>>, (NodeId, &S, u64)> = BTreeMap::new();
    for (index, record) in (0..).zip(&trace.records) {
        let What::Deliver { indication: Applied { from, update, state } } = &record.what else {
            continue;
        };
        applied[record.node].insert((*from, update.clone()));
        let this = (record.node, state, index);
        let &mut (node, other, at) = states.entry(applied[record.node].clone()).or_insert(this);
        if other != state {
            let explanation = format!(
                "at {} node {} is in state {}, but node {node} was in state {} after the same updates",
                ms(record.at),
                record.node,
                plain(state),
                plain(other)
            );
            return Err(Violation { explanation, records: vec![at, index] });
        }
    }
    Ok(())
}

/// One order: for any two replicas, the sequence of updates that one has applied is a prefix of the
/// other's.
pub fn one_order<V, U: Value + Ord, S: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Perform<U>, Indication = Applied<U, S>>,
{
    let mut lengths = PerNode::new(trace.nodes, 0);
    let mut order: Vec<(Asked<U>, NodeId, u64)> = Vec::new();
    for (index, record) in (0..).zip(&trace.records) {
        let What::Deliver { indication: Applied { from, update, .. } } = &record.what else {
            continue;
        };
        let this = (*from, update.clone());
        let position = lengths[record.node];
        lengths[record.node] += 1;
        match order.get(position) {
            None => order.push((this, record.node, index)),
            Some((other, ..)) if *other == this => {}
            Some(((_, other), node, at)) => {
                let explanation = format!(
                    "at {} node {} applies {update:?} as update {}, whereas node {node} applied {other:?}",
                    ms(record.at),
                    record.node,
                    position + 1
                );
                return Err(Violation { explanation, records: vec![*at, index] });
            }
        }
    }
    Ok(())
}

/// A replica applies only requested updates, and each of them once.
pub fn applied_as_asked<V, U: Value + Ord, S: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Perform<U>, Indication = Applied<U, S>>,
{
    let mut asked = BTreeSet::new();
    let mut applied = BTreeSet::new();
    for (index, record) in (0..).zip(&trace.records) {
        let (node, at) = (record.node, ms(record.at));
        let broken = |what: String| Err(Violation { explanation: what, records: vec![index] });
        match &record.what {
            What::Request { request: Perform(update), .. } => {
                asked.insert((node, update));
            }
            What::Deliver { indication: Applied { from, update, .. } } => {
                if !asked.contains(&(*from, update)) {
                    let what =
                        format!("at {at} node {node} applies {update:?} as if from node {from}");
                    return broken(format!("{what}, which had not asked for it"));
                }
                if !applied.insert((node, *from, update)) {
                    return broken(format!("at {at} node {node} applies {update:?} again"));
                }
            }
            _ => {}
        }
    }
    Ok(())
}

/// Convergence: eventually all correct replicas have applied the same updates, and are therefore
/// in the same state.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn convergence<V, U: Value + Ord, S: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Perform<U>, Indication = Applied<U, S>>,
{
    let applied = applied(trace);
    for (node, updates) in &applied {
        for (other, theirs) in &applied {
            if let Some(update) = updates.iter().find(|it| !theirs.contains(it)) {
                let (by, update) = update;
                let explanation = format!(
                    "node {node} has applied {update:?} from {by}, but node {other} never does"
                );
                let applies_it = |record: &Record<V>| match &record.what {
                    What::Deliver { indication } => {
                        record.node == *node
                            && indication.from == *by
                            && indication.update == **update
                    }
                    _ => false,
                };
                let application = trace.records.iter().position(applies_it);
                let records = Vec::from_iter(application.map(|index| index as u64));
                return Err(Violation { explanation, records });
            }
        }
    }
    Ok(())
}

/// A correct node eventually applies every update that it was asked for.
///
/// A liveness property, like [convergence].
pub fn all_applied<V, U: Value + Ord, S: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Perform<U>, Indication = Applied<U, S>>,
{
    let applied = applied(trace);
    for (index, record) in (0..).zip(&trace.records) {
        if let What::Request { request: Perform(update), .. } = &record.what
            && let Some(own) = applied.get(&record.node)
            && !own.contains(&(record.node, update))
        {
            let explanation = format!("node {} never applies its own {update:?}", record.node);
            return Err(Violation { explanation, records: vec![index] });
        }
    }
    Ok(())
}

/// If no node crashes, eventually all nodes have applied [all updates](all_applied) of [all
/// nodes](convergence).
pub fn all_without_crash<V, U: Value + Ord, S: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Perform<U>, Indication = Applied<U, S>>,
{
    if has_crash(trace) {
        return Ok(());
    }
    convergence(trace).and_then(|()| all_applied(trace))
}

/// Returns the updates that each correct node has applied at the end.
fn applied<V, U: Value + Ord, S: Value>(trace: &Trace<V>) -> BTreeMap<NodeId, BTreeSet<Asked<&U>>>
where
    V: Terms<Request = Perform<U>, Indication = Applied<U, S>>,
{
    let mut applied = BTreeMap::new();
    for node in correct(trace) {
        applied.insert(node, BTreeSet::new());
    }
    for record in &trace.records {
        if let What::Deliver { indication: Applied { from, update, .. } } = &record.what
            && let Some(updates) = applied.get_mut(&record.node)
        {
            updates.insert((*from, update));
        }
    }
    applied
}
