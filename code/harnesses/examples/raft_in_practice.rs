// Tries Raft with all its options, and with reads, snapshots and membership changes.

#[path = "../../src/algorithms/raft/beyond/mod.rs"]
mod beyond;

use distsys::harness::{Harness, Setup};
use distsys::layer::{NodeId, SECONDS};
use distsys::scenarios::definitions;
use distsys::sim::Fault;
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
    Harness::of(definitions::raft_check_quorum())
        .runs(10, "a node that is connected to only one other", move |seed| {
            let (node, others) =
                (NodeId(seed as u32 % 5), [2, 3, 4].map(|it| NodeId((seed as u32 + it) % 5)));
            let links = [(vec![node], others.to_vec()), (others.to_vec(), vec![node])];
            let cut = |(from, to): (Vec<_>, Vec<_>)| {
                [
                    (2 * SECONDS, Fault::Cut(from.clone(), to.clone())),
                    (9 * SECONDS, Fault::Heal(from, to)),
                ]
            };
            // Five runs share a seed, so one of them cuts off the leader.
            cluster(5, seed / 5).with_faults(links.into_iter().flat_map(cut).collect())
        })
        .check();
}
