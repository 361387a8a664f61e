// Tries the small Spanner with clocks that are up to 4 ms off. Keys x and z are in one shard, and y is in the other.

#[path = "../../src/algorithms/spanner/small.rs"]
mod small;

#[path = "../../src/algorithms/spanner/orphans.rs"]
mod orphans;

use distsys::beside::Beside;
use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::{Layer, MILLIS, NodeId, SECONDS};
use distsys::scenarios::{definitions, drawn};
use distsys::service::Transactions;
use distsys::sim::clock::LocalClock;
use distsys::*;

/// Makes `small` use the orphans above in place of the library's.
mod spanner {
    pub(crate) use distsys::spanner::{Versions, commands};
    pub(crate) mod orphans {
        pub(crate) use super::super::orphans::Stalled;
    }
}

/// Creates a run of three nodes.
fn nodes(seed: u64) -> Setup<impl sim::Node<Implements = Transactions>> {
    let shard = ideal::total_order_broadcast().among(3);
    let node = small::SmallSpanner::new().over(Beside::new(shard, shard));
    let mut setup = Setup::described(seed, vec![node; 3], |node| format!("{:?}", node.upper));
    for node in NodeId::all(3) {
        let offset = (1 - i64::from(node.0)) * 4 * MILLIS as i64;
        setup.world.set_clock(node, LocalClock { offset, drift_ppm: 0, uncertainty: 4 * MILLIS });
    }
    setup.with_order(ideal::Order::Total).with_settling(5 * SECONDS)
}

fn main() {
    Harness::of(definitions::small_spanner())
        .runs(50, "random requests, and nothing goes wrong", |seed| {
            nodes(seed).with_drawn(drawn::across_shards)
        })
        .drawn_runs(30, |_, seed| nodes(seed))
        .check();
}
