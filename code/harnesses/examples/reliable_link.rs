// Tries the reliable link on a network that loses, duplicates and reorders packets.

#[path = "../../src/algorithms/link/retransmit.rs"]
mod retransmit;

#[path = "shared/words.rs"]
mod words;

use distsys::harness::{Harness, Setup};
use distsys::layer::NodeId;
use distsys::layer::names::{A, B, C};
use distsys::scenarios::definitions;
use distsys::sim::Network;
use distsys::*;
use words::send;

const WORDS: [&str; 6] = ["alfa", "bravo", "charlie", "delta", "echo", "foxtrot"];
const LINKS: [(NodeId, NodeId); 5] = [(A, B), (A, C), (B, A), (C, B), (A, A)];

fn main() {
    let nodes = |n, seed| {
        let node = retransmit::Retransmit::new(n).with_window(2);
        Setup::new(seed, vec![node; n as usize]).with_network(Network::fair_loss())
    };
    Harness::of(definitions::reliable_link())
        .runs(15, "A sends one word to B", move |seed| {
            nodes(2, seed).with_requests(send(&WORDS[..1], &[(A, B)], 1))
        })
        .runs(15, "A sends three words, and its window has room for two", move |seed| {
            nodes(2, seed).with_requests(send(&WORDS[..3], &[(A, B)], 1))
        })
        .runs(3, "A sends the same word twice", move |seed| {
            nodes(2, seed).with_requests(send(&["alfa"; 2], &[(A, B)], 1))
        })
        .runs(5, "three nodes send to each other, and A to itself", move |seed| {
            nodes(3, seed).with_requests(send(&WORDS, &LINKS, 2))
        })
        .drawn_runs(400, nodes)
        .check();
}
