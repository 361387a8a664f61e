// Tries the Lamport clock on disk, and compares its timestamps with the happens-before relation of each run.

#[path = "../../src/algorithms/clock/durable_lamport.rs"]
mod durable_lamport;

use distsys::clock::logical::ClockRequest;
use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MILLIS, NodeId};
use distsys::sim::{Fault, Network};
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
    let nodes = |seed| Setup::new(seed, vec![durable_lamport::DurableLamport::new(); 3]);
    Harness::new("Lamport clock on disk")
        .scenario("lamport-clock-on-disk")
        .guarantees(scenarios::logical::lamport_guarantees())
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
        .runs(40, "B crashes in the middle of an event, and recovers", move |seed| {
            let at = (10 + seed / 4 * 20) * MILLIS;
            let faults = vec![
                (at, Fault::CrashWithin(B, seed as u32 % 4)),
                (at + 40 * MILLIS, Fault::Recover(B)),
            ];
            nodes(seed).with_requests(take(&MIXED, 30)).with_faults(faults)
        })
        .check();
}
