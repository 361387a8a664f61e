//! Sections 3.3 and 4.1: happens-before and logical clocks. The two generals of section 2.1 share their module.

use super::observe::{asked_by_reader, indications};
use super::{Chapter, Goal, Lab, Zoo, all, asks, generals};
use crate::challenge::Progress;
use crate::play::Played;
use crate::state::State;
use distsys::clock::{Lamport, Vector};
use distsys::draw::Style;
use distsys::draw::label::{label_by, short};
use distsys::node::names::{A, B, C};
use distsys::node::{NodeId, SECONDS};
use distsys::scenarios::logical;
use distsys::sim::What;
use distsys::sim::printed::{Form, Printed};

/// The labs of sections 2.1, 3.3 and 4.1.
pub const EVENTS: Chapter = Chapter {
    name: "events",
    labs: &[generals::TWO_GENERALS, LAMPORT, VECTOR, HAPPENS_BEFORE],
    explorers: &[],
    scenarios: || all([logical::scenarios, generals::scenarios]),
    opened: || {
        let lamport = logical::lamport("lamport-clock", "Lamport clock", |_| Lamport::new());
        generals::scenarios()
            .into_iter()
            .chain([lamport, logical::vector("vector-clock", Vector::new)])
            .collect()
    },
    judge: None,
    zoo: Some(Zoo::of(&[(zoo::topic("logical"), zoo::broken::logical)])),
};

const LAMPORT: Lab = Lab {
    name: "lamport-clock",
    caption: "Each node counts its events, and every message carries the sender's count.",
    scenario: "lamport-clock",
    rivals: &["vector-clock"],
    parameters: &[
        ("nodes", &[3, 4], 3),
        ("messages", &[1, 2, 3], 2),
        ("pattern", &[0, 4, 6, 8], 8),
    ],
    faults: &[("delay", &["1ms..20ms", "4ms", "heavy:10ms"]), ("loss", &["0%", "20%"])],
    first: ["messages", "delay"],
    menu: "delay=4ms",
    until: 2 * SECONDS,
    asks: asks::CLOCKS,
    style: |style| Style { label: |text| label_by(text, &|it| with_stamps(it, true)), ..style },
    hides: |what| matches!(what, What::Request { .. }),
    goals: &[Goal {
        name: "lamport-jump",
        says: "Make a clock jump by 4 or more in a single event.",
        hint: "Select a node and let it take several local steps. How do the others find out?",
        learnt: "A receiver takes the maximum of its own count and the message's, and adds 1. So a timestamp orders events, but does not count them.",
        by_settings: false,
        progress: jump,
    }],
    ..Lab::PLAIN
};

const VECTOR: Lab = Lab {
    name: "vector-clock",
    caption: "Each node keeps a vector that counts the events it knows about, with one entry per node.",
    scenario: "vector-clock",
    rivals: &["lamport-clock"],
    goals: &[Goal {
        name: "vector-through-another",
        says: "Raise A's entry in C's vector, without a message from A to C.",
        hint: "Select A, and send a message to B. What does B's next message carry?",
        learnt: "A message carries its sender's whole vector. C's vector now counts an event at A, so that event happened before C's.",
        by_settings: false,
        progress: through_another,
    }],
    ..LAMPORT
};

const HAPPENS_BEFORE: Lab = Lab {
    name: "happens-before",
    caption: "Click an event in the diagram to see its past, its future, and the events that are concurrent with it.",
    rivals: &[],
    style: |style| Style { label: |text| label_by(text, &|it| with_stamps(it, false)), ..style },
    hides: |what| matches!(what, What::Deliver { .. }),
    goals: &[Goal {
        name: "before-through-another",
        says: "Make a new event at A happen before an event at C, without a message from A to C.",
        hint: "Select A, and send a message to B. Then think about when B must send its own.",
        learnt: "Happens-before is transitive: a chain of messages is enough. An event that is merely earlier in time is still concurrent.",
        by_settings: false,
        progress: through_another,
    }],
    ..VECTOR
};

/// Labels the requests, packets and events of a clock, with or without their timestamps.
fn with_stamps(value: &Printed, is_stamped: bool) -> Option<String> {
    let stamp = |time: &Printed| match time.form() {
        _ if !is_stamped => String::new(),
        Form::List => {
            format!("⟨{}⟩", time.parts().iter().map(Printed::text).collect::<Vec<_>>().join(","))
        }
        _ => format!("time {}", time.text()),
    };
    Some(match (value.name(), value.parts()) {
        ("Stamped", _) => stamp(value.field("time")?),
        ("Local", _) => "local step".to_string(),
        ("Send", [_, message]) => format!("send {}", short(message)),
        ("", [_, message]) if !is_stamped => short(message),
        ("", [time, _]) => stamp(time),
        _ => return None,
    })
}

fn jump(state: &State, played: &Played) -> Progress {
    let (mut clocks, mut longest, mut met) = (vec![0; played.trace.nodes as usize], 0, None);
    for (record, node, event) in indications(played) {
        let time: u64 = event.field("time").and_then(Printed::number).unwrap_or(0);
        let step = time.saturating_sub(std::mem::replace(&mut clocks[node.0 as usize], time));
        longest = longest.max(step);
        met = met.or((step >= 4).then_some(record));
    }
    let sent = asked_by_reader(state).any(|asked| asked.peer != asked.node);
    Progress::of(
        met,
        &[(
            sent && longest < 4,
            "No receiver was far enough behind. A clock jumps to one more than the count in the message.",
        )],
    )
}

/// Finds the receipt at C of a message that B sent after it had received one of the reader's from A.
fn through_another(state: &State, played: &Played) -> Progress {
    let is_readers = |event: &Printed| {
        event.field("msg").and_then(Printed::string).is_some_and(|it| it.starts_with('m'))
    };
    let from = |event: &Printed, node: NodeId| {
        event.field("from").is_some_and(|it| it.text() == node.to_string())
    };
    let (mut heard, mut passed_on, mut met) = (false, Vec::new(), None);
    for (record, node, event) in indications(played).filter(|(.., event)| is_readers(event)) {
        let message = event.field("msg").map(Printed::text);
        heard |= node == B && from(&event, A);
        if node == B && heard && event.field("to").is_some() {
            passed_on.push(message);
        }
        met = met
            .or((node == C && from(&event, B) && passed_on.contains(&message)).then_some(record));
    }
    let sent = |from, to| asked_by_reader(state).any(|it| (it.node, it.peer) == (from, to));
    Progress::of(
        met,
        &[
            (
                heard && sent(B, C) && passed_on.is_empty(),
                "B sent its message before A's had arrived, so the two are concurrent. Let B send again now.",
            ),
            (sent(A, C), "That was a message from A to C. Can the information take another route?"),
        ],
    )
}
