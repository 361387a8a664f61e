// Tries the FIFO link on a reliable link that reorders messages.

#[path = "../../src/algorithms/link/fifo.rs"]
mod fifo;

#[path = "shared/words.rs"]
mod words;

use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::NodeId;
use distsys::layer::names::{A, B, C};
use distsys::scenarios::definitions;
use distsys::*;
use words::send;

const WORDS: [&str; 6] = ["alfa", "bravo", "charlie", "delta", "echo", "foxtrot"];
const ALL_LINKS: [(NodeId, NodeId); 7] = [(A, B), (A, C), (B, A), (B, C), (C, A), (C, B), (A, A)];

fn main() {
    let nodes =
        |n, seed| Setup::over(ideal::reliable_link(), seed, vec![fifo::Fifo::new(n); n as usize]);
    Harness::of(definitions::fifo_link())
        .runs(10, "A sends two words to B", move |seed| {
            nodes(2, seed).with_requests(send(&WORDS[..2], &[(A, B)], 1))
        })
        .runs(10, "three nodes send to each other, and A to itself", move |seed| {
            nodes(3, seed).with_requests(send(&WORDS[..3], &ALL_LINKS, 2))
        })
        .runs(2, "A sends 300 words at once, many of them equal", move |seed| {
            nodes(2, seed).with_requests(send(&WORDS, &[(A, B); 50], 0))
        })
        .drawn_runs(150, nodes)
        .check();
}
