// Exercise 13: conclusions about the order of two events from their timestamps alone.

use std::cmp::Ordering;

/// A send event, with its timestamps from exercises 10 and 12.
struct Event {
    name: &'static str,
    node: char,
    lamport: u64,
    vector: [u64; 4],
}

const M2: Event = Event { name: "send(m2)", node: 'A', lamport: 2, vector: [2, 0, 0, 0] };
const M3: Event = Event { name: "send(m3)", node: 'A', lamport: 3, vector: [3, 0, 0, 0] };
const M5: Event = Event { name: "send(m5)", node: 'B', lamport: 4, vector: [1, 3, 0, 0] };
const M9: Event = Event { name: "send(m9)", node: 'C', lamport: 8, vector: [2, 3, 5, 0] };

/// Returns the conclusion from the Lamport timestamps of two distinct events.
fn by_lamport(a: &Event, b: &Event) -> &'static str {
    match a.lamport.cmp(&b.lamport) {
        Ordering::Less if a.node == b.node => "a -> b",
        Ordering::Greater if a.node == b.node => "b -> a",
        Ordering::Less => "either a -> b or a || b",
        Ordering::Greater => "either b -> a or a || b",
        Ordering::Equal => "a || b",
    }
}

/// Returns the conclusion from the vector timestamps of two distinct events.
fn by_vectors(a: &Event, b: &Event) -> &'static str {
    if (0..4).all(|i| a.vector[i] <= b.vector[i]) {
        "a -> b"
    } else if (0..4).all(|i| b.vector[i] <= a.vector[i]) {
        "b -> a"
    } else {
        "a || b"
    }
}

pub(crate) fn main() {
    for (a, b) in [(M2, M3), (M3, M5), (M5, M9)] {
        println!("a = {} at {}, b = {} at {}", a.name, a.node, b.name, b.node);
        println!("  Lamport  {} and {}: {}", a.lamport, b.lamport, by_lamport(&a, &b));
        println!("  vectors  {:?} and {:?}: {}", a.vector, b.vector, by_vectors(&a, &b));
    }
}
