// Tries quorums with read repair on a network that loses packets, with nodes that crash.

#[path = "../../src/algorithms/quorum/read_write.rs"]
mod read_write;

#[path = "../../src/algorithms/quorum/replica.rs"]
mod replica;

use distsys::harness::{Harness, Setup};
use distsys::layer::{MILLIS, NodeId};
use distsys::scenarios::{definitions, drawn};
use distsys::*;

fn main() {
    let nodes = |n, seed| {
        let replicas: Vec<_> = NodeId::all(n).collect();
        let node = read_write::Quorum::new(replicas, 100 * MILLIS).with_read_repair();
        Setup::new(seed, vec![node; n as usize])
    };
    Harness::of(definitions::read_repair())
        .runs(20, "random requests, and nothing goes wrong", move |seed| {
            nodes(3, seed).with_drawn(drawn::gets_and_sets)
        })
        .drawn_runs(150, nodes)
        .check();
}
