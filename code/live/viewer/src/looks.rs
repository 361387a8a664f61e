//! The labels and the board that suit the runs of each scenario.
//!
//! Asking the scenario itself would put all algorithms into the module. A scenario that is not listed gets the general
//! labels, and so does a message that its scenario's labels do not recognise.

use distsys::draw::logs::Log;
use distsys::draw::{Layers, Show, Style, Text, Trace, clock_label, shared_label};
use distsys::node::NodeId;
use distsys::scenarios;
use distsys::sim::What;
use distsys::sim::printed::mentions;
use lab::Board;
use lab::catalogue::boards;

use crate::buffers::can_follow_messages;

/// The scenarios whose nodes hold messages back until it is their turn.
const WITH_BUFFERS: [&str; 4] =
    ["fifo-link", "fifo-broadcast", "causal-broadcast", "lamport-total-order"];

/// The changes that the course's atomic commit stores.
const COMMIT_RECORDS: [&str; 5] = ["Asked", "Decided", "Acknowledged", "Ready", "Ended"];

pub(crate) fn style(scenario: &str, trace: &Trace<Text>) -> Style {
    let style = match scenario {
        "key-value" | "raft" | "raft-check-quorum" | "raft-members" | "raft-options"
        | "raft-practical" => scenarios::raft::style(),
        "abd" | "abd-multi-writer" | "compare-and-swap" | "local-copy" | "quorum"
        | "read-repair" => scenarios::registers::style(),
        "anti-entropy" | "anti-entropy-multi-value" => scenarios::stores::style(&[]),
        "commit-wait" | "small-spanner" => {
            Style { label: with_units, ..scenarios::transactions::style() }
        }
        "true-time" => scenarios::true_time::style(),
        "lamport-clock" | "lamport-clock-on-disk" | "vector-clock" => scenarios::logical::style(),
        "multi-value-map" | "operation-map" | "state-map" | "sequence" | "text"
        | "transformation" => Style { label: shared_label, ..Style::default() },
        "ntp" => Style { label: clock_label, ..Style::default() },
        "two-phase-commit" | "fault-tolerant-commit" => commit(trace),
        // An owner's nodes may store their whole state in each event. The list of events has that.
        "" | "own" => {
            Style { show: Show { stores: false, ..Style::default().show }, ..Style::default() }
        }
        _ => Style::default(),
    };
    Style {
        // The reader has edited the layer, so the headers that it adds matter.
        layers: if scenario == "reliable-link" { Layers::All } else { Layers::Packets },
        show: Show { choices: false, ..style.show },
        // This keeps the timeouts that have no effect, which may be the bug.
        goes_on: true,
        ..style
    }
}

/// Returns the lessons' label of a transaction. They write a timestamp as `t = 9.88`, and a report as any other time.
fn with_units(text: &str) -> String {
    let label = (scenarios::transactions::style().label)(text);
    let Some((before, time)) = label.split_once("t = ") else { return label };
    let (time, after) = time.split_at(time.find([',', '?']).unwrap_or(time.len()));
    format!("{before}{time} ms{after}")
}

/// Returns the style of atomic commit. The lessons' labels would read any vote other than `true` as "no".
fn commit(trace: &Trace<Text>) -> Style {
    let is_known = |change: &String| COMMIT_RECORDS.iter().any(|name| mentions(change, name));
    let knows_records = trace.records.iter().all(|record| match &record.what {
        What::Store { changes } => changes.iter().all(is_known),
        _ => true,
    });
    let course = scenarios::commit::style(&[]);
    let general = Style::default();
    Style {
        // Verdicts and states name the nodes by their letters.
        names: NodeId::all(trace.nodes).map(|node| with_roles(node, trace)).collect(),
        label: general.label,
        doubt: if knows_records { course.doubt } else { general.doubt },
        ..course
    }
}

/// Names a node with the roles that it has in this run of atomic commit. A workload may let any node be a client.
fn with_roles(node: NodeId, trace: &Trace<Text>) -> String {
    let has = |is_sign: fn(&What<Text>) -> bool| {
        trace.records.iter().any(|record| record.node == node && is_sign(&record.what))
    };
    let roles = [
        has(|what| matches!(what, What::Request { .. })).then_some("client"),
        has(|what| matches!(what, What::Deliver { indication } if mentions(indication, "Decided"))
            || matches!(what, What::Store { changes } if changes.iter().any(|it| mentions(it, "Asked"))))
        .then_some("coordinator"),
    ];
    match roles.into_iter().flatten().collect::<Vec<_>>().join(", ") {
        roles if roles.is_empty() => node.to_string(),
        roles => format!("{node} ({roles})"),
    }
}

/// Returns the board of a run. Boards that read packets are not used, because an edit may change what a packet means.
pub(crate) fn board(scenario: &str, trace: &Trace<Text>) -> Option<Board> {
    let has_logs = trace.records.iter().any(|record| match &record.what {
        What::Facts { facts } => Log::of("", facts).commit_length.is_some(),
        _ => false,
    });
    if has_logs {
        return Some(boards::LOGS);
    }
    (WITH_BUFFERS.contains(&scenario) && can_follow_messages(trace)).then_some(boards::BUFFERS)
}
