// Tries the stubs and the retries of a remote call on a network that loses, duplicates and reorders packets.

#[path = "../../src/algorithms/rpc/call.rs"]
mod call;

#[path = "../../src/algorithms/rpc/stub.rs"]
mod stub;

use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::names::{A, B, C};
use distsys::layer::{Layer, MILLIS, NodeId, Time};
use distsys::service::{Call, OpId};
use distsys::sim::{Delay, Fault, Network};
use distsys::*;

/// A network that loses and duplicates packets, and delays some of them for a long time.
const SLOW: Network =
    Network { delay: Delay::Uniform(MILLIS, 150 * MILLIS), ..Network::fair_loss() };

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

/// Lets each client call B with the words, `apart` milliseconds after one another.
fn calls(clients: &[NodeId], words: &[&str], apart: u64) -> Workload<Call<String>> {
    let (mut requests, mut at) = (Vec::new(), MILLIS);
    for &word in words {
        for &client in clients {
            let op = OpId { client: client.0, number: requests.len() as u64 };
            requests.push((at, client, Call { op, to: B, args: word.into() }));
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

fn main() {
    let nodes = |seed| {
        let stub = stub::Stub::<_, stub::Typed>::new(Till(0));
        Setup::new(seed, vec![stub.over(call::Rpc::new().with_tries(4)); 3])
            .with_network(Network::fair_loss())
    };
    Harness::new("Remote call")
        .guarantees(scenarios::rpc::plain_guarantees())
        .runs(15, "A calls B once", move |seed| {
            nodes(seed).with_requests(calls(&[A], &WORDS[..1], 0))
        })
        .runs(15, "A makes two calls on a slow network", move |seed| {
            nodes(seed).with_requests(calls(&[A], &WORDS[..2], 60)).with_network(SLOW)
        })
        .runs(30, "A makes two calls with the same argument", move |seed| {
            nodes(seed).with_requests(calls(&[A], &["alfa"; 2], 1))
        })
        .runs(5, "A and C make six calls each", move |seed| {
            nodes(seed).with_requests(calls(&[A, C], &WORDS, 20 * seed))
        })
        .runs(15, "the client crashes and recovers twice, on a slow network", move |seed| {
            nodes(seed)
                .with_requests(calls(&[A], &WORDS, 35))
                .with_network(SLOW)
                .with_faults(restarts(A, seed))
        })
        .runs(24, "the server crashes and recovers twice", move |seed| {
            nodes(seed).with_requests(calls(&[A], &WORDS[..3], 35)).with_faults(restarts(B, seed))
        })
        .runs(1, "the server is down for good", move |seed| {
            nodes(seed)
                .with_requests(calls(&[A], &WORDS[..2], 0))
                .with_faults(vec![(MILLIS, Fault::Crash(B))])
        })
        .check();
}
