//! A lab is a running system: it goes on after each intervention, and says only what is true of the run.

use super::labs;
use super::reader::Reader;
use distsys::node::names::{A, B, C};
use distsys::node::{MILLIS, NodeId, SECONDS, Time};
use distsys::sim::random::{Purpose, below, draws};
use distsys::sim::{Fault, Text, What};
use lab::{Action, State};

#[test]
fn raft_is_safe_while_its_leader_is_cut_off_and_live_once_it_is_back() {
    let cut = Reader::of("raft").connects(1_000, C, false).asks(3_000, A, "Broadcast a message");
    assert_eq!(cut.verdict("raft::election_safety").0, "kept");
    assert_eq!(
        cut.verdict("raft::progress"),
        ("open", "not guaranteed, because a link is cut".to_string())
    );
    assert!(cut.connects(4_000, C, true).view().verdicts.iter().all(|it| it.verdict == "kept"));
    let minority =
        Reader::of("raft").strikes(1_000, Fault::Crash(A)).strikes(1_000, Fault::Crash(C));
    assert_eq!(minority.verdict("raft::progress").1, "guaranteed only while a majority is up");
}

#[test]
fn a_violation_outside_the_assumptions_is_shown_with_the_assumption() {
    let fast = Reader::of("commit-wait").strikes(500, Fault::Step(A, 200_000_000));
    let written = fast.asks(510, A, "Write a value").asks(560, B, "Write a value");
    let (verdict, why) = written.verdict("transactions::external_consistency");
    assert!(verdict == "excused" && why.contains("a clock is further off"), "{verdict}: {why}");
}

#[test]
fn a_timer_expires_when_the_reader_says_and_no_guarantee_is_blamed() {
    let forced = Reader::of("raft").expires(5_050, A);
    let view = forced.view();
    let stands = view.stages[0].scenes.iter().find(|it| it.term == Some(2)).expect("a new term");
    assert_eq!((stands.node, stands.at / MILLIS), (0, 5_050));
    assert!(view.verdicts.iter().all(|it| it.verdict != "broken"), "{:?}", view.verdicts);
}

#[test]
fn the_cost_of_a_click_does_not_grow_with_the_length_of_the_run() {
    for name in ["raft", "failure-detector"] {
        let cost = |seconds: u64| {
            let watched = Reader::of(name).reaches(1_000 * seconds);
            watched.view();
            let struck = watched.strikes(1_000 * seconds + 5, Fault::Pause(A));
            let played = struck.state.play(struck.chapter).expect("it can be played");
            let picture = struck.state.picture("x", Some(800), 0, struck.chapter);
            (played.records, picture.expect("it can be drawn").svg.len())
        };
        let (early, late) = (cost(20), cost(600));
        assert!(
            late.0 * 4 < early.0 * 5 && late.1 * 4 < early.1 * 5,
            "{name}: {early:?}, then {late:?}"
        );
    }
}

/// The oracle is the simulator alone: it gets the same faults in a script, and forgets nothing.
#[test]
fn a_run_that_is_played_in_epochs_is_the_run_that_the_simulator_plays_at_once() {
    for seed in 0..4 {
        let mut draws = draws(seed, Purpose::Swarm, 0, 0);
        let (mut reader, mut faults) = (Reader::of("raft").does(Action::Seed(seed)), Vec::new());
        for round in 0..4 {
            let (node, at) =
                (NodeId(below(&mut draws, 3) as u32), 3_000 * round + below(&mut draws, 1_400));
            for (at, fault) in [(at, Fault::Crash(node)), (at + 1_500, Fault::Recover(node))] {
                reader = reader.strikes(at, fault.clone());
                reader.view();
                faults.push((at * MILLIS + 1, fault));
            }
        }
        let mut run = reader.state.run.clone();
        run.script.faults = Some(faults);
        let whole =
            run.played_trace(&reader.chapter.scenario("raft").expect("Raft")).expect("it fits");
        let shown = reader.state.play(reader.chapter).expect("it can be played").trace;
        assert!(shown.records.len() < whole.records.len() / 2, "the past is abridged");
        let end = shown.records.last().expect("a record").at;
        let lasting = |records: &[distsys::sim::Record<Text>]| -> Vec<(Time, NodeId, What<Text>)> {
            let is_kept = |it: &&distsys::sim::Record<Text>| {
                it.at < end
                    && (it.at > 10 * SECONDS
                        || matches!(it.what, What::Facts { .. } | What::Deliver { .. }))
            };
            records.iter().filter(is_kept).map(|it| (it.at, it.node, it.what.clone())).collect()
        };
        assert_eq!(lasting(&shown.records), lasting(&whole.records), "seed {seed}");
        // Another thread has no checkpoint.
        let (state, chapter) = (reader.state.clone(), reader.chapter);
        let play = move || state.play(chapter).expect("it can be played").trace;
        let fresh = std::thread::scope(|scope| scope.spawn(play).join());
        assert_eq!(fresh.expect("no panic"), shown, "seed {seed}");
    }
}

