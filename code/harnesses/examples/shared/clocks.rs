// The workload and the clocks for clock synchronisation.

use distsys::clock::ReadClock;
use distsys::harness::Workload;
use distsys::layer::names::A;
use distsys::layer::{MILLIS, NodeId, Time};
use distsys::sim::Fault;
use distsys::sim::clock::LocalClock;

/// Lets A read its clocks eight times, at this interval.
pub fn reads(interval: Time) -> Workload<ReadClock> {
    let mut requests = Vec::new();
    for i in 0..8 {
        requests.push((MILLIS + i * interval, A, ReadClock));
    }
    requests
}

/// Gives a node a clock that starts `ahead` milliseconds ahead, and drifts.
pub fn wrong_clock(node: NodeId, ahead: i64, drift_ppm: i32) -> Vec<(Time, Fault)> {
    let clock = LocalClock { offset: ahead * MILLIS as i64, drift_ppm, uncertainty: 0 };
    vec![(0, Fault::Clock(node, clock))]
}
