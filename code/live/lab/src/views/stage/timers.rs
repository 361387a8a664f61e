//! The timers that the stage draws as arcs, and that a reader can let expire.

use distsys::draw::{Style, Text, Trace};
use distsys::node::{NodeId, Time};
use distsys::sim::printed::Printed;
use distsys::sim::{EventId, What};
use serde::Serialize;

/// One setting of a timer.
#[derive(Clone, Debug, Serialize)]
pub struct Timer {
    /// Its name, for moves.
    pub id: String,
    /// Its name, for readers.
    pub says: String,
    /// Its node.
    pub node: u32,
    /// When it was set.
    pub set: Time,
    /// When it would expire.
    pub due: Time,
    /// When it expired, or was set again or cancelled.
    pub ends: Option<Time>,
    #[serde(skip)]
    name: String,
}

/// Returns all settings of timers that concern a reader.
pub(super) fn timers(trace: &Trace<Text>, style: &Style) -> Vec<Timer> {
    let mut timers: Vec<Timer> = Vec::new();
    let mut running: Vec<usize> = Vec::new();
    for record in &trace.records {
        let name = match &record.what {
            What::SetTimer { timer, .. }
            | What::CancelTimer { timer }
            | What::Timeout { timer, .. } => Some(timer),
            What::Crash { .. } => None,
            _ => continue,
        };
        running.retain(|&index| {
            let timer = &mut timers[index];
            let ends = timer.node == record.node.0 && name.is_none_or(|name| *name == timer.name);
            timer.ends = ends.then_some(record.at);
            !ends
        });
        if let What::SetTimer { timer, ordinal, due } = &record.what
            && let Some(says) = timer_name(timer, style)
        {
            let id = EventId::Timer { node: record.node, timer: timer.clone(), ordinal: *ordinal }
                .to_string();
            running.push(timers.len());
            timers.push(Timer {
                id,
                says,
                node: record.node.0,
                set: record.at,
                due: *due,
                ends: None,
                name: timer.clone(),
            });
        }
    }
    timers
}

/// Names a timer. One that only keeps time has no name: it would mean nothing to let it expire early.
pub(crate) fn timer_name(timer: &str, style: &Style) -> Option<String> {
    let parsed = Printed::parse(timer).ok()?;
    let mut timer = &parsed;
    while let Some((_, inner)) = timer.layer() {
        timer = inner;
    }
    let peer =
        timer.part(0).and_then(|it| it.text().parse::<NodeId>().ok()).map(|node| style.name(node));
    Some(match (timer.name(), peer) {
        ("Heartbeat" | "Beat" | "Waited" | "Dawn" | "Message", _) => return None,
        ("Election", _) => "election timer".to_string(),
        ("Resend", Some(peer)) => format!("retransmission timer for {peer}"),
        ("Silence", Some(peer)) => format!("timeout for {peer}"),
        ("Votes", _) => "timeout for the votes".to_string(),
        ("Acks" | "OpId", _) => "retry timer".to_string(),
        _ => format!("timer {}", (style.label)(timer.text())),
    })
}
