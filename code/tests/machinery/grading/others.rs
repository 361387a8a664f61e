//! Correct solutions that are built differently from those of the notebook. A grader that rejects
//! one of them grades style.

use crate::grading::start::{for_correct_solutions, graded};
use distsys::crdt::{MultiValueMap, OperationMap};
use distsys::quorum::AbdMultiWriter;
use distsys::raft::{Options, Raft};
use distsys::scenarios::Scenario;
use distsys::scenarios::commit::two_phase;
use distsys::scenarios::raft::replicated;
use distsys::scenarios::registers::abd;
use distsys::scenarios::shared_data::{convergent, exchanged, map};
use distsys::scenarios::stores::last_writer;
use templates::Template;
use worked::*;

/// Asserts that each scenario passes every step.
fn accepts(others: Vec<(&str, Scenario)>) {
    let effort = for_correct_solutions();
    for (name, scenario) in others {
        let template = Template::of_scenario(scenario.name).expect("it has a template");
        assert_eq!(graded(template, scenario, effort), None, "{name}");
    }
}

#[test]
fn the_grader_accepts_other_rafts() {
    accepts(vec![
        ("with other messages", replicated("raft", raft_by_other_messages::Raft::new)),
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
fn the_grader_accepts_other_commits() {
    let commit = "two-phase-commit";
    accepts(vec![
        ("by asking", two_phase(commit, commit_by_asking::CommitByAsking::new)),
        ("in a line", two_phase(commit, commit_in_line::CommitInLine::new)),
        (
            "without a coordinator",
            two_phase(commit, commit_without_coordinator::CommitWithoutCoordinator::new),
        ),
    ]);
}

#[test]
fn the_grader_accepts_other_stores() {
    let store = "anti-entropy";
    accepts(vec![
        ("by copies", last_writer(store, store_by_copies::StoreByCopies::new)),
        ("by an outbox", last_writer(store, store_by_outbox::StoreByOutbox::new)),
        ("by logs", last_writer(store, store_by_logs::StoreByLogs::new)),
    ]);
}

#[test]
fn the_grader_accepts_other_registers() {
    accepts(vec![
        ("of many writers", abd("abd", AbdMultiWriter::new)),
        ("in rounds", abd("abd", abd_in_rounds::AbdInRounds::new)),
        ("by exchange", abd("abd", abd_by_exchange::AbdByExchange::new)),
    ]);
}

#[test]
fn the_grader_accepts_other_maps() {
    let (operations, states) = ("operation-map", "state-map");
    accepts(vec![
        ("by changes", map(operations, "", convergent, map_by_changes::MapByChanges::new)),
        ("by history", map(operations, "", convergent, map_by_history::MapByHistory::new)),
        ("of all values", map(operations, "", convergent, MultiValueMap::new)),
        ("by changes", map(states, "", exchanged, map_by_changes::MapByChanges::new)),
        ("by history", map(states, "", exchanged, map_by_history::MapByHistory::new)),
        ("by operations", map(states, "", exchanged, OperationMap::new)),
    ]);
}
