// Tries ABD with one writer on a network that loses packets, with nodes that crash.

#[path = "../../src/algorithms/quorum/abd.rs"]
mod abd;

#[path = "../../src/algorithms/quorum/replica.rs"]
mod replica;

use distsys::harness::{Harness, Setup};
use distsys::layer::{MILLIS, NodeId};
use distsys::scenarios::{definitions, drawn};
use distsys::*;

/// The default timestamp of `replica`.
mod read_write {
    pub(crate) use distsys::quorum::read_write::Timestamp;
}

fn main() {
    let nodes = |n, seed| {
        let replicas: Vec<_> = NodeId::all(n).collect();
        let node = abd::Abd::new(replicas, 100 * MILLIS);
        Setup::new(seed, vec![node; n as usize])
    };
    Harness::of(definitions::abd())
        .runs(20, "random requests, and nothing goes wrong", move |seed| {
            nodes(3, seed).with_drawn(drawn::one_writer)
        })
        .drawn_runs(300, nodes)
        .check();
}
