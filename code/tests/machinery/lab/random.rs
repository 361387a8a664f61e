//! Random actions of a reader: each challenge agrees with its oracle, and each picture with the trace.

use super::goals::attempts;
use super::oracles::{events, is_down, meets, undelivered};
use super::reader::Reader;
use distsys::node::{MILLIS, NodeId};
use distsys::service::Edit;
use distsys::sim::hand::Move;
use distsys::sim::random::{Draws, Purpose, below, draws};
use distsys::sim::{Fault, Record, Text};
use lab::view::View;
use lab::{Action, Lab};
use std::collections::BTreeSet;
use tests::effort;

fn pick<'a, T>(draws: &mut Draws, all: &'a [T]) -> Option<&'a T> {
    all.get(below(draws, all.len().max(1) as u64) as usize)
}

fn faults(draws: &mut Draws, view: &View, node: NodeId, recovers: bool) -> Option<Vec<Fault>> {
    let (own, peer) = (&view.nodes[node.0 as usize], (node.0 as usize + 1) % view.nodes.len());
    let link = if own.cut.contains(&view.nodes[peer].name) { Fault::Heal } else { Fault::Cut };
    let peer = NodeId(peer as u32);
    match (own.is, below(draws, 3)) {
        ("down", _) => recovers.then(|| vec![Fault::Recover(node)]),
        ("paused", _) => Some(vec![Fault::Resume(node)]),
        (_, 0) => Some(vec![Fault::Crash(node)]),
        (_, 1) => Some(vec![Fault::Pause(node)]),
        _ => Some(vec![link(vec![node], vec![peer]), link(vec![peer], vec![node])]),
    }
}

fn keystroke(draws: &mut Draws, view: &View, node: NodeId) -> Option<Action> {
    if below(draws, 3) == 0 {
        return Some(Action::Connect(NodeId(1), !view.nodes[1].cut.is_empty()));
    }
    let index = below(draws, view.texts.as_ref()?[node.0 as usize].len() as u64 + 1);
    let value = ('A'..='Z').nth(view.state.typed.as_ref()?.edits.len())?;
    Some(Action::Type(node, vec![Edit::Insert { index, value }]))
}

/// Draws an intervention, a dragged arrow or a move by hand.
fn action(draws: &mut Draws, view: &View, recovers: bool) -> Option<Action> {
    let node = NodeId(below(draws, view.nodes.len() as u64) as u32);
    if view.texts.is_some() {
        return keystroke(draws, view, node);
    }
    let at = 1 + if below(draws, 3) == 0 { view.times.last()? } else { pick(draws, &view.times)? };
    let (trip, delay) = (pick(draws, &view.stages[0].trips), (1 + below(draws, 80)) * MILLIS);
    let pending = pick(draws, &view.pending).and_then(|it| it.id.parse().ok());
    Some(match (below(draws, 12), pending) {
        (0..=2, _) => Action::Ask(at, pick(draws, &view.offers)?.asked),
        (3..=5, _) => Action::Strike(at, faults(draws, view, node, recovers)?),
        (6, _) => Action::Lose(trip?.record),
        (7, _) => Action::Arrive(trip?.record, trip?.leaves + delay),
        (8, None) => Action::Double(trip?.record),
        (9, None) => Action::At(trip?.leaves + 1, Move::Drop(trip?.id.parse().ok()?)),
        (_, None) => Action::TakeOver(Some(below(draws, view.times.len() as u64))),
        (8, _) => Action::Rest,
        (_, Some(id)) => Action::Move(Move::Take(id)),
    })
}

fn check_pictures(reader: &Reader, lab: &Lab, view: &View, run: &[Record<Text>]) {
    let address = &view.address;
    let is_eventful = !events(run, "send", "").is_empty();
    assert!(!is_eventful || !view.transcript.words.is_empty(), "an empty diagram: {address}");
    let board = reader.state.board(usize::MAX, reader.chapter).expect("a board").concat();
    assert_eq!(board.contains("<text"), lab.board.is_some(), "{address}");
    for node in NodeId::all(view.nodes.len() as u32) {
        let scene = view.stages[0].scenes.iter().rfind(|it| it.node == node.0).expect("a scene");
        assert_eq!(scene.is == "down", is_down(run, node), "{address}");
        let (waits, mut wanted) = (scene.waits.iter().map(String::as_str), BTreeSet::new());
        if let Some((_, row)) = board.split_once(&format!("{node} has delivered")) {
            let buffer =
                row.split('.').next().and_then(|it| it.split("buffers").nth(1)).expect("a buffer");
            wanted = undelivered(run, node);
            assert!(wanted.iter().all(|word| buffer.contains(word)), "{buffer}: {address}");
        }
        assert_eq!(waits.collect::<BTreeSet<_>>(), wanted, "{node}: {address}");
        if let Some(texts) = &view.texts {
            let last = events(run, "deliver", "").into_iter().rfind(|it| it.node == node);
            assert_eq!(last.expect("a text").between("\"", "\""), texts[node.0 as usize]);
        }
        check_board(&board, lab, run, node);
    }
}

