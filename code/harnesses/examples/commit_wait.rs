// Tries commit wait and snapshots with clocks that are up to 4 ms off. A stores x, and B stores y.

#[path = "../../src/algorithms/spanner/commit_wait.rs"]
mod commit_wait;

#[path = "../../src/algorithms/spanner/versions.rs"]
mod versions;

use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::names::{A, B};
use distsys::layer::{Layer, MILLIS, NodeId, Time};
use distsys::scenarios::{definitions, drawn};
use distsys::sim::clock::LocalClock;
use distsys::sim::{Delay, Fault, Network};
use distsys::*;

/// Makes `commit_wait` use the versions above in place of the library's.
mod spanner {
    pub(crate) use super::versions::Versions;
    pub(crate) use distsys::spanner::commands;
}

/// Sets the clock of a node this many milliseconds ahead.
fn clock(node: NodeId, ahead: i64) -> (Time, Fault) {
    let clock = LocalClock { offset: ahead * MILLIS as i64, drift_ppm: 0, uncertainty: 4 * MILLIS };
    (0, Fault::Clock(node, clock))
}

fn main() {
    let nodes = |seed| {
        let delay = Delay::Uniform(MILLIS, 8 * MILLIS);
        let node = commit_wait::CommitWait::new(2).over(ideal::reliable_link());
        Setup::new(seed, vec![node; 2])
            .with_network(Network { delay, ..Network::reliable() })
            .with_faults(vec![clock(A, 4), clock(B, -4)])
    };
    Harness::of(definitions::commit_wait())
        .runs(120, "random transactions, while A's clock is ahead and B's is behind", move |seed| {
            nodes(seed).with_drawn(drawn::updates_and_snapshots)
        })
        .drawn_runs(80, move |_, seed| nodes(seed))
        .check();
}
