//! The changes that the page on services makes to the worked Raft keep its leader from flooding the network.

use distsys::scenarios::{Run, Scenario, raft};
use distsys::sim::What;

/// Returns the number of the leader's requests and the most entries in one, while 300 messages are broadcast in 100 ms.
fn requests(scenario: &Scenario) -> (usize, usize) {
    let run = Run::new(scenario, 1).with("messages", 100).with("gap", 1).with("apart", 3_000);
    let records = run.played_trace(scenario).expect("it can be run").records;
    let entries = records.iter().filter_map(|record| match &record.what {
        What::Send { packet, .. } if packet.contains("LogRequest") => {
            Some(packet.matches("Entry").count())
        }
        _ => None,
    });
    (entries.clone().count(), entries.max().unwrap_or(0))
}

#[test]
fn the_raft_for_a_service_sends_fewer_and_smaller_requests_than_the_worked_one() {
    let changed = solutions::SOLUTIONS.iter().find(|it| it.name == "raft/for-a-service").unwrap();
    let (before, after) = (requests(&raft::scenarios()[0]), requests(&(changed.scenario)()));
    assert!(2 * before.0 > 3 * after.0 && before.1 > 32 && after.1 <= 32, "{before:?} {after:?}");
}
