// Tries the FIFO link with nodes that crash and recover, on the reliable link of the course and a lossy network.

#[path = "../../src/algorithms/link/durable.rs"]
mod durable;

#[path = "shared/words.rs"]
mod words;

#[path = "shared/restarts.rs"]
mod restarts;

use distsys::harness::{Harness, Setup};
use distsys::layer::names::{A, B, C};
use distsys::layer::{Layer, NodeId, SECONDS};
use distsys::service::SendTo;
use distsys::sim::Network;
use distsys::*;
use restarts::restarts;
use words::send;

/// Change this to `AtLeastOnce` to try the other variant, with its own guarantees.
const BOUNDARY: durable::Boundary = durable::Boundary::AtMostOnce;

const SCENARIO: &str = match BOUNDARY {
    durable::Boundary::AtMostOnce => "fifo-link-at-most-once",
    _ => "fifo-link-at-least-once",
};

const WORDS: [&str; 6] = ["alfa", "bravo", "charlie", "delta", "echo", "foxtrot"];
const LINKS: [(NodeId, NodeId); 5] = [(A, B), (A, C), (B, A), (C, B), (A, A)];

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
        .scenario(SCENARIO)
        .runs(10, "A sends three words to B", |seed| {
            nodes(2, seed).with_requests(send(&WORDS[..3], &[(A, B)], 1))
        })
        .runs(8, "A sends a word, B crashes and recovers, and A sends another", |seed| {
            nodes(2, seed)
                .with_requests(send(&WORDS[..2], &[(A, B)], 200))
                .with_network(Network::calm())
                .with_faults(restarts(B, seed))
        })
        .runs(24, "A sends six words to B, and A crashes and recovers once or twice", |seed| {
            nodes(2, seed).with_requests(send(&WORDS, &[(A, B)], 35)).with_faults(restarts(A, seed))
        })
        .runs(32, "A sends six words to B, and B crashes and recovers once or twice", |seed| {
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
