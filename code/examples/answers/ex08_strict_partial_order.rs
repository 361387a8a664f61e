// Exercise 8: happens-before is a strict partial order, unless messages go back in time.

use distsys::clock::happens_before::{Event, Relation, happens_before};
use distsys::layer::names::{A, B, C};

/// A sends a message to B, which then sends one to C.
const POSSIBLE: &[Event] = &[
    Event { node: A, received: None },    // e0 sends
    Event { node: B, received: Some(0) }, // e1 receives from e0
    Event { node: B, received: None },    // e2 sends
    Event { node: C, received: None },    // e3 is a local event
    Event { node: C, received: Some(2) }, // e4 receives from e2
];

/// A receives the reply to a message that it has not sent yet.
const IMPOSSIBLE: &[Event] = &[
    Event { node: A, received: Some(3) }, // e0 receives from e3
    Event { node: A, received: None },    // e1 sends
    Event { node: B, received: Some(1) }, // e2 receives from e1
    Event { node: B, received: None },    // e3 sends
];

/// Prints each event with all the events that it happened before.
fn show(title: &str, before: &Relation) {
    println!("{title}:");
    for a in 0..before.size() {
        let later = (0..before.size()).filter(|&b| before.holds(a, b));
        let later: Vec<_> = later.map(|b| format!("e{b}")).collect();
        println!("  e{a} → {{{}}}", later.join(", "));
    }
    println!("  irreflexive: {}", before.is_irreflexive());
    println!("  transitive:  {}", before.is_transitive());
    println!("  asymmetric:  {}", before.is_asymmetric());
}

fn main() {
    let possible = happens_before(POSSIBLE);
    let impossible = happens_before(IMPOSSIBLE);
    show("A possible execution", &possible);
    show("An execution in which a message goes back in time", &impossible);

    assert!(possible.is_irreflexive(), "no event should happen before itself");
    assert!(possible.is_transitive(), "a → b and b → c should imply a → c");
    assert!(possible.is_asymmetric(), "a → b should rule out b → a");
    assert!(!impossible.is_irreflexive(), "a cycle should put an event before itself");
}
