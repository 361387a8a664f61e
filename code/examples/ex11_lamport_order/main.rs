// Exercise 11: ordering events by Lamport timestamp, and then by node, is a causal order.

use distsys::clock::Lamport;
use distsys::clock::happens_before::{Event, Relation, happens_before};
use distsys::clock::logical::stamp;
use distsys::layer::names::{A, B, C};

/// C sends a message to B, which then sends one to A.
const EVENTS: &[Event] = &[
    Event { node: C, received: None },    // e0 sends
    Event { node: C, received: None },    // e1 is a local event
    Event { node: B, received: Some(0) }, // e2 receives from e0
    Event { node: B, received: None },    // e3 sends
    Event { node: A, received: None },    // e4 is a local event
    Event { node: A, received: Some(3) }, // e5 receives from e3
];

/// Returns the order ≺. Rust compares pairs by their first element, and then the second.
pub(crate) fn lamport_order(events: &[Event], times: &[u64]) -> Relation {
    let key = |e: usize| (times[e], events[e].node);
    Relation::new(events.len(), |a, b| key(a) < key(b))
}

fn main() {
    let clocks = vec![Lamport::new(); 3];
    let times = stamp(clocks, EVENTS).expect("no message may arrive before it is sent");
    let order = lamport_order(EVENTS, &times);

    println!("event  timestamp  node  position in the order");
    for (e, event) in EVENTS.iter().enumerate() {
        let earlier = (0..EVENTS.len()).filter(|&other| order.holds(other, e)).count();
        println!("e{e:<4}  {:<9}  {:4}  {}", times[e], event.node, earlier + 1);
    }
    let is_causal = order.contains(&happens_before(EVENTS));
    println!("irreflexive: {}, transitive: {}", order.is_irreflexive(), order.is_transitive());
    println!("total: {}, causal: {is_causal}", order.is_total());
}
