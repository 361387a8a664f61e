// Tries the reliable link on a network that loses, duplicates and reorders packets.

#[path = "../../src/algorithms/link/retransmit.rs"]
mod retransmit;

#[path = "shared/words.rs"]
mod words;

#[path = "shared/restarts.rs"]
mod restarts;

use distsys::harness::{Harness, Setup};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MILLIS, NodeId, SECONDS};
use distsys::sim::{Delay, Fault, Network};
use distsys::*;
use restarts::restarts;
use words::send;

const WORDS: [&str; 6] = ["alfa", "bravo", "charlie", "delta", "echo", "foxtrot"];
const LINKS: [(NodeId, NodeId); 5] = [(A, B), (A, C), (B, A), (C, B), (A, A)];

fn main() {
    let nodes = |n, seed| {
        let node = retransmit::Retransmit::new(n).with_window(2);
        Setup::new(seed, vec![node; n as usize]).with_network(Network::fair_loss())
    };
    Harness::new("Reliable link")
        .scenario("reliable-link")
        .guarantees(scenarios::links::reliable_guarantees())
        .runs(15, "A sends one word to B", move |seed| {
            nodes(2, seed).with_requests(send(&WORDS[..1], &[(A, B)], 1))
        })
        .runs(15, "A sends three words, and its window has room for two", move |seed| {
            nodes(2, seed).with_requests(send(&WORDS[..3], &[(A, B)], 1))
        })
        .runs(3, "A sends the same word twice", move |seed| {
            nodes(2, seed).with_requests(send(&["alfa"; 2], &[(A, B)], 1))
        })
        .runs(1, "the link from A to B is cut for five seconds", move |seed| {
            let (cut, heal) = (Fault::Cut(vec![A], vec![B]), Fault::Heal(vec![A], vec![B]));
            let faults = vec![(0, cut), (5 * SECONDS, heal)];
            nodes(2, seed).with_requests(send(&WORDS[..1], &[(A, B)], 1)).with_faults(faults)
        })
        .runs(5, "three nodes send to each other, and A to itself", move |seed| {
            nodes(3, seed).with_requests(send(&WORDS, &LINKS, 2))
        })
        .runs(
            40,
            "A crashes and recovers once or twice, while old packets are still in flight",
            move |seed| {
                let delay = Delay::Uniform(MILLIS, 150 * MILLIS);
                nodes(2, seed)
                    .with_requests(send(&WORDS, &[(A, B)], 35))
                    .with_network(Network { delay, ..Network::fair_loss() })
                    .with_faults(restarts(A, seed))
            },
        )
        .runs(15, "B crashes and recovers once or twice", move |seed| {
            nodes(2, seed).with_requests(send(&WORDS, &[(A, B)], 35)).with_faults(restarts(B, seed))
        })
        .check();
}
