//! The view of one node: the part of a run that it can observe, and thus everything that it can
//! know.

use contract::node::{NodeId, Time};
use simulator::trace::{Terms, Trace, What};

/// Event or effect at a node, with its time.
pub type Seen<V> = (Time, What<V>);

/// Returns all events and effects of the node, in order. A node cannot tell apart two runs in which
/// its view is the same.
///
/// Times are true times. Runs whose clocks differ need more care.
pub fn view<V: Terms>(trace: &Trace<V>, node: NodeId) -> Vec<Seen<V>>
where
    What<V>: Clone,
{
    let of_node = trace.records.iter().filter(|record| record.node == node);
    let seen = of_node.filter(|record| {
        let what = &record.what;
        // A node sees neither the fate of packets in flight nor faults of its own.
        matches!(
            what,
            What::Start
                | What::Request { .. }
                | What::Receive { .. }
                | What::Timeout { .. }
                | What::Recover
        ) || record.is_effect()
            || matches!(what, What::Choose { .. })
    });
    seen.map(|record| (record.at, record.what.clone())).collect()
}
