// Tries the FIFO link with nodes that crash and recover, on the reliable link of the course and a lossy network.

#[path = "../../src/algorithms/link/durable.rs"]
mod durable;

#[path = "shared/words.rs"]
mod words;

use distsys::harness::{Harness, Setup};
use distsys::layer::Layer;
use distsys::layer::names::{A, B, C};
use distsys::scenarios::definitions;
use distsys::sim::Network;
use distsys::*;
use words::send;

/// Change this to `AtLeastOnce` to try the other variant, with its own guarantees.
const BOUNDARY: durable::Boundary = durable::Boundary::AtMostOnce;

const SCENARIO: &str = match BOUNDARY {
    durable::Boundary::AtMostOnce => "fifo-link-at-most-once",
    _ => "fifo-link-at-least-once",
};

const WORDS: [&str; 6] = ["alfa", "bravo", "charlie", "delta", "echo", "foxtrot"];

/// Creates a run of `n` nodes on a lossy network.
fn nodes(n: u32, seed: u64) -> Setup<impl sim::Node<Implements = service::FifoLink<String>>> {
    let node = durable::DurableFifo::new(n, BOUNDARY).over(link::Retransmit::new(n));
    Setup::described(seed, vec![node; n as usize], |node| format!("{:?}", node.upper))
        .with_network(Network::fair_loss())
}

fn main() {
    let harness = if const { matches!(BOUNDARY, durable::Boundary::AtMostOnce) } {
        Harness::of(definitions::fifo_link_at_most_once()).runs(
            2,
            "A sends the same word twice",
            |seed| nodes(2, seed).with_requests(send(&["alfa"; 2], &[(A, B)], 1)),
        )
    } else {
        Harness::of(definitions::fifo_link_at_least_once())
    };
    harness
        .scenario(SCENARIO)
        .runs(10, "A sends three words to B", |seed| {
            nodes(2, seed).with_requests(send(&WORDS[..3], &[(A, B)], 1))
        })
        .drawn_runs(220, nodes)
        .check();
}
