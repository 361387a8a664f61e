// Tries the stubs and the retries of a remote call on a network that loses, duplicates and reorders packets.

#[path = "../../src/algorithms/rpc/call.rs"]
mod call;

#[path = "../../src/algorithms/rpc/stub.rs"]
mod stub;

#[path = "shared/calls.rs"]
mod calls;

use calls::calls;
use distsys::harness::{Harness, Setup};
use distsys::layer::names::{A, C};
use distsys::layer::{Layer, MILLIS, Time};
use distsys::scenarios::definitions;
use distsys::sim::Network;
use distsys::*;

const WORDS: [&str; 6] = ["alfa", "bravo", "charlie", "delta", "echo", "foxtrot"];

/// The server's procedure, which works for 5 ms per letter and returns the number of a new receipt.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Till(u64);

impl stub::Procedure for Till {
    type Args = String;
    type Result = u64;

    fn takes(&self, word: &String) -> Time {
        5 * MILLIS * word.len() as u64
    }

    fn execute(&mut self, _: &String) -> u64 {
        self.0 += 1;
        self.0
    }
}

fn main() {
    let nodes = |seed| {
        let stub = stub::Stub::<_, stub::Typed>::new(Till(0));
        Setup::new(seed, vec![stub.over(call::Rpc::new().with_tries(4)); 3])
            .with_network(Network::fair_loss())
    };
    Harness::of(definitions::remote_call())
        .runs(15, "A calls B once", move |seed| {
            nodes(seed).with_requests(calls(&[A], &WORDS[..1], 0))
        })
        .runs(30, "A makes two calls with the same argument", move |seed| {
            nodes(seed).with_requests(calls(&[A], &["alfa"; 2], 1))
        })
        .runs(5, "A and C make six calls each", move |seed| {
            nodes(seed).with_requests(calls(&[A, C], &WORDS, 20 * seed))
        })
        .drawn_runs(200, move |_, seed| nodes(seed))
        .check();
}
