//! Each challenge can be met, but not by doing nothing.

use super::{after, labs, opened};
use distsys::layer::Fact;
use distsys::node::NodeId;
use distsys::service::Edit;
use distsys::sim::hand::Move;
use distsys::sim::{EventId, Fault, Text, What};
use lab::{Action, Chapter, State};
use std::collections::BTreeSet;

fn reached(chapter: &Chapter, state: &State) -> Vec<&'static str> {
    state.view("x", chapter).expect("it can be shown").reached
}

fn fault(name: &str, value: &str) -> Action {
    Action::Fault(name.into(), value.into())
}

fn set(name: &str, value: u64) -> Action {
    Action::Parameter(name.into(), value)
}

/// Number of seeds that a reader may have to try after all other settings follow the hint.
const PATIENCE: u64 = 12;

/// Returns a state with these settings in which one of the first seeds reaches the goal.
fn by_seeds(lab: &str, goal: &str, settings: &[Action]) -> State {
    let (chapter, state) = opened(lab);
    let state = after(chapter, state, settings);
    let mut tried = (1..=PATIENCE).map(|seed| after(chapter, state.clone(), &[Action::Seed(seed)]));
    let found = tried.find(|state| reached(chapter, state).contains(&goal));
    found.unwrap_or_else(|| panic!("{goal} is not reached with {PATIENCE} seeds"))
}

/// Returns a lab and a state in it that reaches the goal, for each goal.
fn solutions() -> Vec<(&'static str, &'static str, State)> {
    let controls = |lab, goal, settings: &[Action]| (lab, goal, by_seeds(lab, goal, settings));
    vec![
        controls("fifo-link", "fifo-in-order", &[fault("loss", "0%"), fault("delay", "10ms")]),
        ("fifo-link", "fifo-last-first", last_first()),
        controls("reliable-link", "link-twice", &[fault("duplicate", "30%")]),
        controls("failure-detector", "detector-wrong", &[fault("pauses", "2")]),
        controls("causal-broadcast", "causal-held-back", &[set("messages", 2), set("apart", 2)]),
        controls("lamport-total-order", "total-not-by-time", &[set("apart", 15)]),
        controls("reliable-broadcast", "reliable-survives", &[fault("crashes", "1")]),
        controls("quorum", "quorum-one-down", &[fault("crashes", "1")]),
        controls("raft", "raft-second-term", &[fault("crashes", "1"), fault("aimed", "100%")]),
        ("raft", "raft-two-leaders", two_leaders()),
        controls(
            "two-phase-commit",
            "commit-aborts",
            &[set("transactions", 2), set("contended", 1)],
        ),
        ("two-phase-commit", "commit-in-doubt", in_doubt()),
        controls("map-crdt", "map-split", &[fault("partitions", "1")]),
        ("text", "text-apart", apart()),
        controls(
            "commit-wait",
            "wait-wrong-clock",
            &[fault("clock-offset", "50ms"), fault("clock-uncertainty", "5ms")],
        ),
    ]
}

/// The first leader is cut off, and does not learn that there is another.
fn two_leaders() -> State {
    let (chapter, state) = opened("raft");
    let mut state = after(chapter, state, &[Action::TakeOver(None)]);
    let leader = |state: &State| {
        let trace = state.play(chapter).expect("it can be played").trace;
        let leads = |what: &What<Text>| matches!(what, What::Facts { facts } if facts.iter().any(Fact::is_leader));
        trace.records.into_iter().find(|record| leads(&record.what)).map(|record| record.node)
    };
    while leader(&state).is_none() {
        state = after(chapter, state, &[Action::Move(Move::Next)]);
    }
    let leader = leader(&state).expect("somebody leads");
    let others = NodeId::all(3).filter(|&node| node != leader);
    let cuts: Vec<_> = others.map(|node| Action::Link(leader, node, false)).collect();
    after(chapter, after(chapter, state, &cuts), &[Action::Rest])
}

/// The coordinator crashes after all participants have voted.
fn in_doubt() -> State {
    let (chapter, state) = opened("two-phase-commit");
    let mut state = after(chapter, state, &[Action::TakeOver(None)]);
    let votes = |state: &State| {
        let trace = state.play(chapter).expect("it can be played").trace;
        let is_vote = |what: &What<Text>| matches!(what, What::Send { packet, .. } if packet.contains("Vote"));
        trace.records.iter().filter(|record| is_vote(&record.what)).count()
    };
    while votes(&state) < 2 {
        state = after(chapter, state, &[Action::Move(Move::Next)]);
    }
    after(chapter, state, &[Action::Move(Move::Fault(Fault::Crash(NodeId(1))))])
}

/// Both nodes type while one of them is cut off.
fn apart() -> State {
    let (chapter, state) = opened("text");
    let types = |node, value| Action::Type(NodeId(node), vec![Edit::Insert { index: 0, value }]);
    let actions = [
        Action::Connect(NodeId(1), false),
        types(0, 'a'),
        types(1, 'b'),
        Action::Connect(NodeId(1), true),
    ];
    after(chapter, state, &actions)
}

/// Three requests, after which the last packet arrives first.
fn last_first() -> State {
    let (chapter, state) = opened("fifo-link");
    let mut state = after(chapter, state, &[Action::TakeOver(None)]);
    for request in 0..3 {
        state = after(chapter, state, &[Action::Move(Move::Take(EventId::Request(request)))]);
    }
    after(chapter, state, &[Action::Move(Move::Take("A>B#3".parse().expect("a packet")))])
}

#[test]
fn each_goal_can_be_reached_and_is_not_at_first() {
    let mut known = BTreeSet::new();
    for (lab, goal, state) in solutions() {
        let (chapter, first) = opened(lab);
        assert!(!reached(chapter, &first).contains(&goal), "{goal} is reached by doing nothing");
        assert!(reached(chapter, &state).contains(&goal), "{goal} is not reached so");
        known.insert(goal);
    }
    let goals: BTreeSet<_> = labs().flat_map(|(_, lab)| lab.goals).map(|goal| goal.name).collect();
    assert_eq!(known, goals, "each goal has a solution");
}

#[test]
fn a_goal_is_reached_as_soon_as_it_can_be_seen() {
    let (chapter, state) = opened("reliable-link");
    let id = |id: &str| id.parse::<EventId>().expect("an event");
    let moves = [Move::Take(EventId::Request(0)), Move::Take(id("A>B#1")), Move::Drop(id("B>A#1"))];
    let actions: Vec<_> =
        [Action::TakeOver(None)].into_iter().chain(moves.map(Action::Move)).collect();
    let mut state = after(chapter, state, &actions);
    assert!(reached(chapter, &state).is_empty());
    while reached(chapter, &state).is_empty() {
        state = after(chapter, state, &[Action::Move(Move::Next)]);
    }
    assert!(!state.play(chapter).expect("it can be played").over);
}

#[test]
fn a_crash_when_all_is_done_reaches_nothing() {
    for lab in ["reliable-broadcast", "quorum"] {
        let (chapter, state) = opened(lab);
        let mut state = after(chapter, state, &[Action::TakeOver(None)]);
        while !state.play(chapter).expect("it can be played").pending.is_empty() {
            state = after(chapter, state, &[Action::Move(Move::Next)]);
        }
        state = after(
            chapter,
            state,
            &[Action::Move(Move::Fault(Fault::Crash(NodeId(0)))), Action::Rest],
        );
        assert!(reached(chapter, &state).is_empty(), "{lab}");
    }
}
