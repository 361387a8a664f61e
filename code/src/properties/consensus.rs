//! Guarantees of consensus (notes, section 6.1), for each instance separately.

use crate::{Verdict, Violation};
use contract::layer::Value;
use contract::node::NodeId;
use contract::service::{Decide, Instance, Propose};
use simulator::trace::{Terms, Trace, What};
use std::collections::BTreeSet;

// ANCHOR: uniform_agreement
/// Uniform agreement: no two nodes decide differently, not even if one of them crashes
/// later.
pub fn uniform_agreement<V, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Propose<T>, Indication = Decide<T>>,
{
    let view = Decisions::of(trace);
    for one in &view.decided {
        let differs = |it: &&NodeValue<T>| it.instance == one.instance && it.value != one.value;
        if let Some(other) = view.decided.iter().find(differs) {
            let what = format!("node {} decided {:?}", other.node, other.value);
            return Err(one.violates("decided", &format!("and {what}"), &[other.record]));
        }
    }
    Ok(())
}
// ANCHOR_END: uniform_agreement

/// Validity: a decided value was proposed before, in the same instance.
pub fn validity<V, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Propose<T>, Indication = Decide<T>>,
{
    let view = Decisions::of(trace);
    for one in &view.decided {
        let names = |it: &NodeValue<T>| {
            (it.instance, &it.value) == (one.instance, &one.value) && it.record < one.record
        };
        if !view.proposed.iter().any(names) {
            return Err(one.violates(
                "decided",
                "which no node had proposed in that instance",
                &[],
            ));
        }
    }
    Ok(())
}

/// Integrity: a node decides at most once in each instance.
pub fn integrity<V, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Propose<T>, Indication = Decide<T>>,
{
    let view = Decisions::of(trace);
    let mut seen = BTreeSet::new();
    for one in &view.decided {
        if !seen.insert((one.node, one.instance)) {
            return Err(one.violates(
                "decided",
                "but it had already decided in that instance",
                &[],
            ));
        }
    }
    Ok(())
}

/// Termination: if a correct node proposes in an instance, or any node decides there, every
/// correct node eventually decides there. A node is correct if it never crashes.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn termination<V, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Propose<T>, Indication = Decide<T>>,
{
    let view = Decisions::of(trace);
    let proposed = view.proposed.iter().filter(|it| view.correct.contains(&it.node));
    let has =
        |node, instance| view.decided.iter().any(|it| (it.node, it.instance) == (node, instance));
    for one in proposed.chain(&view.decided) {
        if let Some(node) = view.correct.iter().find(|&&node| !has(node, one.instance)) {
            let what = format!("but node {node} never decided in that instance");
            return Err(one.violates("proposed or decided", &what, &[]));
        }
    }
    Ok(())
}

/// [Termination](termination), for algorithms on a broadcast that tolerates no crash: checked only
/// in runs without one.
///
/// A liveness property.
pub fn termination_without_crash<V, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Propose<T>, Indication = Decide<T>>,
{
    if Decisions::of(trace).has_crash { Ok(()) } else { termination(trace) }
}

/// Proposals and decisions in a trace.
struct Decisions<T> {
    proposed: Vec<NodeValue<T>>,
    decided: Vec<NodeValue<T>>,
    /// Nodes that never crash and are not paused at the end.
    correct: BTreeSet<NodeId>,
    has_crash: bool,
}

/// Value that a node proposed or decided.
struct NodeValue<T> {
    record: u64,
    node: NodeId,
    instance: Instance,
    value: T,
}

impl<T: Value> Decisions<T> {
    fn of<V>(trace: &Trace<V>) -> Self
    where
        V: Terms<Request = Propose<T>, Indication = Decide<T>>,
    {
        let correct = NodeId::all(trace.nodes).collect();
        let mut view =
            Decisions { proposed: Vec::new(), decided: Vec::new(), correct, has_crash: false };
        let mut crashed = BTreeSet::new();
        for (record, it) in (0..).zip(&trace.records) {
            let node = it.node;
            match &it.what {
                What::Request { request: Propose { instance, value }, .. } => {
                    let (instance, value) = (*instance, value.clone());
                    view.proposed.push(NodeValue { record, node, instance, value });
                }
                What::Deliver { indication: Decide { instance, value } } => {
                    let (instance, value) = (*instance, value.clone());
                    view.decided.push(NodeValue { record, node, instance, value });
                }
                What::Crash { .. } => {
                    crashed.insert(node);
                    view.correct.remove(&node);
                }
                What::Pause => {
                    view.correct.remove(&node);
                }
                What::Resume if !crashed.contains(&node) => {
                    view.correct.insert(node);
                }
                _ => {}
            }
        }
        view.has_crash = !crashed.is_empty();
        view
    }
}

impl<T: Value> NodeValue<T> {
    fn violates(&self, did: &str, but: &str, others: &[u64]) -> Violation {
        Violation {
            explanation: format!(
                "node {} {did} {:?} in instance {}, {but}",
                self.node, self.value, self.instance
            ),
            records: [others, &[self.record]].concat(),
        }
    }
}
