// Exercise 10: the Lamport timestamp of every event in the run.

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

/// Returns the timestamp of each event.
fn timestamps(run: &[(Node, Action, u32)]) -> Vec<u64> {
    let (mut counters, mut in_message, mut times) = ([0; 4], BTreeMap::new(), Vec::new());
    for &(node, action, message) in run {
        let t = &mut counters[node as usize];
        match action {
            Sends => {
                *t += 1;
                in_message.insert(message, *t);
            }
            Receives => *t = u64::max(*t, in_message[&message]) + 1,
        }
        times.push(*t);
    }
    times
}

pub(crate) fn main() {
    for ((node, action, message), t) in RUN.into_iter().zip(timestamps(&RUN)) {
        println!("{:14} {t:2}", format!("{node:?} {action:?} m{message}"));
    }
}
