//! The Raft of the course, and the Raft with options while none is set: one algorithm, written
//! twice.

use distsys::raft::{self, course};
use distsys::scenarios::raft::replicated;
use distsys::scenarios::{Run, Scenario};
use tests::effort;

/// Stored runs and seeds of `raft` come from the type with options, and must give the same traces
/// with the other. The comparison includes the texts of packets, timers, writes and facts.
#[test]
fn recorded_without_options_both_have_the_same_effects_in_the_same_order() {
    let seeds = effort::seeds(4, 60);
    let course = replicated("raft", course::Raft::new);
    let with_options = replicated("raft", |n| raft::Raft::new(n).with(raft::Options::default()));
    let records = |scenario: &Scenario, run: &Run| run.played_trace(scenario).unwrap().records;
    for hunt in course.hunts().iter().chain(&course.scenes()) {
        let nodes = course.parameters(&hunt.parameters).unwrap().nodes();
        for run in (0..seeds).flat_map(|seed| hunt.with_seed(seed).endings(nodes)) {
            let (here, there) = (records(&course, &run), records(&with_options, &run));
            let differing = here.iter().zip(&there).find(|(here, there)| here != there);
            let replay = || serde_json::to_string(&run).unwrap();
            assert_eq!(differing, None, "in the run {}", replay());
            assert_eq!(here.len(), there.len(), "in the run {}", replay());
        }
    }
}
