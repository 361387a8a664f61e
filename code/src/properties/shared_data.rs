//! Functions that the properties of replicated data share.

use contract::node::{NodeId, PerNode};
use simulator::printed::Printed;
use simulator::trace::{Terms, Trace, Undone, What};

use std::collections::BTreeSet;
use std::fmt::Debug;

/// Returns the nodes that never crash and are not paused at the end.
pub(crate) fn correct<V: Terms>(trace: &Trace<V>) -> impl Iterator<Item = NodeId> + use<V> {
    let mut away = PerNode::new(trace.nodes, false);
    let mut crashed = PerNode::new(trace.nodes, false);
    for record in &trace.records {
        match record.what {
            What::Crash { .. } => crashed[record.node] = true,
            What::Pause => away[record.node] = true,
            What::Resume => away[record.node] = false,
            _ => {}
        }
    }
    let is_correct = move |node: &NodeId| !crashed[*node] && !away[*node];
    NodeId::all(trace.nodes).filter(is_correct)
}

/// Returns the nodes that are up and not paused at the end of the trace.
pub(crate) fn up_in_the_end<V: Terms>(trace: &Trace<V>) -> BTreeSet<NodeId> {
    let mut up = BTreeSet::new();
    up.extend(listed_as_up(trace));
    up
}

/// Like [`up_in_the_end`], but returns a list, which takes less code to compile.
pub(crate) fn listed_as_up<V: Terms>(trace: &Trace<V>) -> Vec<NodeId> {
    let mut up = PerNode::new(trace.nodes, true);
    for record in &trace.records {
        match record.what {
            What::Crash { .. } | What::Pause => up[record.node] = false,
            What::Recover | What::Resume => up[record.node] = true,
            _ => {}
        }
    }
    up.nodes().filter(|&node| up[node]).collect()
}

/// Returns the nodes that are up at the end, and whose last indications show their state.
pub(crate) fn lasting<V: Terms>(trace: &Trace<V>) -> impl Iterator<Item = NodeId> + use<V> {
    let mut up = listed_as_up(trace);
    for record in trace.records.iter().filter(|record| hides_state(&record.what)) {
        up.retain(|&node| node != record.node);
    }
    up.into_iter()
}

/// Returns whether this is a crash that prevented an indication or a write, so that the two may disagree.
pub(crate) fn hides_state<V: Terms>(what: &What<V>) -> bool {
    let matters = |it: &Undone| matches!(it, Undone::Deliver | Undone::Store | Undone::TornStore);
    matches!(what, What::Crash { undone, .. } if undone.iter().any(matters))
}

/// Returns whether any node crashed.
pub(crate) fn has_crash<V: Terms>(trace: &Trace<V>) -> bool {
    trace.records.iter().any(|record| matches!(record.what, What::Crash { .. }))
}

/// Describes a value without its outer type: `Some(1)` is `1`, and `Account { pence: 5 }` is `5 pence`.
pub(crate) fn plain(value: &impl Debug) -> String {
    let text = format!("{value:?}");
    let Ok(value) = Printed::parse(&text) else { return text };
    let part = |part: &Printed| match part.key() {
        "" => part.text().to_string(),
        field => format!("{field}: {}", part.text()),
    };
    match (value.name(), value.parts()) {
        ("None", []) => "nothing".to_string(),
        ("", _) | (_, []) => text.clone(),
        (_, [only])
            if !only.key().is_empty() && only.parts().iter().all(|it| it.key().is_empty()) =>
        {
            format!("{} {}", only.text(), only.key())
        }
        (_, parts) => parts.iter().map(part).collect::<Vec<_>>().join(", "),
    }
}

/// The description of the value `None`, which a removal leaves under its key.
pub(crate) const TOMBSTONE: &str = "a tombstone (the value None)";

/// Lists the values that a key has: `1 and 2`, or `nothing` if it has not even a tombstone.
pub(crate) fn listed(values: &[impl Debug]) -> String {
    let values = values.iter().map(plain);
    let values: Vec<_> =
        values.map(|it| if it == "nothing" { TOMBSTONE.to_string() } else { it }).collect();
    if values.is_empty() { "nothing".to_string() } else { values.join(" and ") }
}
