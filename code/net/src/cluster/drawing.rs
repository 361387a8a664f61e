//! Style of the drawings of runs on real processes.

use figures::label::{label_by, words};
use figures::story::Flight;
use figures::{Show, Style};
use simulator::printed::{Printed, satisfies};
use simulator::{Text, Trace, What};

/// Names of Raft's packets.
const PACKETS: [&str; 7] = [
    "LogRequest",
    "LogResponse",
    "PreVoteRequest",
    "PreVoteResponse",
    "VoteRequest",
    "VoteResponse",
    "Forward",
];

/// Returns the style, in which packets without log entries are faint, and those from a node to itself are left out.
pub fn style() -> Style {
    let show = Show { timers: false, stores: false, choices: false, facts: false };
    let quiet = |text: &str| satisfies(text, is_quiet);
    let label = |text: &str| label_by(text, &packet_label);
    let omit = |flight: &Flight| flight.id.from == flight.id.to;
    Style { show, label, quiet, omit, width: 26, ..Style::default() }
}

/// Removes the clocks from the trace. Real clocks differ from the simulator's by decades, which
/// tells a reader nothing.
pub fn without_clocks(mut trace: Trace<Text>) -> Trace<Text> {
    for record in &mut trace.records {
        if matches!(record.what, What::Clock { .. }) {
            record.what = What::Facts { facts: Vec::new() };
        }
    }
    trace
}

/// Returns whether a packet is a heartbeat or an acknowledgement.
fn is_quiet(packet: &Printed) -> bool {
    let is_heartbeat = packet.find_field("suffix").is_some_and(|it| it.parts().is_empty());
    is_heartbeat || packet.find("LogResponse").is_some()
}

/// Returns the label of one of Raft's packets, which is its name and the operations in it, or of a completed write.
fn packet_label(packet: &Printed) -> Option<String> {
    if packet.find_field("result").is_some_and(|it| it.name() == "Done") {
        return Some("return ok".to_string());
    }
    let name = words(PACKETS.into_iter().find(|name| *name == packet.name())?);
    Some(match operations(packet).as_slice() {
        [] => name,
        operations => format!("{name}: {}", operations.join(", ")),
    })
}

/// Returns the operations in a value, as clients type them: `append x 1`. Each is paired with its id.
fn operations(value: &Printed) -> Vec<String> {
    match value.parts() {
        [id, call] if id.name() == "OpId" => {
            let argument = |it: &Printed| it.string().unwrap_or_else(|| it.text().to_string());
            let mut words = vec![call.name().to_lowercase()];
            words.extend(call.parts().iter().map(argument));
            vec![words.join(" ")]
        }
        parts => parts.iter().flat_map(operations).collect(),
    }
}
