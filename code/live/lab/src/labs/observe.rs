//! Functions that read a run, for challenges and questions.

use crate::play::Played;
use distsys::draw::story::Story;
use distsys::draw::{Text, Trace};
use distsys::layer::Fact;
use distsys::node::NodeId;
use distsys::sim::What;
use distsys::sim::marks::marks;
use distsys::sim::printed::{Printed, mentions};

/// Returns the message of a request or an indication, if it has one. A string loses its quotes.
fn message(text: &str) -> Option<String> {
    let value = Printed::parse(text).ok()?;
    let message = value.field("msg")?;
    Some(message.string().unwrap_or_else(|| message.text().to_string()))
}

/// Returns the messages that a node delivers, in order.
pub(super) fn delivered_at(played: &Played, node: NodeId) -> Vec<String> {
    let there = played.whole.records.iter().filter(|record| record.node == node);
    let messages = there.filter_map(|record| match &record.what {
        What::Deliver { indication } => message(indication),
        _ => None,
    });
    messages.collect()
}

/// Returns the messages that any node is asked to send, in order.
pub(super) fn asked(played: &Played) -> Vec<String> {
    let requests = played.whole.records.iter().filter_map(|record| match &record.what {
        What::Request { request, .. } => message(request),
        _ => None,
    });
    requests.collect()
}

/// Whether a node is asked for anything.
pub(super) fn asked_at(played: &Played, node: NodeId) -> bool {
    let asks = |what: &What<Text>| matches!(what, What::Request { .. });
    played.whole.records.iter().any(|record| record.node == node && asks(&record.what))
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

/// How often a situation came about.
pub(super) fn times(played: &Played, mark: &str) -> u64 {
    marks(&played.whole).get(mark).copied().unwrap_or(0)
}

/// Whether something of this kind happened. Unlike [`times`], it adds next to nothing to a module.
pub(super) fn happened(played: &Played, kind: impl Fn(&What<Text>) -> bool) -> bool {
    played.whole.records.iter().any(|record| kind(&record.what))
}

/// Whether two nodes believed at the same time that they lead.
pub(super) fn two_leaders(played: &Played) -> bool {
    let mut leaders = Vec::new();
    played.whole.records.iter().any(|record| {
        let leads = match &record.what {
            What::Facts { facts } => facts.iter().any(Fact::is_leader),
            What::Crash { .. } => false,
            _ => return false,
        };
        leaders.retain(|leader| *leader != record.node);
        leaders.extend(leads.then_some(record.node));
        leaders.len() > 1
    })
}

/// Whether a message was received, and delivered later or not yet.
pub(super) fn holds_back(played: &Played) -> bool {
    let story = Story::of(&played.whole);
    !story.held.is_empty() || !story.never.is_empty()
}

/// Returns the first node that crashed, if another node delivers something after that.
pub(super) fn outlived(played: &Played) -> Option<NodeId> {
    let records = &played.whole.records;
    let crash = records.iter().position(|record| matches!(record.what, What::Crash { .. }))?;
    let down = records[crash].node;
    let tells = |what: &What<Text>| matches!(what, What::Deliver { .. });
    let goes_on = records[crash..].iter().any(|record| record.node != down && tells(&record.what));
    goes_on.then_some(down)
}

/// Whether the guarantee of that name is broken.
pub(super) fn breaks(played: &Played, guarantee: &str) -> bool {
    played.verdicts.iter().any(|(known, broken)| known.name == guarantee && broken.is_some())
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
    first_leader(&played.whole).map(|(_, node)| node.to_string()).into_iter().collect()
}

/// All nodes.
pub(super) fn everybody(played: &Played) -> Vec<String> {
    NodeId::all(played.whole.nodes).map(|node| node.to_string()).collect()
}

/// Ends the run before the first vote.
pub(super) fn until_a_vote(trace: &mut Trace<Text>) {
    let vote = |what: &What<Text>| matches!(what, What::Receive { packet, .. } if mentions(packet, "VoteRequest"));
    let first = trace.records.iter().position(|record| vote(&record.what));
    trace.records.truncate(first.unwrap_or(trace.records.len()));
}

/// The highest term of a leader.
pub(super) fn last_term(played: &Played) -> u64 {
    let terms = played.whole.records.iter().filter_map(|record| match &record.what {
        What::Facts { facts } if facts.iter().any(|fact| fact.is_leader()) => {
            facts.iter().find_map(|fact| fact.term())
        }
        _ => None,
    });
    terms.max().unwrap_or(0)
}

/// Whether some indication has a value of this name.
pub(super) fn indicates(played: &Played, name: &str) -> bool {
    played.whole.records.iter().any(
        |record| matches!(&record.what, What::Deliver { indication } if mentions(indication, name)),
    )
}
