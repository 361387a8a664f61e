// Tries consensus on top of total order broadcast.

#[path = "../../src/algorithms/consensus/from_total_order.rs"]
mod from_total_order;

use distsys::harness::{Harness, Setup, Workload, ideal};
use distsys::layer::names::{A, B};
use distsys::layer::{MILLIS, NodeId};
use distsys::random::{Draws, below};
use distsys::scenarios::definitions;
use distsys::service::Propose;
use distsys::*;

/// Lets each of the nodes propose a value of its own in each instance, at a random time.
fn proposals(nodes: &[NodeId], seed: u64, instances: u64) -> Workload<Propose<String>> {
    let (mut draws, mut requests) = (Draws::new(seed), Vec::new());
    for instance in 1..=instances {
        for &node in nodes {
            let (at, value) = (1 + below(&mut draws, 40), format!("{node}{instance}"));
            requests.push((at * MILLIS, node, Propose { instance, value }));
        }
    }
    requests
}

fn main() {
    let nodes = |seed| {
        let node = from_total_order::FromTotalOrder::new();
        Setup::over(ideal::total_order_broadcast(), seed, vec![node; 3])
    };
    Harness::of(definitions::consensus_from_total_order())
        .runs(3, "only A proposes a value", move |seed| {
            nodes(seed).with_requests(proposals(&[A], seed, 1))
        })
        .runs(10, "A and B propose different values", move |seed| {
            nodes(seed).with_requests(proposals(&[A, B], seed, 1))
        })
        .drawn_runs(100, move |_, seed| nodes(seed))
        .check();
}
