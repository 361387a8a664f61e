// Exercise 13: conclusions about the order of two events from their timestamps alone.

use distsys::clock::VectorTime;
use distsys::layer::PerNode;
use std::cmp::Ordering;

/// A send event, with its timestamps from exercises 10 and 12.
struct Sent {
    message: &'static str,
    node: char,
    lamport: u64,
    vector: [u64; 4],
}

const M2: Sent = Sent { message: "m2", node: 'A', lamport: 2, vector: [2, 0, 0, 0] };
const M3: Sent = Sent { message: "m3", node: 'A', lamport: 3, vector: [3, 0, 0, 0] };
const M5: Sent = Sent { message: "m5", node: 'B', lamport: 4, vector: [1, 3, 0, 0] };
const M9: Sent = Sent { message: "m9", node: 'C', lamport: 8, vector: [2, 3, 5, 0] };
const PAIRS: &[(Sent, Sent)] = &[(M2, M3), (M3, M5), (M5, M9)];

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
    let (mut lamport_proves, mut vectors_show) = (Vec::new(), Vec::new());
    for (a, b) in PAIRS {
        let [va, vb] = [a, b].map(|event| VectorTime(PerNode(event.vector.to_vec())));
        let lamport = by_lamport(a.lamport, b.lamport, a.node == b.node);
        let vectors = by_vectors(&va, &vb);
        println!("a = send({}) at {}, b = send({}) at {}", a.message, a.node, b.message, b.node);
        println!("  Lamport  {} and {}: {lamport}", a.lamport, b.lamport);
        println!("  vectors  {va} and {vb}: {vectors}");
        lamport_proves.push(lamport == "a -> b");
        vectors_show.push(vectors);
    }

    assert_eq!(lamport_proves, [true, false, false], "Lamport should order only the first pair");
    assert_eq!(vectors_show, ["a -> b", "a || b", "a -> b"], "only pair 2 should be concurrent");
}
