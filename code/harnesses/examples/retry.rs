// Tries retries with deduplication on a network that loses and duplicates packets. A is the server.

#[path = "../../src/algorithms/replication/retry.rs"]
mod retry;

use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MILLIS, NodeId};
use distsys::scenarios::definitions;
use distsys::service::likes::Act;
use distsys::sim::Network;
use distsys::*;

/// Lets each client increment the number of likes `count` times.
fn likes(clients: &[NodeId], count: u64) -> Workload<Act> {
    let mut requests = Vec::new();
    for i in 0..count {
        for &client in clients {
            requests.push(((1 + 40 * i) * MILLIS, client, Act::Increment));
        }
    }
    requests
}

fn main() {
    let nodes = |seed| {
        let node = retry::Retry::new([A], retry::Semantics::ExactlyOnce, 60 * MILLIS);
        Setup::new(seed, vec![node; 3]).with_network(Network::fair_loss())
    };
    Harness::of(definitions::retry())
        .runs(20, "B likes the post once", move |seed| nodes(seed).with_requests(likes(&[B], 1)))
        .runs(10, "B and C like the post three times each", move |seed| {
            nodes(seed).with_requests(likes(&[B, C], 3))
        })
        .drawn_runs(200, move |_, seed| nodes(seed))
        .check();
}
