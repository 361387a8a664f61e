// Tries TrueTime. A is a time server with an exact clock, and B has a quartz clock that drifts.

#[path = "../../src/algorithms/spanner/true_time.rs"]
mod true_time;

use distsys::clock::ReadClock;
use distsys::harness::{Events, Harness, Setup};
use distsys::layer::Reading;
use distsys::layer::SECONDS;
use distsys::layer::names::{A, B};
use distsys::sim::clock::LocalClock;
use distsys::sim::{Fault, Network, Rate};
use distsys::*;
use true_time::TrueTime;

/// Reads the clock of B every five seconds, for 100 seconds.
fn run(seed: u64, drift_ppm: i32) -> Setup<TrueTime> {
    let mut requests = Vec::new();
    for number in 0..20 {
        requests.push(((1 + 5 * number) * SECONDS, B, ReadClock));
    }
    let quartz = LocalClock { offset: 3 * SECONDS as i64, drift_ppm, uncertainty: 0 };
    Setup::new(seed, vec![TrueTime::new(None), TrueTime::new(Some(A))])
        .with_faults(vec![(0, Fault::Clock(B, quartz))])
        .with_requests(requests)
}

/// Rules out a clock that is right only because its intervals are huge.
fn becomes_narrow(events: &Events<ReadClock, Reading>) -> Result<(), String> {
    if events.indications().any(|(_, it)| it.latest.abs_diff(it.earliest) < SECONDS) {
        return Ok(());
    }
    Err("B never reports an interval of less than a second".into())
}

fn main() {
    Harness::new("TrueTime")
        .guarantee(
            spec::Kind::Safety,
            "every interval contains the true time",
            Box::new(spec::transactions::interval_holds_true_time),
        )
        .liveness("the node learns the time to within a second", becomes_narrow)
        .runs(5, "the quartz does not drift", |seed| run(seed, 0))
        .runs(20, "the quartz is 200 ppm fast", |seed| run(seed, 200))
        .runs(20, "the quartz is 200 ppm slow", |seed| run(seed, -200))
        .runs(10, "B crashes and recovers, and packets are duplicated and late", |seed| {
            run(seed, 200)
                .with_network(Network {
                    stale_duplication: Rate::percent(50),
                    ..Network::reliable()
                })
                .with_faults(vec![
                    (32 * SECONDS, Fault::Crash(B)),
                    (33 * SECONDS, Fault::Recover(B)),
                ])
        })
        .runs(5, "the server crashes", |seed| {
            run(seed, -200).with_faults(vec![(10 * SECONDS, Fault::Crash(A))])
        })
        .check();
}
