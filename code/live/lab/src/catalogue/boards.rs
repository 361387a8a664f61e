//! Reads the state of each algorithm from a run, for its board.

use crate::model::board::{Board, InReport, Moment};
use distsys::draw::Text;
use distsys::draw::board::{self, Buffer, Participant, Phase, WrongMessage};
use distsys::draw::label::short;
use distsys::draw::logs::{self, Log};
use distsys::node::NodeId;
use distsys::sim::printed::Printed;
use distsys::sim::{Record, What};

/// The delivered and the buffered messages.
pub const BUFFERS: Board =
    Board { draw: |moment| buffers(moment, |_| String::new()), reads_packets: false };
/// The same with the vectors of causal broadcast.
pub(super) const VECTORS: Board =
    Board { draw: |moment| buffers(moment, counts), reads_packets: false };
/// Raft's logs and roles.
pub const LOGS: Board = Board { draw: raft, reads_packets: false };
/// The operations on registers, with the first that is not linearizable.
#[doc(hidden)]
pub const OPERATIONS: Board = Board { draw: super::operations::draw, reads_packets: false };
/// The quorums of the last operation and, for a read, of the write before it.
pub(super) const QUORUMS: Board = Board { draw: super::overlap::draw, reads_packets: true };
/// The last transaction of two-phase commit.
pub(super) const VOTES: Board = Board { draw: votes, reads_packets: true };

/// `clock` gets the senders of a node's deliveries, counted by node.
fn buffers(moment: &Moment, clock: fn(&[u64]) -> String) -> Vec<String> {
    let buffer = |state: &&crate::views::stage::NodeState| {
        let node = NodeId(state.node);
        let (mut delivered, mut counts) = (Vec::new(), vec![0; moment.nodes.len()]);
        for record in moment.records.iter().filter(|record| record.node == node) {
            if record.what == What::Recover {
                (delivered, counts) = (Vec::new(), vec![0; moment.nodes.len()]);
            }
            let What::Deliver { indication } = &record.what else { continue };
            let Ok(indication) = Printed::parse(indication) else { continue };
            delivered
                .extend(indication.field("msg").map(|message| stamped(moment, &short(message))));
            let sender = indication.field("from").and_then(|it| it.text().parse::<NodeId>().ok());
            if let Some(count) = sender.and_then(|sender| counts.get_mut(sender.0 as usize)) {
                *count += 1;
            }
        }
        let clock = if state.is == "down" { "down".to_string() } else { clock(&counts) };
        let buffered = state.waits.iter().map(|message| stamped(moment, message)).collect();
        Buffer { name: moment.style.name(node), clock, delivered, buffered }
    };
    let all: Vec<Buffer> = moment.nodes.iter().map(buffer).collect();
    match moment.report {
        Some(report) => {
            vec![board::buffers_within(&all, report.width, &wrong_messages(moment, report))]
        }
        None => vec![board::buffers(&all)],
    }
}

/// Returns the messages whose delivery a verdict cites, and those that wait for ever.
fn wrong_messages(moment: &Moment, report: &InReport) -> Vec<WrongMessage> {
    let cited = report.marked.iter().filter(|_| moment.is_violated()).filter_map(|&index| {
        let Record { node, what: What::Deliver { indication }, .. } = moment.records.get(index)?
        else {
            return None;
        };
        let message = stamped(moment, &short(Printed::parse(indication).ok()?.field("msg")?));
        Some(WrongMessage { row: node.0 as usize, message, is_delivered: true })
    });
    let stuck = report.stuck.iter().map(|(node, message)| WrongMessage {
        row: *node as usize,
        message: stamped(moment, message),
        is_delivered: false,
    });
    cited.chain(stuck).collect()
}

fn counts(counts: &[u64]) -> String {
    format!("⟨{}⟩", counts.iter().map(u64::to_string).collect::<Vec<_>>().join(","))
}

