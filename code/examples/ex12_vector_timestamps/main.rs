// Exercise 12: the vector timestamp of every event in the run of exercise 10.

use Action::{Receives, Sends};
use Node::{A, B, C, D};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug)]
enum Node {
    A,
    B,
    C,
    D,
}

#[derive(Clone, Copy, Debug)]
enum Action {
    Sends,
    Receives,
}

/// The events of the diagram, each with the number of its message.
#[rustfmt::skip]
const RUN: [(Node, Action, u32); 18] = [
    (A, Sends, 1), (B, Receives, 1), (A, Sends, 2), (A, Sends, 3), (C, Receives, 2),
    (B, Sends, 4), (D, Receives, 3), (B, Sends, 5), (D, Receives, 4), (C, Receives, 5),
    (C, Sends, 6), (D, Receives, 6), (C, Sends, 7), (A, Receives, 7), (A, Sends, 8),
    (C, Sends, 9), (B, Receives, 8), (B, Receives, 9),
];

/// Returns the timestamp of each event, with entries for A, B, C and D.
fn timestamps(run: &[(Node, Action, u32)]) -> Vec<[u64; 4]> {
    let (mut vectors, mut times) = ([[0; 4]; 4], Vec::new());
    let mut in_message: BTreeMap<u32, [u64; 4]> = BTreeMap::new();
    for &(node, action, message) in run {
        let vector = &mut vectors[node as usize];
        if let Receives = action {
            for (own, received) in vector.iter_mut().zip(in_message[&message]) {
                *own = u64::max(*own, received);
            }
        }
        vector[node as usize] += 1;
        if let Sends = action {
            in_message.insert(message, *vector);
        }
        times.push(*vector);
    }
    times
}

pub(crate) fn main() {
    for ((node, action, message), vector) in RUN.into_iter().zip(timestamps(&RUN)) {
        println!("{:14} {vector:?}", format!("{node:?} {action:?} m{message}"));
    }
}
