// Exercise 13: conclusions about the order of two events from their timestamps alone.

use distsys::clock::happens_before::{Event, happens_before};
use distsys::clock::logical::stamp;
use distsys::clock::{Lamport, Vector, VectorTime};
use distsys::layer::NodeId;
use std::cmp::Ordering;

/// The events at A, B, C and D, in order.
const RUN: &[&[&str]] = &[
    &["send m1", "send m2", "send m3", "receive m7", "send m8"],
    &["receive m1", "send m4", "send m5", "receive m8", "receive m9"],
    &["receive m2", "receive m5", "send m6", "send m7", "send m9"],
    &["receive m3", "receive m4", "receive m6"],
];

/// The messages whose send events are compared.
const PAIRS: [(&str, &str); 3] = [("m2", "m3"), ("m3", "m5"), ("m5", "m9")];

/// Returns the conclusion from the Lamport timestamps of two distinct events.
pub(crate) fn by_lamport(a: u64, b: u64, same_node: bool) -> &'static str {
    match a.cmp(&b) {
        Ordering::Less if same_node => "a -> b",
        Ordering::Greater if same_node => "b -> a",
        Ordering::Less => "not b -> a, so either a -> b or a || b",
        Ordering::Greater => "not a -> b, so either b -> a or a || b",
        Ordering::Equal => "a || b",
    }
}

/// Returns the conclusion from the vector timestamps of two distinct events.
pub(crate) fn by_vectors(a: &VectorTime, b: &VectorTime) -> &'static str {
    match a.partial_cmp(b) {
        Some(Ordering::Less) => "a -> b",
        Some(Ordering::Greater) => "b -> a",
        _ => "a || b",
    }
}

fn main() {
    let (events, nodes) = (events(), RUN.len());
    let times = stamp(vec![Lamport::new(); nodes], &events).expect("the run is possible");
    let vectors = stamp(vec![Vector::new(nodes as u32); nodes], &events).expect("it is possible");
    let before = happens_before(&events);
    for (first, second) in PAIRS {
        let (a, b) = (send_of(first), send_of(second));
        let (node_a, node_b) = (events[a].node, events[b].node);
        let from_lamport = by_lamport(times[a], times[b], node_a == node_b);
        let from_vectors = by_vectors(&vectors[a], &vectors[b]);
        println!("a = send({first}) at {node_a}, b = send({second}) at {node_b}");
        println!("  Lamport  {} and {}: {from_lamport}", times[a], times[b]);
        println!("  vectors  {} and {}: {from_vectors}", vectors[a], vectors[b]);

        assert_eq!(from_vectors == "a -> b", before.holds(a, b), "vectors should reveal a -> b");
        assert_eq!(from_vectors == "b -> a", before.holds(b, a), "vectors should reveal b -> a");
        assert!(from_lamport != "a -> b" || before.holds(a, b), "Lamport should not mislead");
    }
}

/// Returns the index of the event that sends a message.
fn send_of(message: &str) -> usize {
    let send = format!("send {message}");
    RUN.concat().iter().position(|name| *name == send).expect("the message must be sent")
}

/// Lists the events node by node, and links each receive event to its send event.
fn events() -> Vec<Event> {
    let mut events = Vec::new();
    for (node, steps) in (0..).map(NodeId).zip(RUN) {
        for step in *steps {
            events.push(Event { node, received: step.strip_prefix("receive ").map(send_of) });
        }
    }
    events
}
