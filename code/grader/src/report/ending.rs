//! Describes the end of a run that breaks a liveness guarantee: how long the grader has waited, and how replicas came
//! to differ.

use distsys::draw::story::Times;
use distsys::node::{NodeId, SECONDS};
use distsys::scenarios::Run;
use distsys::sim::printed::Printed;
use distsys::sim::trace::{Text, Trace, What};
use distsys::spec::Violation;
use std::collections::BTreeSet;

/// Returns sentences about the end of the run, and the records to which they refer.
pub(crate) fn describe(
    run: &Run,
    guarantee: &str,
    violation: &Violation,
    trace: &Trace<Text>,
) -> (String, Vec<usize>) {
    let waited = format!(
        "After the last request or fault, the grader waited for at least {} s of simulated time.",
        run.patience() / SECONDS
    );
    let has_replicas = guarantee.starts_with("shared_map") || guarantee.starts_with("shared_text");
    match has_replicas.then(|| divergence(&violation.explanation, trace)).flatten() {
        Some((why, records)) => (format!("{waited}\n{why}"), records),
        None => (waited, Vec::new()),
    }
}

/// Returns the nodes that an explanation names.
pub(crate) fn named(explanation: &str, nodes: u32) -> Vec<NodeId> {
    NodeId::all(nodes).filter(|node| explanation.contains(&format!("node {node}"))).collect()
}

/// Explains why the two nodes of an explanation end with different values, if they do.
fn divergence(explanation: &str, trace: &Trace<Text>) -> Option<(String, Vec<usize>)> {
    let [one, other] = named(explanation, trace.nodes)[..] else { return None };
    let (mut writes, mut shown) = (Vec::new(), [Vec::new(), Vec::new()]);
    // A text has no keys, so all of its edits count.
    let counts = |text: &str| {
        let has_key =
            |it: &Printed| it.field("key").is_none_or(|key| explanation.contains(key.text()));
        Printed::parse(text).is_ok_and(|it| it.name() != "Read" && has_key(&it))
    };
    for (index, record) in trace.records.iter().enumerate() {
        match (&record.what, [one, other].iter().position(|it| *it == record.node)) {
            (What::Request { request, .. }, _) if counts(request) => writes.push(index),
            (What::Deliver { indication }, Some(side)) if counts(indication) => {
                shown[side].push((index, indication));
            }
            _ => {}
        }
    }
    let [ours, theirs] = shown.map(|mut values| {
        values.dedup_by_key(|(_, value)| *value);
        values.pop()
    });
    (ours.map(|it| it.1) != theirs.map(|it| it.1)).then_some(())?;
    let missed = writes.iter().rev().find_map(|&write| {
        let reached = reached(trace, write);
        Some((write, [one, other].into_iter().find(|node| !reached.contains(node))?))
    });
    let why = match missed.map(|(write, node)| (&trace.records[write], node)) {
        Some((write, node)) => format!(
            "{node} cannot know of {}'s write at {}, because no chain of packets leads from there to {node}.",
            write.node,
            Times::of(trace).ms(write.at)
        ),
        None => format!(
            "{one} and {other} differ, although packets have reached them from each writer since its last write. Either these packets lack a write, or the two nodes merge the same writes into different results."
        ),
    };
    let last_changes = ours.into_iter().chain(theirs).map(|it| it.0);
    Some((why, last_changes.chain(missed.map(|it| it.0)).collect()))
}

/// Returns the nodes with an event that this record happens before.
fn reached(trace: &Trace<Text>, from: usize) -> BTreeSet<NodeId> {
    let (mut nodes, mut packets) = (BTreeSet::from([trace.records[from].node]), BTreeSet::new());
    for record in &trace.records[from..] {
        match record.what {
            What::Send { id, .. } if nodes.contains(&id.from) => {
                _ = packets.insert((id.from, id.to, id.ordinal));
            }
            What::Receive { id, .. } if packets.contains(&(id.from, id.to, id.ordinal)) => {
                _ = nodes.insert(id.to);
            }
            _ => {}
        }
    }
    nodes
}
