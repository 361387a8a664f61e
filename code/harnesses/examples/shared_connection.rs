// Tries calls that share a FIFO link, with both ways to match a response with its request.

#[path = "../../src/algorithms/rpc/connection.rs"]
mod connection;

#[path = "shared/calls.rs"]
mod calls;

use calls::calls;
use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::names::{A, C};
use distsys::layer::{MILLIS, Time};
use distsys::scenarios::definitions;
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

fn main() {
    let nodes = |matching, seed| {
        Setup::over(
            ideal::fifo_link(),
            seed,
            vec![connection::Connection::new(Till(0), matching); 3],
        )
    };
    let harness = |definition, matching| {
        Harness::of(definition)
            .runs(1, "A makes a slow call and then a quick one", move |seed| {
                nodes(matching, seed).with_requests(calls(&[A], &["charlie", "echo"], 1))
            })
            .runs(10, "A and C make six calls each", move |seed| {
                nodes(matching, seed).with_requests(calls(&[A, C], &WORDS, seed))
            })
            .drawn_runs(40, move |_, seed| nodes(matching, seed))
    };
    harness(definitions::shared_connection_by_order(), connection::Matching::ByOrder).check();
    harness(definitions::shared_connection_by_number(), connection::Matching::ByNumber).check();
}
