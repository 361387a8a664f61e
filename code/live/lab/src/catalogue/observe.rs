//! Functions that read a run, for challenges and questions.

use crate::model::played::{Played, proof};
use crate::views::stage::NodeState;
use distsys::draw::{Style, Text, Trace};
use distsys::node::NodeId;
use distsys::sim::printed::{Printed, mentions};
use distsys::sim::{Record, What};

/// Returns the message of a request or an indication, if it has one. A string loses its quotes.
pub(super) fn message(text: &str) -> Option<String> {
    let value = Printed::parse(text).ok()?;
    let message = value.field("msg")?;
    Some(message.string().unwrap_or_else(|| message.text().to_string()))
}

/// Returns the messages that a node delivers, in order.
fn delivered_at(played: &Played, node: NodeId) -> Vec<String> {
    let there = played.trace.records.iter().filter(|record| record.node == node);
    let messages = there.filter_map(|record| match &record.what {
        What::Deliver { indication } => message(indication),
        _ => None,
    });
    messages.collect()
}

/// Returns the messages that B delivers, in order.
pub(super) fn delivered(played: &Played) -> Vec<String> {
    delivered_at(played, NodeId(1))
}

/// Removes everything except the packets between nodes. Every record keeps its place.
pub(super) fn without_deliveries(trace: &mut Trace<Text>) {
    for record in &mut trace.records {
        // Without the requests, the picture cannot claim that a message was never delivered.
        if matches!(record.what, What::Deliver { .. } | What::Request { .. }) {
            record.what = What::CancelTimer { timer: String::new() };
        }
    }
}

/// Returns the node with the first delivery.
pub(super) fn first_to_deliver(played: &Played) -> Vec<String> {
    indications(played).take(1).map(|(_, node, _)| node.to_string()).collect()
}

/// All nodes.
pub(super) fn everybody(played: &Played) -> Vec<String> {
    NodeId::all(played.trace.nodes).map(|node| node.to_string()).collect()
}

/// Ends the run before the first vote.
pub(super) fn until_a_vote(trace: &mut Trace<Text>) {
    let vote = |what: &What<Text>| matches!(what, What::Receive { packet, .. } if mentions(packet, "VoteRequest"));
    let first = trace.records.iter().position(|record| vote(&record.what));
    trace.records.truncate(first.unwrap_or(trace.records.len()));
}

/// Returns the records with their indexes.
pub(super) fn records(
    played: &Played,
) -> impl DoubleEndedIterator<Item = (usize, &Record<Text>)> + Clone {
    played.trace.records.iter().enumerate()
}

/// Returns the indications, each with its record and its node.
pub(super) fn indications(played: &Played) -> impl Iterator<Item = (usize, NodeId, Printed<'_>)> {
    records(played).filter_map(|(index, record)| match &record.what {
        What::Deliver { indication } => {
            Some((index, record.node, Printed::parse(indication).ok()?))
        }
        _ => None,
    })
}

/// Returns the requests, each with its record and its node.
pub(super) fn requests(played: &Played) -> impl Iterator<Item = (usize, NodeId, Printed<'_>)> {
    records(played).filter_map(|(index, record)| match &record.what {
        What::Request { request, .. } => Some((index, record.node, Printed::parse(request).ok()?)),
        _ => None,
    })
}

/// Returns the changes of the nodes' states.
pub(super) fn node_states(played: &Played) -> Vec<NodeState> {
    crate::views::stage::node_states(
        &distsys::draw::story::Story::of(&played.trace),
        &Style::default(),
    )
}

/// Returns the first record after which a node buffers this many messages.
pub(super) fn buffers(played: &Played, messages: usize) -> Option<usize> {
    node_states(played).iter().find(|state| state.waits.len() >= messages).map(|state| state.record)
}

/// Returns the last record that shows this guarantee broken, if it is in the trace.
pub(super) fn violation(played: &Played, guarantee: &str) -> Option<usize> {
    let (_, violation) = played.verdicts.iter().find(|(known, _)| known.name == guarantee)?;
    proof(violation.as_ref()).filter(|record| *record < played.trace.records.len())
}

/// Returns the record of the crash from which a node has not recovered before the record `end`.
pub(super) fn down_since(played: &Played, node: NodeId, end: usize) -> Option<usize> {
    let is_change = |it: &Record<Text>| {
        it.node == node && matches!(it.what, What::Crash { .. } | What::Recover)
    };
    let (index, last) =
        records(played).rfind(|(index, record)| *index < end && is_change(record))?;
    (last.what != What::Recover).then_some(index)
}

/// Returns the record of a node's pause, if it lasts to the end.
pub(super) fn paused_since(played: &Played, node: NodeId) -> Option<usize> {
    let (index, last) = records(played).rfind(|(_, it)| {
        it.node == node && matches!(it.what, What::Pause | What::Resume | What::Crash { .. })
    })?;
    (last.what == What::Pause).then_some(index)
}

/// A period in which a link is cut one way.
pub(super) struct Outage {
    pub(super) link: (NodeId, NodeId),
    /// The record of the cut.
    pub(super) begins: usize,
    /// The record of the heal, if there is one.
    pub(super) ends: Option<usize>,
}

/// Returns the outages in the order of their beginnings.
pub(super) fn outages(played: &Played) -> Vec<Outage> {
    let outage = |(begins, cut): (usize, &Record<Text>)| {
        let What::Cut { to } = cut.what else { return None };
        let heal = records(played)
            .skip(begins)
            .find(|(_, it)| it.node == cut.node && it.what == What::Heal { to });
        Some(Outage { link: (cut.node, to), begins, ends: heal.map(|(index, _)| index) })
    };
    records(played).filter_map(outage).collect()
}

/// Returns the number of nodes that are down in the end.
pub(super) fn down(played: &Played) -> u32 {
    NodeId::all(played.trace.nodes)
        .filter(|&node| down_since(played, node, usize::MAX).is_some())
        .count() as u32
}