#[test]
fn moving_one_packet_leaves_the_others_their_time_in_flight() {
    let mut compared = 0;
    for seed in 1..5 {
        let before = Reader::of("causal-broadcast").does(Action::Seed(seed));
        let flights = |reader: &Reader| {
            let trips = reader.view().stages.remove(0).trips;
            trips
                .into_iter()
                .map(|it| {
                    (it.record, (it.from, it.to, it.says[..2].to_string()), it.leaves, it.ends)
                })
                .collect::<Vec<_>>()
        };
        let old = flights(&before);
        for (record, moved, _, ends) in &old {
            let new = flights(
                &before.does(Action::Arrive(*record, ends.expect("it arrives") + 15 * MILLIS)),
            );
            for (_, packet, leaves, ends) in old.iter().filter(|it| it.1 != *moved) {
                let Some((.., left, arrives)) = new.iter().find(|it| it.1 == *packet) else {
                    continue;
                };
                assert_eq!(
                    arrives.map(|at| at - left),
                    ends.map(|at| at - leaves),
                    "seed {seed}: {packet:?}, after {moved:?}"
                );
                compared += 1;
            }
        }
    }
    assert!(compared > 100, "{compared}");
}

#[test]
fn every_request_that_a_lab_offers_reaches_its_node_and_survives_in_the_address() {
    for (chapter, lab) in labs() {
        let first = Reader::of(lab.name);
        for offer in first.view().offers {
            let asked = first.asks(900, offer.asked.node, &offer.says);
            let played = asked.state.play(chapter).expect("it can be played");
            let mut records = played.trace.records.iter();
            let is_it = records.any(|it| {
                it.at / MILLIS == 900
                    && it.node == offer.asked.node
                    && matches!(it.what, What::Request { .. })
            });
            assert!(
                is_it && played.verdicts.iter().all(|(_, broken)| broken.is_none()),
                "{}: {offer:?}",
                lab.name
            );
            assert_eq!(State::from_address(&asked.state.address(), chapter), Ok(asked.state));
        }
    }
}

#[test]
fn each_board_shows_the_state_at_the_moment_that_is_asked_for() {
    let board = |reader: &Reader, ms: u64| {
        let records = reader.view().times.partition_point(|at| *at <= ms * MILLIS);
        reader.state.board(records, reader.chapter).expect("a board").concat()
    };
    let [raft, fifo, quorum, commit] =
        ["raft", "fifo-link", "quorum", "two-phase-commit"].map(Reader::of);
    for (reader, ms, wanted) in [
        (&raft, 600, "candidate: C"),
        (&raft, 700, "C, leader, term 1: a1 from term 1; 1 committed"),
        (&raft, 700, "A, follower, term 1: a1 from term 1; 0 committed"),
        (&fifo.drops(A, B, "alfa"), 20, "B has delivered nothing and buffers bravo, charlie."),
        (&Reader::of("causal-broadcast"), 500, "C has delivered a1 ⟨0,0,0⟩, b1 ⟨1,0,0⟩"),
        (
            &quorum.strikes(200, Fault::Crash(C)).asks(210, A, "Write a value"),
            300,
            "write of 21 is done: A, B.",
        ),
        (
            &Reader::of("lamport-total-order").strikes(300, Fault::Crash(B)).asks(
                310,
                A,
                "Broadcast a message",
            ),
            500,
            "and buffers m1",
        ),
        (&commit.strikes(52, Fault::Crash(B)), 500, "in doubt, a locked"),
    ] {
        assert!(board(reader, ms).contains(wanted), "{wanted} is not in {}", board(reader, ms));
    }
}

/// The oracle is the vector clock, which the diagram shows beside the events.
#[test]
fn the_past_and_the_future_of_an_event_agree_with_the_vectors() {
    let reader = Reader::of("vector-clock").does(Action::Parameter("messages".into(), 3));
    let trace = reader.state.play(reader.chapter).expect("it can be played").trace;
    let vector = |(index, record): (usize, &distsys::sim::Record<Text>)| {
        let What::Deliver { indication } = &record.what else { return None };
        let entries = indication.split(['[', ']']).nth(1)?.split(", ");
        Some((index, entries.map(|it| it.parse().expect("a number")).collect::<Vec<u64>>()))
    };
    let events: Vec<_> = trace.records.iter().enumerate().filter_map(vector).collect();
    assert!(events.len() > 12);
    for (record, own) in &events {
        let detail = reader.state.look(*record, reader.chapter).expect("an event");
        for (other, theirs) in events.iter().filter(|(other, _)| other != record) {
            let is_before = |a: &[u64], b: &[u64]| a.iter().zip(b).all(|(a, b)| a <= b);
            let lit = (detail.past.contains(other), detail.future.contains(other));
            assert_eq!(
                lit,
                (is_before(theirs, own), is_before(own, theirs)),
                "{own:?} and {theirs:?}"
            );
        }
    }
}

#[test]
fn a_run_ends_when_the_nodes_only_retransmit_and_goes_on_with_the_next_intervention() {
    let cut = Reader::of("fifo-link").connects(0, A, false);
    let view = cut.view();
    assert!(!view.goes_on && view.notes.concat().contains("only retransmit"), "{:?}", view.notes);
    let end = view.times.last().expect("a record") / MILLIS;
    let healed = cut.connects(end + 1, A, true).view();
    assert!(healed.notes.is_empty() && healed.verdicts.iter().all(|it| it.verdict == "kept"));
}
