// Tries ABD with many writers on a network that loses packets, with nodes that crash.

#[path = "../../src/algorithms/quorum/abd_multi_writer.rs"]
mod abd_multi_writer;

#[path = "../../src/algorithms/quorum/replica.rs"]
mod replica;

#[path = "../../src/algorithms/quorum/read_write.rs"]
mod read_write;

use distsys::harness::{Harness, Setup};
use distsys::layer::{MILLIS, NodeId};
use distsys::scenarios::{definitions, drawn};
use distsys::*;

fn main() {
    let nodes = |n, seed| {
        let replicas: Vec<_> = NodeId::all(n).collect();
        let node = abd_multi_writer::AbdMultiWriter::new(replicas, 100 * MILLIS);
        Setup::new(seed, vec![node; n as usize])
    };
    Harness::of(definitions::abd_multi_writer())
        .runs(20, "random requests, and nothing goes wrong", move |seed| {
            nodes(3, seed).with_drawn(drawn::gets_and_sets)
        })
        .drawn_runs(130, nodes)
        .check();
}
