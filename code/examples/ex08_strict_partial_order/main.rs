// Exercise 8: happens-before is a strict partial order, unless messages go back in time.

use distsys::clock::happens_before::{Event, happens_before, in_time};
use distsys::layer::names::{A, B, C};

/// A sends a message to B, which then sends one to C.
const FIRST: &[Event] = &[
    Event { node: A, received: None },    // e0 sends
    Event { node: B, received: Some(0) }, // e1 receives from e0
    Event { node: B, received: None },    // e2 sends
    Event { node: C, received: None },    // e3 is a local event
    Event { node: C, received: Some(2) }, // e4 receives from e2
];

/// A receives the reply to a message that it has not sent yet.
const SECOND: &[Event] = &[
    Event { node: A, received: Some(3) }, // e0 receives from e3
    Event { node: A, received: None },    // e1 sends
    Event { node: B, received: Some(1) }, // e2 receives from e1
    Event { node: B, received: None },    // e3 sends
];

/// Prints each event with all the events that it happened before.
fn show(title: &str, events: &[Event]) {
    let before = happens_before(events);
    // This searches for a schedule in which each message is sent before it arrives.
    let is_possible = in_time(events).is_some();
    println!("{title} is {}:", if is_possible { "possible" } else { "impossible" });
    for a in 0..before.size() {
        let later = (0..before.size()).filter(|&b| before.holds(a, b));
        let later: Vec<_> = later.map(|b| format!("e{b}")).collect();
        println!("  e{a} → {{{}}}", later.join(", "));
    }
    println!("  irreflexive: {}", before.is_irreflexive());
    println!("  transitive:  {}", before.is_transitive());
    println!("  asymmetric:  {}", before.is_asymmetric());

    // Transitivity is part of the definition. The other two depend on physics.
    assert_eq!(before.is_irreflexive(), is_possible, "only time travel should give a → a");
    assert_eq!(before.is_asymmetric(), is_possible, "only time travel should give a → b → a");
}

pub(crate) fn main() {
    show("The first execution", FIRST);
    show("The second execution", SECOND);
}
