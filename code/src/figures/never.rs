//! Finds the messages that arrived at a destination but were never delivered there.
//!
//! A trace does not show whether such a message remained buffered or was discarded.

use super::label::{contains, message, sender};
use contract::node::NodeId;
use simulator::printed::Printed;
use simulator::trace::{Text, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

/// Returns the receipts that brought a message for the first time to a node that never delivers it.
///
/// Considers only messages that an application asked to send, and only packets directly from the node that was asked.
/// Other cases are uncertain.
pub(super) fn find(trace: &Trace<Text>) -> BTreeSet<usize> {
    let wishes = wishes(trace);
    let delivered = delivered(trace, &wishes);
    let mut missing: BTreeMap<(NodeId, NodeId), Vec<&SendRequest>> = BTreeMap::new();
    let mut found = BTreeSet::new();
    for (index, record) in trace.records.iter().enumerate() {
        let What::Receive { id, packet } = &record.what else { continue };
        let missing = missing.entry((id.from, id.to)).or_insert_with(|| {
            let from = id.from.to_string();
            let is_missing = |wish: &&SendRequest| {
                let heard = |from| delivered.contains(&(id.to, from, wish.message));
                wish.is_for(id.to) && !heard(Some(from.as_str())) && !heard(None)
            };
            wishes.get(&id.from).into_iter().flatten().filter(is_missing).collect()
        });
        let before = missing.len();
        missing.retain(|wish| wish.index > index || !contains(packet, wish.message));
        if missing.len() < before {
            found.insert(index);
        }
    }
    found
}

/// A request to send a message to one node, or to all.
struct SendRequest<'a> {
    index: usize,
    to: Option<&'a str>,
    message: &'a str,
}

impl SendRequest<'_> {
    fn is_for(&self, node: NodeId) -> bool {
        self.to.is_none_or(|to| to == node.to_string())
    }
}

/// Returns the requests to send, by the node that received them.
fn wishes(trace: &Trace<Text>) -> BTreeMap<NodeId, Vec<SendRequest<'_>>> {
    let mut wishes: BTreeMap<NodeId, Vec<SendRequest>> = BTreeMap::new();
    for (index, record) in trace.records.iter().enumerate() {
        let What::Request { request, .. } = &record.what else { continue };
        let Ok(request) = Printed::parse(request) else { continue };
        let Some(message) = request.field("msg").map(Printed::text) else { continue };
        let to = request.field("to").map(Printed::text);
        // Ignore numbers, because a packet can contain them for other reasons.
        if message.chars().any(char::is_alphabetic) {
            wishes.entry(record.node).or_default().push(SendRequest { index, to, message });
        }
    }
    wishes
}

/// Returns the node, the sender if it is known, and the message of each delivery.
///
/// The sender is unknown if a delivery names one that was never asked to send the message. The picture shows such a
/// delivery all the same, and must not deny it.
fn delivered<'a>(
    trace: &'a Trace<Text>,
    wishes: &BTreeMap<NodeId, Vec<SendRequest>>,
) -> BTreeSet<(NodeId, Option<&'a str>, &'a str)> {
    let asked: BTreeSet<(String, &str)> = wishes
        .iter()
        .flat_map(|(node, wishes)| wishes.iter().map(|wish| (node.to_string(), wish.message)))
        .collect();
    let deliveries = trace.records.iter().filter_map(|record| match &record.what {
        What::Deliver { indication } => {
            let message = message(indication);
            let was_asked = |from: &&str| asked.contains(&(from.to_string(), message));
            Some((record.node, sender(indication).filter(was_asked), message))
        }
        _ => None,
    });
    deliveries.collect()
}
