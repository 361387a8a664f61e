// Tries framing on a stream of bytes that arrives in pieces of any size.

#[path = "../../src/algorithms/rpc/framing.rs"]
mod framing;

#[path = "shared/words.rs"]
mod words;

use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::NodeId;
use distsys::layer::names::{A, B, C};
use distsys::scenarios::definitions;
use distsys::*;
use words::send;

const WORDS: [&str; 6] = ["alfa", "bravo", "charlie", "delta", "echo", "foxtrot"];
const LINKS: [(NodeId, NodeId); 5] = [(A, B), (A, C), (B, A), (C, B), (A, A)];

fn main() {
    let nodes = |longest_piece, seed| {
        let node = framing::Framed::<String, rpc::Typed>::new(3, longest_piece);
        Setup::over(ideal::fifo_link(), seed, vec![node; 3])
    };
    Harness::of(definitions::framed_link())
        .runs(5, "A sends one word to B, in small pieces", move |seed| {
            nodes(4, seed).with_requests(send(&WORDS[..1], &[(A, B)], 0))
        })
        .runs(10, "A sends two words at once, in large pieces", move |seed| {
            nodes(40, seed).with_requests(send(&WORDS[..2], &[(A, B)], 0))
        })
        .runs(10, "three nodes send to each other", move |seed| {
            nodes(20, seed).with_requests(send(&WORDS, &LINKS, seed))
        })
        .runs(
            3,
            "A sends a long message, one with unusual characters, and an empty one",
            move |seed| {
                nodes(100, seed).with_requests(send(
                    &[&"long".repeat(80), "£3.99\n\0", ""],
                    &[(A, B)],
                    1,
                ))
            },
        )
        .drawn_runs(50, move |_, seed| nodes(20, seed))
        .check();
}
