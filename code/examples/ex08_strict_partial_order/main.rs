// Exercise 8: happens-before is a strict partial order, unless messages go back in time.

use std::collections::BTreeSet;

/// An event's node and, if it receives a message, the index of the event that sent it.
type Event = (char, Option<usize>);

/// A sends a message to B, which then sends one to C.
const FIRST: [Event; 4] = [('A', None), ('B', Some(0)), ('B', None), ('C', Some(2))];
/// A receives the reply to a message that it has not sent yet, which physics rules out.
const SECOND: [Event; 4] = [('A', Some(3)), ('A', None), ('B', Some(1)), ('B', None)];

/// Returns all pairs (a, b) with a → b.
fn happens_before(events: &[Event]) -> BTreeSet<(usize, usize)> {
    let mut before = BTreeSet::new();
    for (b, &(node, sent_by)) in events.iter().enumerate() {
        // Rule 1: an earlier event at the same node.
        before.extend((0..b).filter(|&a| events[a].0 == node).map(|a| (a, b)));
        // Rule 2: the sending of the message that b receives.
        before.extend(sent_by.map(|a| (a, b)));
    }
    // Rule 3: a → b and b → c give a → c. Each round closes all chains that pass through b.
    for b in 0..events.len() {
        for a in 0..events.len() {
            for c in 0..events.len() {
                if before.contains(&(a, b)) && before.contains(&(b, c)) {
                    before.insert((a, c));
                }
            }
        }
    }
    before
}

/// Returns whether happens-before is irreflexive, transitive and asymmetric.
fn properties(events: &[Event]) -> [bool; 3] {
    let before = happens_before(events);
    let holds = |a, b| before.contains(&(a, b));
    [
        before.iter().all(|&(a, b)| a != b),
        before.iter().all(|&(a, b)| (0..events.len()).all(|c| !holds(b, c) || holds(a, c))),
        before.iter().all(|&(a, b)| !holds(b, a)),
    ]
}

pub(crate) fn main() {
    println!("execution  irreflexive  transitive  asymmetric");
    for (name, events) in [("first", FIRST), ("second", SECOND)] {
        let [irreflexive, transitive, asymmetric] = properties(&events);
        println!("{name:9}  {irreflexive:11}  {transitive:10}  {asymmetric}");
    }
}
