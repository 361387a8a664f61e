// Tries get, set and compare-and-swap on top of total order broadcast.

#[path = "../../src/algorithms/replication/compare_and_swap.rs"]
mod compare_and_swap;

use distsys::harness::{Harness, Setup, ideal};
use distsys::scenarios::definitions;
use distsys::*;

fn main() {
    let nodes = |n, seed| {
        let nodes = vec![compare_and_swap::CompareAndSwap::new(); n as usize];
        Setup::over(ideal::total_order_broadcast(), seed, nodes)
    };
    Harness::of(definitions::compare_and_swap()).usual_runs(nodes).check();
}
