// Tries the FIFO link with nodes that crash and recover, on the reliable link of the course and a lossy network.

#[path = "../../src/algorithms/link/durable.rs"]
mod durable;

use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::names::{A, B, C};
use distsys::layer::{Layer, MILLIS, NodeId, SECONDS, Time};
use distsys::service::SendTo;
use distsys::sim::{Fault, Network};
use distsys::*;

/// Change this to `AtLeastOnce` to try the other variant, with its own guarantees.
const BOUNDARY: durable::Boundary = durable::Boundary::AtMostOnce;

const WORDS: [&str; 6] = ["alfa", "bravo", "charlie", "delta", "echo", "foxtrot"];
const LINKS: [(NodeId, NodeId); 5] = [(A, B), (A, C), (B, A), (C, B), (A, A)];

/// Sends the words over each of the links, `apart` milliseconds after one another.
fn send(words: &[&str], links: &[(NodeId, NodeId)], apart: u64) -> Workload<SendTo<String>> {
    let (mut requests, mut at) = (Vec::new(), MILLIS);
    for &word in words {
        for &(from, to) in links {
            requests.push((at, from, SendTo { to, msg: word.into() }));
        }
        at += apart * MILLIS;
    }
    requests
}

/// Crashes a node twice, each time in the middle of an event if it has one, and lets it recover.
fn restarts(node: NodeId, seed: u64) -> Vec<(Time, Fault)> {
    let mut faults = Vec::new();
    for at in [(2 + seed) * MILLIS, (70 + 2 * seed) * MILLIS] {
        faults.push((at, Fault::CrashWithin(node, seed as u32 % 4)));
        faults.push((at + 20 * MILLIS, Fault::Crash(node)));
        faults.push((at + 25 * MILLIS, Fault::Recover(node)));
    }
    faults
}

/// Creates a run of `n` nodes on a lossy network.
fn nodes(n: u32, seed: u64) -> Setup<impl sim::Node<Implements = service::FifoLink<String>>> {
    let node = durable::DurableFifo::new(n, BOUNDARY).over(link::Retransmit::new(n));
    Setup::described(seed, vec![node; n as usize], |node| format!("{:?}", node.upper))
        .with_network(Network::fair_loss())
}

fn main() {
    let harness = if const { matches!(BOUNDARY, durable::Boundary::AtMostOnce) } {
        Harness::new("FIFO link with crash-recovery, at most once")
            .guarantees(scenarios::links::at_most_once_guarantees())
            .runs(2, "A sends the same word twice", |seed| {
                nodes(2, seed).with_requests(send(&["alfa"; 2], &[(A, B)], 1))
            })
    } else {
        Harness::new("FIFO link with crash-recovery, at least once")
            .guarantees(scenarios::links::at_least_once_guarantees())
    };
    harness
        .runs(10, "A sends three words to B", |seed| {
            nodes(2, seed).with_requests(send(&WORDS[..3], &[(A, B)], 1))
        })
        .runs(8, "B crashes as it receives a word, and A sends another later", |seed| {
            nodes(2, seed)
                .with_requests(send(&WORDS[..2], &[(A, B)], 200))
                .with_network(Network::calm())
                .with_faults(restarts(B, seed))
        })
        .runs(24, "A sends six words to B, and A crashes and recovers twice", |seed| {
            nodes(2, seed).with_requests(send(&WORDS, &[(A, B)], 35)).with_faults(restarts(A, seed))
        })
        .runs(32, "A sends six words to B, and B crashes and recovers twice", |seed| {
            nodes(2, seed).with_requests(send(&WORDS, &[(A, B)], 40)).with_faults(restarts(B, seed))
        })
        .runs(24, "A sends six words at once, and another after B has recovered", |seed| {
            nodes(2, seed)
                .with_requests(send(&WORDS, &[(A, B)], 1))
                .with_requests(vec![(SECONDS, A, SendTo { to: B, msg: "golf".into() })])
                .with_faults(restarts(B, seed))
        })
        .runs(6, "three nodes send to each other, and A and B crash and recover", |seed| {
            nodes(3, seed)
                .with_requests(send(&WORDS[..4], &LINKS, 45))
                .with_faults(restarts(A, seed))
                .with_faults(restarts(B, 3 * seed))
        })
        .check();
}
