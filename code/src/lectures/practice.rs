//! The run of exercises 10, 12 and 13, and small executions that can be drawn as runs.

use super::arrivals;
use super::causality::{played, short_label, stamped, without_requests};
use crate::causality::angled;
use algorithms::clock::logical::{ClockRequest, Happened, Stamped, Timestamps};
use contract::layer::names::{A, B, C, D};
use contract::layer::{Layer, MILLIS, NodeId, Value};
use figures::Style;
use figures::label::label_by;
use properties::causality::{Event, Stamps};
use properties::executions::in_time;
use simulator::{Node, PacketId, Record, Script, Text, Trace, TraceOf, What, WorldOf};
use std::collections::BTreeMap;

/// The nine messages: name, sender, receiver, time of sending and time of arrival, in milliseconds.
pub const MESSAGES: [(&str, NodeId, NodeId, u64, u64); 9] = [
    ("m1", A, B, 0, 3),
    ("m2", A, C, 5, 11),
    ("m3", A, D, 10, 19),
    ("m4", B, D, 18, 24),
    ("m5", B, C, 23, 26),
    ("m6", C, D, 31, 34),
    ("m7", C, A, 36, 42),
    ("m8", A, B, 47, 50),
    ("m9", C, B, 52, 55),
];

/// Plays the run of exercises 10, 12 and 13: four nodes with this clock exchange nine messages.
pub fn practice<T: Value, N>(clock: &N) -> TraceOf<Timestamps<T, &'static str>>
where
    N: Node + Layer<Implements = Timestamps<T, &'static str>>,
{
    let mut of_link: BTreeMap<(NodeId, NodeId), u64> = BTreeMap::new();
    let mut script = Script::calm();
    for (_, from, to, _, received) in MESSAGES {
        let ordinal = of_link.entry((from, to)).or_default();
        *ordinal += 1;
        script.fates.extend(arrivals(&[(from, to, *ordinal, Some(received))]).fates);
    }
    let mut world = WorldOf::new(0, vec![clock.clone(); 4]).with_script(script);
    for (msg, from, to, sent, _) in MESSAGES {
        world.request_at(sent * MILLIS, from, ClockRequest::Send { to, msg });
    }
    played(world)
}

/// Returns the name of each event of the run, such as `send m1` or `receive m1`, in the order of [`Stamps`].
pub fn event_names<T: Value>(trace: &TraceOf<Timestamps<T, &'static str>>) -> Vec<String> {
    let name = |record: &u64| match indication(trace, *record).map(|told| &told.event) {
        Some(Happened::Sent { msg, .. }) => format!("send {msg}"),
        Some(Happened::Received { msg, .. }) => format!("receive {msg}"),
        Some(Happened::Local) | None => "local".to_string(),
    };
    Stamps::of(trace).records.iter().map(name).collect()
}

/// Returns the clock's indication about the event of this record.
fn indication<'a, T: Value>(
    trace: &'a TraceOf<Timestamps<T, &'static str>>,
    record: u64,
) -> Option<&'a Stamped<T, &'static str>> {
    trace.records.iter().find_map(|other| match &other.what {
        What::Deliver { indication } if other.cause == Some(record) => Some(indication),
        _ => None,
    })
}

/// Plays the same run and prepares it for drawing.
pub fn practice_drawn<T: Value, N>(clock: &N) -> Trace<Text>
where
    N: Node + Layer<Implements = Timestamps<T, &'static str>>,
{
    without_requests(&practice(clock).text())
}

/// Options for drawing the run: messages with their timestamps, and the timestamp beside each event.
pub fn practice_style() -> Style {
    let label = |text: &str| {
        label_by(text, &|value| match value.name() {
            "Stamped" => value.field("time").map(angled),
            _ => Some(short_label(value.text(), true)),
        })
    };
    Style { label, ..stamped() }
}

/// Returns the letter that names an event in a drawing.
pub fn letter(event: usize) -> String {
    char::from(b'a' + (event % 26) as u8).to_string()
}

/// Returns an execution as a run that can be drawn. Its events are 10 ms apart, and each is labelled with its letter
/// and the text of `note`. Returns `None` if the execution is impossible.
pub fn drawn(nodes: u32, events: &[Event], note: impl Fn(usize) -> String) -> Option<Trace<Text>> {
    let mut trace = Trace::new(nodes);
    let mut packets: BTreeMap<usize, PacketId> = BTreeMap::new();
    for (time, event) in (0..).zip(in_time(events)?) {
        let Event { node, received } = events[event];
        let mut record = |cause, what| {
            trace.records.push(Record { at: time * 10 * MILLIS, node, cause, what });
            trace.records.len() as u64 - 1
        };
        if let Some(id) = received.and_then(|send| packets.remove(&send)) {
            record(None, What::Receive { id, packet: String::new() });
        }
        record(None, What::Deliver { indication: format!("{}{}", letter(event), note(event)) });
        let receiver = events.iter().find(|other| other.received == Some(event));
        if let Some(&Event { node: to, .. }) = receiver {
            let ordinal = event as u64 + 1;
            let id = PacketId { from: node, to, ordinal, copy: 0 };
            record(None, What::Send { id, packet: String::new() });
            packets.insert(event, id);
        }
    }
    Some(trace)
}
