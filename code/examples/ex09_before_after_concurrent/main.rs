// Exercise 9: any two events satisfy exactly one of a → b, b → a and a || b.

use distsys::clock::happens_before::{Event, Relation, happens_before, in_time};
use distsys::layer::names::{A, B, C};

/// A sends a message to B, which then sends one to C.
const EVENTS: &[Event] = &[
    Event { node: A, received: None },    // e0 sends
    Event { node: B, received: Some(0) }, // e1 receives from e0
    Event { node: B, received: None },    // e2 sends
    Event { node: C, received: None },    // e3 is a local event
    Event { node: C, received: Some(2) }, // e4 receives from e2
    Event { node: C, received: None },    // e5 is a local event
];

/// Returns the symbol of every case that holds for the events `a` and `b`.
pub(crate) fn cases(before: &Relation, a: usize, b: usize) -> Vec<&'static str> {
    let (forwards, backwards) = (before.holds(a, b), before.holds(b, a));
    let all = [("→", forwards), ("←", backwards), ("||", !forwards && !backwards)];
    all.into_iter().filter(|&(_, holds)| holds).map(|(symbol, _)| symbol).collect()
}

fn main() {
    let before = happens_before(EVENTS);
    let names: Vec<_> = (0..EVENTS.len()).map(|event| format!("e{event}")).collect();
    println!("    {}", names.join("  "));
    let mut exactly_one = true;
    for (a, name) in names.iter().enumerate() {
        print!("{name}");
        for b in 0..EVENTS.len() {
            let cases = cases(&before, a, b);
            print!("{:>4}", cases.concat());
            exactly_one &= cases.len() == 1;
        }
        println!();
    }

    // This searches for a schedule in which each message is sent before it arrives.
    let is_possible = in_time(EVENTS).is_some();
    assert_eq!(exactly_one, is_possible, "only time travel should make two cases hold at once");
}