/// Returns a message with its timestamp, if the labels of its packets have one.
fn stamped(moment: &Moment, message: &str) -> String {
    let label = |record: &Record<Text>| match &record.what {
        What::Send { packet, .. } => Some((moment.style.label)(packet)),
        _ => None,
    };
    let is_stamped = |label: &String| {
        label.strip_prefix(message).is_some_and(|it| it.starts_with(" ⟨") || it.starts_with(" @"))
    };
    let has_stamps = moment.style.layers == distsys::draw::Layers::Packets;
    let found = has_stamps.then(|| moment.records.iter().filter_map(label).find(is_stamped));
    found.flatten().unwrap_or_else(|| message.to_string())
}

fn raft(moment: &Moment) -> Vec<String> {
    let log = |state: &&crate::views::stage::NodeState| {
        let node = NodeId(state.node);
        let facts =
            moment.records.iter().rev().filter(|record| record.node == node).find_map(|record| {
                match &record.what {
                    What::Facts { facts } => Some(facts.as_slice()),
                    _ => None,
                }
            });
        // The log of a node that is down is still on its disk.
        let log = Log::of(&moment.style.name(node), facts.unwrap_or_default());
        let role = if state.is == "down" { Some("down".to_string()) } else { log.role.clone() };
        Log { role, commit_length: log.commit_length.or(Some(0)), ..log }
    };
    let all: Vec<Log> = moment.nodes.iter().map(log).collect();
    let Some(report) = moment.report else { return vec![logs::latest(&all), board::roles(&all)] };
    let culprits = moment.is_violated().then(|| super::culprits::of_logs(moment.records, &all));
    logs::within(&all, report.width, &culprits.unwrap_or_default()).into_iter().collect()
}

fn votes(moment: &Moment) -> Vec<String> {
    let begun = moment.records.iter().rev().find_map(|record| match &record.what {
        What::Request { request, .. } => {
            Some(Printed::parse(request).ok()?.find("Begin")?.part(0)?.text())
        }
        _ => None,
    });
    let mut nodes: Vec<Participant> = NodeId::all(moment.nodes.len() as u32)
        .map(|node| Participant { name: moment.style.name(node), ..Participant::default() })
        .collect();
    for record in moment.records {
        let texts = match &record.what {
            What::Store { changes } => changes.as_slice(),
            What::Send { packet, .. } | What::Receive { packet, .. } => {
                std::slice::from_ref(packet)
            }
            _ => continue,
        };
        let is_about = |it: &Printed| it.part(0).map(Printed::text) == begun;
        for value in texts.iter().filter_map(|text| Printed::parse(text).ok()).filter(is_about) {
            note(&mut nodes, record, &value);
        }
    }
    let state = if moment.nodes[1].is == "down" { " (down)" } else { "" };
    let title =
        format!("coordinator{}{state}", begun.map_or(String::new(), |tx| format!(" of {tx}")));
    vec![board::votes(&title, nodes[1].phase, &nodes[2..])]
}

/// Notes a packet or a write of two-phase commit.
fn note(nodes: &mut [Participant], record: &Record<Text>, value: &Printed) {
    let node = &mut nodes[record.node.0 as usize];
    let second = value.part(1);
    match (&record.what, value.name()) {
        (What::Send { .. }, "Vote") => node.vote = node.vote.or(second.and_then(Printed::boolean)),
        (What::Receive { id, .. }, "Vote") => nodes[id.from.0 as usize].is_counted = true,
        (What::Store { .. }, "Ready") => {
            let writes = second.map(Printed::parts).unwrap_or_default();
            node.locks = writes.iter().filter_map(|write| write.field("key").map(short)).collect();
            node.phase = Phase::InDoubt;
        }
        (What::Store { .. }, "Decided" | "Ended") => {
            let commits = second.is_some_and(|outcome| outcome.name() == "Commit");
            node.phase = if commits { Phase::Committed } else { Phase::Aborted };
            node.locks.clear();
        }
        _ => {}
    }
}
