// Tries deduplication between the stubs and a client that retries for ever, on a lossy network.

#[path = "../../src/algorithms/rpc/dedup.rs"]
mod dedup;

#[path = "../../src/algorithms/rpc/call.rs"]
mod call;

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

impl rpc::Procedure for Till {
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

/// Creates a run of three nodes, whose tables have `room` for this many results.
fn nodes(
    room: u32,
    seed: u64,
) -> Setup<impl sim::Node<Implements = service::RemoteCall<String, u64>>> {
    let below = dedup::Dedup::new(room).over(call::Rpc::new());
    let node = rpc::Stub::<_, rpc::Typed>::new(Till(0)).over(below);
    Setup::described(seed, vec![node; 3], |node| format!("{:?}", node.lower.upper))
        .with_network(Network::fair_loss())
}

fn main() {
    Harness::of(definitions::remote_call_once())
        .runs(15, "A calls B once", |seed| {
            nodes(3, seed).with_requests(calls(&[A], &WORDS[..1], 0))
        })
        .runs(30, "A makes two calls with the same argument", |seed| {
            nodes(3, seed).with_requests(calls(&[A], &["alfa"; 2], 1))
        })
        .runs(5, "A and C make six calls each", |seed| {
            nodes(3, seed).with_requests(calls(&[A, C], &WORDS, 20 * seed))
        })
        .drawn_runs(300, |_, seed| nodes(100, seed))
        .check();

    Harness::of(definitions::remote_call_once_little_room())
        .runs(10, "A and C make two calls each", |seed| {
            nodes(1, seed).with_requests(calls(&[A, C], &WORDS[..2], 60))
        })
        .drawn_runs(60, |_, seed| nodes(1, seed))
        .check();
}