fn check_board(board: &str, lab: &Lab, run: &[Record<Text>], node: NodeId) {
    let told = |part| events(run, "deliver", part).into_iter().filter(|it| it.node == node);
    let latest = |part| events(run, "request", part).pop();
    match (lab.name, latest("Begin").or(latest("Invoke"))) {
        ("raft", _) => {
            assert_eq!(board.contains(&format!("{node}, down")), is_down(run, node), "{board}");
        }
        ("two-phase-commit", Some(begun)) => {
            let tx = begun.between("(", ",");
            let is_ready = told("Ready").any(|it| it.between("(", ")") == tx);
            let has_ended = told("Ended").any(|it| it.between("(", ",") == tx);
            assert!(!is_ready || has_ended || board.contains("in doubt, a locked"), "{board}");
        }
        ("quorum", Some(call)) => {
            let answers = format!("Answer(OpId {{{}", call.between("OpId {", "}"));
            let has_value = events(run, "send", &answers)
                .iter()
                .any(|it| it.node == node && it.text.contains("Some"));
            let both = board.split("In both: ").nth(1).and_then(|it| it.split('.').next());
            assert!(
                has_value || !both.expect("a description").contains(&node.to_string()),
                "{board}"
            );
        }
        _ => {}
    }
}

/// Checks the answers and pictures of a run, and returns whether it meets each challenge.
fn check(reader: &Reader, view: &View) -> Vec<(&'static str, bool)> {
    let lab = reader.chapter.lab(&reader.state.lab).expect("a lab");
    let run = reader.state.play(reader.chapter).expect("a run").trace.records;
    check_pictures(reader, lab, view, &run);
    assert_eq!(view.outcomes.len(), lab.goals.len(), "no answer: {}", view.address);
    let messages = reader.state.run.parameters.get("messages").copied().unwrap_or(0);
    for outcome in &view.outcomes {
        let is_met = meets(outcome.name, &run, messages);
        assert_eq!(outcome.record.is_some(), is_met, "{outcome:?}: {}", view.address);
        assert_eq!(
            outcome.near.is_some_and(|why| why.chars().count() <= 170),
            !is_met,
            "{outcome:?}"
        );
        assert!(view.goes_on || Some(&outcome.at) <= view.times.last(), "never shown: {outcome:?}");
    }
    view.outcomes.iter().map(|it| (it.name, it.record.is_some())).collect()
}

fn wander(mut reader: Reader, draws: &mut Draws, steps: usize) -> Vec<(&'static str, bool)> {
    let recovers = ["quorum", "raft", "two-phase-commit"].contains(&reader.state.lab.as_str());
    let (mut view, mut seen) = (reader.view(), Vec::new());
    for _ in 0..steps {
        let Some(action) = action(draws, &view, recovers) else { continue };
        // An impossible move is refused with a message.
        let Ok(state) = reader.state.after(action, reader.chapter) else { continue };
        reader.state = state;
        view = reader.view();
        seen.extend(check(&reader, &view));
    }
    seen
}

/// Chance alone rarely meets the harder challenges, so sequences also begin at a solution and at a near miss.
#[test]
fn every_attempt_is_answered_by_what_happened_and_drawn_as_it_happened() {
    let seeds = if effort::thorough() { 40 } else { 4 };
    for (place, (goal, solution, miss, _)) in (0..).zip(attempts()) {
        let mut seen = Vec::new();
        for seed in 0..seeds {
            let mut draws = draws(seed, Purpose::Swarm, place, 0);
            for (start, steps) in [(&Reader::of(&miss.state.lab), 5), (&solution, 2), (&miss, 2)] {
                seen.extend(wander(start.clone(), &mut draws, steps));
            }
        }
        assert!(
            seen.contains(&(goal, true)) && seen.contains(&(goal, false)),
            "{goal} has only one outcome"
        );
    }
}
