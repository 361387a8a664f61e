//! The guarantees that transactions end, and that readers do not hold up writers.

use super::{of_day, operations, positions, stamp};
use crate::shared_data::correct;
use crate::{Verdict, Violation, ms};
use contract::facts::FactValue;
use contract::node::NodeId;
use contract::service::{Invoke, Return, Tx, TxResult};
use simulator::clock::EPOCH;
use simulator::trace::{Terms, Trace, What};
use std::collections::BTreeSet;

/// A snapshot of the future waits: it is not answered before some clock has reached its time. An earlier answer could
/// stay true only if updates waited instead.
pub fn future_reads_wait<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<Tx>, Indication = Return<TxResult>>,
{
    for it in &operations(trace)? {
        let (Some(at), Some(end), Tx::Snapshot { at: Some(_), keys }) =
            (stamp(it), it.returned, &it.call)
        else {
            continue;
        };
        let clocks = trace.records.iter().filter_map(|record| match record.what {
            What::Clock { clock } => Some(clock.read(end.at).latest),
            _ => None,
        });
        if !keys.is_empty() && clocks.chain([EPOCH + end.at]).all(|latest| latest < at) {
            let explanation = format!(
                "a snapshot of the time {} is already answered at {}, so updates must wait until then",
                of_day(at),
                ms(end.at)
            );
            return Err(Violation { explanation, records: positions(&[it]) });
        }
    }
    Ok(())
}

/// Termination, for a database that stores each key at one node, its home. It excuses a transaction only if its own
/// node or the home of one of its keys crashes.
///
/// A liveness property.
pub fn termination_at_homes<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<Tx>, Indication = Return<TxResult>>,
{
    let correct: Vec<_> = correct(trace).collect();
    all_end_unless(trace, |_, tx| match tx {
        Tx::Update { .. } => false,
        Tx::Snapshot { keys, .. } => {
            keys.iter().any(|&key| !correct.contains(&NodeId(u32::from(key) % trace.nodes)))
        }
    })
}

/// Termination, for a database with replicated shards and two-phase commit. It excuses a transaction only if
///
/// - its own node crashes;
/// - half of the nodes crash, or more, so that the shards stop; or
/// - a coordinator has crashed after a shard voted yes, so that the shard is in doubt for good. Each node lists the
///   coordinators that its replicas wait for in the fact `prepared for`.
///
/// A liveness property.
pub fn termination_unless_in_doubt<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<Tx>, Indication = Return<TxResult>>,
{
    let crashed = crashed(trace);
    let is_in_doubt = |node: NodeId| {
        let facts = trace.records.iter().rev().find_map(|record| match &record.what {
            What::Facts { facts } if record.node == node => Some(facts),
            _ => None,
        });
        let fact = facts.into_iter().flatten().find(|fact| fact.name == "prepared for");
        let Some(FactValue::List(coordinators)) = fact.map(|fact| &fact.value) else {
            return false;
        };
        crashed.iter().any(|node| coordinators.contains(&node.to_string()))
    };
    all_end_unless(trace, |node, _| 2 * crashed.len() >= trace.nodes as usize || is_in_doubt(node))
}

/// Returns the nodes that crash, or are paused at the end.
pub fn crashed<V: Terms>(trace: &Trace<V>) -> BTreeSet<NodeId> {
    let correct: Vec<_> = correct(trace).collect();
    NodeId::all(trace.nodes).filter(|node| !correct.contains(node)).collect()
}

/// Every transaction ends, unless its node crashes or it is excused.
fn all_end_unless<V>(trace: &Trace<V>, is_excused: impl Fn(NodeId, &Tx) -> bool) -> Verdict
where
    V: Terms<Request = Invoke<Tx>, Indication = Return<TxResult>>,
{
    let correct: Vec<_> = correct(trace).collect();
    for it in operations(trace)?.iter().filter(|it| it.returned.is_none()) {
        if let Some(node) = it.node.filter(|node| correct.contains(node))
            && !is_excused(node, &it.call)
        {
            let explanation = format!(
                "a transaction that node {node} begins at {} never ends",
                ms(it.invoked.at)
            );
            return Err(Violation { explanation, records: vec![it.invoked.position] });
        }
    }
    Ok(())
}
