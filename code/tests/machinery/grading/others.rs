//! The notebook's other algorithms for the service of a template. A grader that rejects one of them
//! grades style. `grader/solutions` has further correct solutions.

use crate::grading::start::graded_by_sample;
use distsys::crdt::{MultiValueMap, OperationMap};
use distsys::quorum::AbdMultiWriter;
use distsys::raft::{Options, Raft};
use distsys::scenarios::Scenario;
use distsys::scenarios::raft::replicated;
use distsys::scenarios::registers::abd;
use distsys::scenarios::shared_data::{convergent, exchanged, map};
use templates::Template;

/// Asserts that each scenario passes every step.
fn accepts(others: Vec<(&str, Scenario)>) {
    for (name, scenario) in others {
        let template = Template::of_scenario(scenario.name).expect("it has a template");
        assert_eq!(graded_by_sample(template, scenario), None, "{name}");
    }
}

#[test]
fn sampled_runs_accept_other_rafts() {
    accepts(vec![
        ("with a pre-vote", replicated("raft", |n| Raft::new(n).with(pre_vote()))),
        ("with batches", replicated("raft", |n| Raft::new(n).with(batches()))),
        ("with all options", replicated("raft", |n| Raft::new(n).with(Options::all()))),
    ]);
}

fn pre_vote() -> Options<String> {
    Options { pre_vote: true, ..Options::default() }
}

fn batches() -> Options<String> {
    Options { window: 2, batch: 3, announce: true, ..Options::default() }
}

#[test]
fn sampled_runs_accept_other_registers() {
    accepts(vec![("of many writers", abd("abd", AbdMultiWriter::new))]);
}

#[test]
fn sampled_runs_accept_other_maps() {
    let (operations, states) = ("operation-map", "state-map");
    accepts(vec![
        ("of all values", map(operations, "", convergent, MultiValueMap::new)),
        ("by operations", map(states, "", exchanged, OperationMap::new)),
    ]);
}
