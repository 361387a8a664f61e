// Tries the vector clock, and compares its timestamps with the happens-before relation of each run.

#[path = "../../src/algorithms/clock/vector.rs"]
mod vector;

use distsys::clock::logical::ClockRequest;
use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MILLIS, NodeId};
use distsys::sim::Network;
use distsys::*;

/// The nodes of a step: the first sends a message to the second, or has a local event if they are the same.
type Step = (NodeId, NodeId);

const MIXED: [Step; 10] =
    [(A, A), (A, B), (C, C), (C, C), (C, A), (B, C), (B, B), (A, C), (C, B), (B, A)];

/// Takes the steps `apart` milliseconds after one another.
fn take(steps: &[Step], apart: u64) -> Workload<ClockRequest<String>> {
    let (mut requests, mut at) = (Vec::new(), MILLIS);
    for &(node, to) in steps {
        let msg = format!("m{}", requests.len() + 1);
        let step = if node == to { ClockRequest::Local } else { ClockRequest::Send { to, msg } };
        requests.push((at, node, step));
        at += apart * MILLIS;
    }
    requests
}

fn main() {
    let nodes = |seed| Setup::new(seed, vec![vector::Vector::new(3); 3]);
    Harness::new("Vector clock")
        .scenario("vector-clock")
        .guarantees(scenarios::logical::vector_guarantees())
        .runs(1, "A sends a message to B", move |seed| {
            nodes(seed).with_requests(take(&[(A, B)], 1))
        })
        .runs(1, "A sends a message to B, which then sends one to C", move |seed| {
            nodes(seed).with_requests(take(&[(A, B), (B, C)], 30))
        })
        .runs(8, "A sends three messages to B, which may overtake each other", move |seed| {
            nodes(seed).with_requests(take(&[(A, B); 3], 1))
        })
        .runs(15, "three nodes send messages and have local events", move |seed| {
            nodes(seed).with_requests(take(&MIXED, seed))
        })
        .runs(15, "three nodes send messages, and packets are lost and duplicated", move |seed| {
            nodes(seed).with_requests(take(&MIXED, seed)).with_network(Network::fair_loss())
        })
        .check();
}
