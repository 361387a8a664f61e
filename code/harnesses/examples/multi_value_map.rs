// Tries the multi-value map on top of causal broadcast.

#[path = "../../src/algorithms/crdt/multi_value_map.rs"]
mod multi_value_map;

use distsys::harness::{Harness, Setup, ideal};
use distsys::scenarios::definitions;
use distsys::*;

fn main() {
    let nodes = |n, seed| {
        let nodes = vec![multi_value_map::MultiValueMap::new(); n as usize];
        Setup::over(ideal::causal_broadcast(), seed, nodes).with_own_messages_at_once()
    };
    Harness::of(definitions::multi_value_map()).usual_runs(nodes).check();
}
