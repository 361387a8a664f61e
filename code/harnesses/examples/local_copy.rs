// Tries a store that answers from a local copy, on links that reorder messages.

#[path = "../../src/algorithms/replication/local_copy.rs"]
mod local_copy;

use distsys::harness::{Harness, Setup, ideal};
use distsys::scenarios::{definitions, drawn};
use distsys::*;

fn main() {
    let nodes = |n, seed| {
        let nodes = vec![local_copy::LocalCopy::new(n); n as usize];
        Setup::over(ideal::reliable_link(), seed, nodes)
    };
    Harness::of(definitions::local_copy())
        .runs(50, "random requests, and nothing goes wrong", move |seed| {
            nodes(3, seed).with_drawn(drawn::with_last_gets)
        })
        .drawn_runs(80, nodes)
        .check();
}
