//! What CheckQuorum adds to Raft. A leader without a quorum breaks no other guarantee while the partition lasts.

use crate::{Verdict, Violation, ms};
use contract::facts::Fact;
use contract::node::{NodeId, PerNode, SECONDS, Time};
use simulator::trace::{Terms, Trace, What};

/// A check may have just been passed when the links fail, so this is more than two election timeouts of up to 2 s.
const LONGEST_WITHOUT_QUORUM: Time = 5 * SECONDS;

/// A leader steps down if it has not heard from a quorum of all nodes, counting itself, for five seconds.
///
/// It excuses a node that has been paused or slow, because its timers may be late.
pub fn deaf_leader_resigns<V: Terms>(trace: &Trace<V>) -> Verdict {
    let mut leads_since: PerNode<Option<Time>> = PerNode::new(trace.nodes, None);
    let mut last_heard = PerNode::new(trace.nodes, PerNode::<Time>::new(trace.nodes, 0));
    let mut is_excused = PerNode::new(trace.nodes, false);
    for (index, record) in (0..).zip(&trace.records) {
        let (node, at) = (record.node, record.at);
        match &record.what {
            What::Facts { facts } if facts.iter().any(Fact::is_leader) => {
                leads_since[node].get_or_insert(at);
            }
            What::Facts { .. } | What::Crash { .. } => leads_since[node] = None,
            What::Pause | What::Slow { .. } => is_excused[node] = true,
            What::Receive { id, .. } => last_heard[node][id.from] = at,
            What::Timeout { .. } if !is_excused[node] => {
                let Some(start) = at.checked_sub(LONGEST_WITHOUT_QUORUM) else { continue };
                let is_heard = |it: &NodeId| *it == node || last_heard[node][*it] >= start;
                let heard = NodeId::all(trace.nodes).filter(is_heard).count();
                let is_leader = leads_since[node].is_some_and(|since| since < start);
                if is_leader && 2 * heard <= trace.nodes as usize {
                    let explanation = format!(
                        "node {node} still leads at {}, although it has not heard from a quorum since {}",
                        ms(at),
                        ms(start)
                    );
                    return Err(Violation { explanation, records: vec![index] });
                }
            }
            _ => {}
        }
    }
    Ok(())
}
