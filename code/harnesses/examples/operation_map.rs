// Tries the operation-based map on top of reliable broadcast, which delivers in any order.

#[path = "../../src/algorithms/crdt/operation_map.rs"]
mod operation_map;

use distsys::harness::{Harness, Setup, ideal};
use distsys::scenarios::definitions;
use distsys::*;

fn main() {
    let nodes = |n, seed| {
        let nodes = vec![operation_map::OperationMap::new(); n as usize];
        Setup::over(ideal::reliable_broadcast(), seed, nodes)
    };
    Harness::of(definitions::operation_map()).usual_runs(nodes).check();
}
