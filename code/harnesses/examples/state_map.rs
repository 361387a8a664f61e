// Tries the state-based map on top of a broadcast that delivers in any order.

#[path = "../../src/algorithms/crdt/state_map.rs"]
mod state_map;

use distsys::harness::{Harness, Setup, ideal};
use distsys::scenarios::definitions;
use distsys::*;

fn main() {
    let nodes = |n, seed| {
        let nodes = vec![state_map::StateMap::new(); n as usize];
        Setup::over(ideal::reliable_broadcast(), seed, nodes)
    };
    Harness::of(definitions::state_map()).usual_runs(nodes).check();
}
