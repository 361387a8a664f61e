//! The board of the quorum lab. A read is shown with a write that ended before it began, because only then must a
//! replica in both quorums have answered with that value or a newer one.

use crate::model::board::Moment;
use distsys::draw::board::{self, QuorumSet};
use distsys::draw::label::short;
use distsys::node::NodeId;
use distsys::sim::What;
use distsys::sim::printed::Printed;

/// A read or a write.
struct Operation<'a> {
    id: &'a str,
    client: NodeId,
    written: Option<&'a str>,
    begins: usize,
    /// The record of its result, and the value that a read returns.
    end: Option<(usize, Option<String>)>,
    /// The replicas that answered before its end, each with the value that it reported to a read.
    answers: Vec<(usize, Option<String>)>,
}

pub(super) fn draw(moment: &Moment) -> Vec<String> {
    let all = operations(moment);
    let read = all.last().filter(|it| it.written.is_none());
    let precedes = |write: &Operation| {
        read.is_none_or(|read| write.end.as_ref().is_some_and(|end| end.0 < read.begins))
    };
    let write = all.iter().rfind(|it| it.written.is_some() && precedes(it));
    let replica = |(node, stored): (usize, Option<String>)| {
        let answer = read.and_then(|read| read.answers.iter().rfind(|it| it.0 == node));
        let says = match answer.filter(|answer| answer.1 != stored) {
            _ if moment.nodes[node].is == "down" => "down".to_string(),
            Some((_, answer)) => format!("said {}", answer.as_deref().unwrap_or("–")),
            None => stored.map_or("–".to_string(), |value| format!("x = {value}")),
        };
        (moment.style.name(NodeId(node as u32)), says)
    };
    let replicas: Vec<_> = stored(moment).into_iter().enumerate().map(replica).collect();
    let unwritten = if read.is_some() { "no write ended before this read" } else { "no write yet" };
    let (write, read) =
        (quorum(moment, write, unwritten), quorum(moment, read, "no read since then"));
    vec![board::overlap(&replicas, &write, &read)]
}

fn value(holder: &Printed) -> Option<String> {
    holder.find("Some")?.part(0).map(short)
}

/// Returns the value that each replica has stored.
fn stored(moment: &Moment) -> Vec<Option<String>> {
    let mut values = vec![None; moment.nodes.len()];
    for record in moment.records {
        let What::Store { changes } = &record.what else { continue };
        for change in changes.iter().filter_map(|change| Printed::parse(change).ok()) {
            if let Some(has) = change.find("Has") {
                values[record.node.0 as usize] = value(has);
            }
        }
    }
    values
}

fn operations<'a>(moment: &Moment<'a>) -> Vec<Operation<'a>> {
    let mut all: Vec<Operation> = Vec::new();
    for (index, record) in moment.records.iter().enumerate() {
        let (What::Request { request: text, .. }
        | What::Receive { packet: text, .. }
        | What::Deliver { indication: text }) = &record.what
        else {
            continue;
        };
        let Ok(parsed) = Printed::parse(text) else { continue };
        let Some(id) = parsed.find("OpId").map(Printed::text) else { continue };
        let client = record.node;
        let open =
            all.iter_mut().rfind(|it| (it.id, it.client) == (id, client) && it.end.is_none());
        match (&record.what, open) {
            (What::Request { .. }, _) => {
                let written = parsed.find("Set").and_then(|it| it.part(1)).map(Printed::text);
                all.push(Operation {
                    id,
                    client,
                    written,
                    begins: index,
                    end: None,
                    answers: Vec::new(),
                });
            }
            (What::Receive { id, .. }, Some(open)) => {
                let answer = parsed.find(if open.written.is_some() { "Ok" } else { "Answer" });
                open.answers.extend(answer.map(|it| (id.from.0 as usize, value(it))));
            }
            (_, Some(open)) => open.end = Some((index, value(&parsed))),
            (_, None) => {}
        }
    }
    all
}

fn quorum(moment: &Moment, operation: Option<&Operation>, otherwise: &str) -> QuorumSet {
    let Some(Operation { client, written, end, answers, .. }) = operation else {
        return QuorumSet { title: otherwise.to_string(), members: Vec::new() };
    };
    let says = match (written, end) {
        (Some(value), None) => format!("write of {value} waits for a quorum"),
        (Some(value), Some(_)) => format!("write of {value} is done"),
        (None, None) => "read waits for a quorum".to_string(),
        (None, Some((_, got))) => format!("read returns {}", got.as_deref().unwrap_or("nothing")),
    };
    let members = answers.iter().map(|(replica, _)| *replica).collect();
    QuorumSet { title: format!("{}'s {says}", moment.style.name(*client)), members }
}
