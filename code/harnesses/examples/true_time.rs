// Tries TrueTime. A is a time server with an exact clock, and B has a quartz clock that drifts.

#[path = "../../src/algorithms/spanner/true_time.rs"]
mod true_time;

use distsys::harness::{Harness, Setup};
use distsys::layer::names::A;
use distsys::scenarios::definitions;
use distsys::*;
use true_time::TrueTime;

fn run(seed: u64, drift_ppm: i32) -> Setup<TrueTime> {
    Setup::new(seed, vec![TrueTime::new(None), TrueTime::new(Some(A))])
        .with_faults(scenarios::true_time::quartz(drift_ppm))
        .with_requests(scenarios::true_time::readings())
}

fn main() {
    Harness::of(definitions::true_time())
        .runs(5, "the quartz does not drift", |seed| run(seed, 0))
        .runs(20, "the quartz is 200 ppm fast", |seed| run(seed, 200))
        .runs(20, "the quartz is 200 ppm slow", |seed| run(seed, -200))
        .drawn_runs(60, |_, seed| run(seed, if seed % 2 == 0 { 200 } else { -200 }))
        .check();
}
