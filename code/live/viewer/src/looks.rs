//! The labels and the board that suit the runs of each scenario.
//!
//! Asking the scenario itself would put all algorithms into the module, so the catalogue names its
//! look. A message that these labels do not recognise gets the general ones.

use catalogue::Look;
use distsys::draw::logs::Log;
use distsys::draw::{Layers, Show, Style, Text, Trace, clock_label, shared_label};
use distsys::node::NodeId;
use distsys::scenarios;
use distsys::sim::What;
use distsys::sim::printed::mentions;
use lab::Board;
use lab::catalogue::boards;

use crate::buffers::can_follow_messages;

/// The changes that the course's atomic commit stores.
const COMMIT_RECORDS: [&str; 5] = ["Asked", "Decided", "Acknowledged", "Ready", "Ended"];

pub(crate) fn style(scenario: &str, trace: &Trace<Text>) -> Style {
    let look = Look::of(scenario);
    let style = match look {
        Look::Raft => scenarios::raft::style(),
        Look::Register => scenarios::registers::style(),
        Look::Store => scenarios::stores::style(&[]),
        Look::Transaction => Style { label: with_units, ..scenarios::transactions::style() },
        Look::TrueTime => scenarios::true_time::style(),
        Look::LogicalClock => scenarios::logical::style(),
        Look::SharedData => Style { label: shared_label, ..Style::default() },
        Look::PhysicalClock => Style { label: clock_label, ..Style::default() },
        Look::Commit => commit(trace),
        // An owner's nodes may store their whole state in each event. The list of events has that.
        Look::General if ["", "own"].contains(&scenario) => {
            Style { show: Show { stores: false, ..Style::default().show }, ..Style::default() }
        }
        Look::General | Look::Headers | Look::Buffers => Style::default(),
    };
    Style {
        // The reader has edited the layer, so the headers that it adds matter.
        layers: if look == Look::Headers { Layers::All } else { Layers::Packets },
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
    (Look::of(scenario) == Look::Buffers && can_follow_messages(trace)).then_some(boards::BUFFERS)
}
