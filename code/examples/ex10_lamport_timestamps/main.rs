// Exercise 10: the Lamport timestamp of every event in the run.

use distsys::clock::Lamport;
use distsys::clock::happens_before::{Event, happens_before};
use distsys::clock::logical::stamp;
use distsys::layer::NodeId;

/// The events at A, B, C and D, in order.
const RUN: &[&[&str]] = &[
    &["send m1", "send m2", "send m3", "receive m7", "send m8"],
    &["receive m1", "send m4", "send m5", "receive m8", "receive m9"],
    &["receive m2", "receive m5", "send m6", "send m7", "send m9"],
    &["receive m3", "receive m4", "receive m6"],
];

pub(crate) fn main() {
    let (names, events) = (RUN.concat(), events(RUN));
    let clocks = vec![Lamport::new(); RUN.len()];
    let times = stamp(clocks, &events).expect("no message may arrive before it is sent");
    for (i, event) in events.iter().enumerate() {
        println!("{}  {:10}  {:2}", event.node, names[i], times[i]);
    }

    for (a, b) in happens_before(&events).pairs() {
        assert!(times[a] < times[b], "a → b should imply L(a) < L(b)");
    }
}

/// Lists the events node by node, and links each receive event to its send event.
fn events(run: &[&[&str]]) -> Vec<Event> {
    let names = run.concat();
    let send_of = |message| {
        let send = format!("send {message}");
        names.iter().position(|name| *name == send).expect("a received message must be sent")
    };
    let mut events = Vec::new();
    for (node, steps) in (0..).map(NodeId).zip(run) {
        for step in *steps {
            events.push(Event { node, received: step.strip_prefix("receive ").map(send_of) });
        }
    }
    events
}
