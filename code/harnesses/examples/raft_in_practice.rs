// Tries Raft with all its options, and with reads, snapshots and membership changes.

#[path = "../../src/algorithms/raft/beyond/mod.rs"]
mod beyond;

use distsys::harness::{Harness, Setup};
use distsys::layer::SECONDS;
use distsys::scenarios::definitions;
use distsys::*;

fn main() {
    let cluster = |n, seed| {
        let options = beyond::Options { window: 2, batch: 3, ..beyond::Options::all() };
        let node = beyond::Extended::new(n).with(options).with_check_quorum();
        Setup::new(seed, vec![node; n as usize]).with_settling(7 * SECONDS)
    };
    Harness::of(definitions::raft_practical())
        .runs(10, "appends, reads, compactions and membership changes", move |seed| {
            cluster(3, seed).with_drawn(scenarios::raft::log_calls)
        })
        .drawn_runs(40, move |n, seed| cluster(n.max(3), seed))
        .check();
}
