//! Functions that read a run, for challenges and questions.

use crate::intervention::{Asked, Intervention};
use crate::play::{Played, proof};
use crate::stage::Scene;
use crate::state::State;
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

/// Returns the first record in which a node leads, and this node.
fn first_leader(trace: &Trace<Text>) -> Option<(usize, NodeId)> {
    let mut records = trace.records.iter().enumerate();
    records.find_map(|(index, record)| match &record.what {
        What::Facts { facts } if facts.iter().any(|fact| fact.is_leader()) => {
            Some((index, record.node))
        }
        _ => None,
    })
}

/// Returns the first leader.
pub(super) fn winner(played: &Played) -> Vec<String> {
    first_leader(&played.trace).map(|(_, node)| node.to_string()).into_iter().collect()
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

/// Whether something of this kind happened.
pub(super) fn any(played: &Played, kind: impl Fn(&What<Text>) -> bool) -> bool {
    played.trace.records.iter().any(|record| kind(&record.what))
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

/// Returns the reader's requests.
pub(super) fn asked_by_reader(state: &State) -> impl Iterator<Item = &Asked> {
    state.interventions.iter().filter_map(|(_, it)| match it {
        Intervention::Ask(asked) => Some(asked),
        Intervention::Move(_) => None,
    })
}

/// Returns the changes of the nodes' states.
pub(super) fn scenes(played: &Played) -> Vec<Scene> {
    crate::stage::scenes(&distsys::draw::story::Story::of(&played.trace), &Style::default())
}

/// Returns the first record after which a node buffers this many messages.
pub(super) fn buffers(played: &Played, messages: usize) -> Option<usize> {
    scenes(played).iter().find(|scene| scene.waits.len() >= messages).map(|scene| scene.record)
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

/// Returns the number of nodes that are down in the end.
pub(super) fn down(played: &Played) -> u32 {
    NodeId::all(played.trace.nodes)
        .filter(|&node| down_since(played, node, usize::MAX).is_some())
        .count() as u32
}
