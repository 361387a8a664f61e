//! Each challenge is met by the idea in its hint, and not by luck. A near miss is explained.

use super::labs;
use super::reader::Reader;
use distsys::node::names::{A, B, C, D};
use distsys::node::{MILLIS, NodeId};
use distsys::service::Edit;
use distsys::sim::Fault::{Crash, Pause, Recover, Step};
use lab::Action;
use std::collections::BTreeSet;

const BROADCAST: &str = "Broadcast a message";
const WRITE: &str = "Write a value";

fn types(reader: &Reader, node: NodeId, value: char) -> Reader {
    reader.does(Action::Type(node, vec![Edit::Insert { index: 0, value }]))
}

/// Returns for each goal a run that meets it, and one that nearly does, with a word of the explanation.
pub(super) fn attempts() -> Vec<(&'static str, Reader, Reader, &'static str)> {
    [of_links(), of_clocks(), of_broadcasts(), of_replicas(), of_cases()]
        .into_iter()
        .flatten()
        .collect()
}

fn of_links() -> Vec<(&'static str, Reader, Reader, &'static str)> {
    let [fifo, link, detector, generals] =
        ["fifo-link", "reliable-link", "failure-detector", "two-generals"].map(Reader::of);
    let longer = generals.does(Action::Parameter("messages".into(), 5));
    vec![
        ("fifo-held-back", fifo.drops(A, B, "bravo"), fifo.drops(A, B, "charlie"), "overtaken"),
        ("fifo-last-first", fifo.drops(A, B, "alfa"), fifo.drops(A, B, "bravo"), "Only one"),
        ("link-twice", link.drops(B, A, "3"), link.duplicates(A, B, "alfa"), "duplicated"),
        (
            "detector-wrong",
            detector.strikes(500, Pause(A)),
            detector.strikes(500, Crash(A)),
            "is correct",
        ),
        (
            "generals-alone",
            generals.drops(A, B, "got message 2"),
            generals.drops(B, A, "agreed"),
            "Neither",
        ),
        (
            "generals-more-messages",
            longer.drops(A, B, "got message 4"),
            longer.drops(A, B, "got message 2"),
            "Neither",
        ),
    ]
}

fn of_clocks() -> Vec<(&'static str, Reader, Reader, &'static str)> {
    let lamport = Reader::of("lamport-clock");
    let busy = (30..39).fold(lamport.clone(), |it, at| it.asks(at, A, "Take a local step"));
    let send = |it: &Reader| it.asks(40, A, "Send a message to B");
    let chain = |lab, at| Reader::of(lab).asks(at, B, "Send a message to C");
    vec![
        ("lamport-jump", send(&busy), send(&lamport), "far enough"),
        (
            "vector-through-another",
            chain("vector-clock", 60),
            chain("vector-clock", 10),
            "sent since",
        ),
        (
            "before-through-another",
            chain("happens-before", 60),
            chain("happens-before", 10),
            "sent since",
        ),
    ]
}

fn of_broadcasts() -> Vec<(&'static str, Reader, Reader, &'static str)> {
    let [causal, total, eager] =
        ["causal-broadcast", "lamport-total-order", "reliable-broadcast"].map(Reader::of);
    let race = |first, second| {
        total.asks(200, first, BROADCAST).asks(200, first, BROADCAST).asks(201, second, BROADCAST)
    };
    vec![
        (
            "causal-held-back",
            causal.drops(A, C, "a1").drops(B, C, "a1"),
            causal.drops(B, A, "b1"),
            "two routes",
        ),
        (
            "total-not-by-time",
            race(B, A),
            total.asks(200, B, BROADCAST).asks(400, A, BROADCAST),
            "real-time order",
        ),
        (
            "reliable-survives",
            eager.drops(A, C, "a1").strikes(2, Crash(A)),
            eager.strikes(2, Crash(A)),
            "in flight",
        ),
    ]
}

fn of_replicas() -> Vec<(&'static str, Reader, Reader, &'static str)> {
    let [quorum, raft, commit] = ["quorum", "raft", "two-phase-commit"].map(Reader::of);
    let missed = quorum.strikes(200, Crash(C)).asks(210, A, WRITE);
    let stale = missed.strikes(300, Recover(C)).strikes(301, Crash(A)).asks(310, C, "Read");
    let isolated = raft.connects(1_000, C, false);
    let conflict = isolated.asks(1_010, C, BROADCAST).asks(3_000, A, BROADCAST);
    let no_majority = raft.strikes(1_000, Crash(C)).strikes(1_001, Crash(A));
    vec![
        ("quorum-one-down", missed, quorum.asks(210, A, WRITE), "Crash one first"),
        ("quorum-stale-answer", stale, quorum.asks(210, A, "Read"), "same value"),
        ("raft-second-term", raft.strikes(1_000, Crash(C)), no_majority, "No majority"),
        ("raft-two-leaders", isolated, raft.strikes(1_000, Crash(C)), "had crashed"),
        ("raft-overwritten", conflict.connects(4_000, C, true), conflict, "conflict"),
        ("commit-in-doubt", commit.strikes(52, Crash(B)), commit.strikes(5, Crash(B)), "Too early"),
        ("commit-aborts", commit.drops(D, B, "yes"), commit.drops(B, D, "prepare"), "not every"),
    ]
}

fn of_cases() -> Vec<(&'static str, Reader, Reader, &'static str)> {
    let one = Reader::of("map-crdt").connects(500, A, false).asks(510, A, "Set the title");
    let typed = types(&Reader::of("text").does(Action::Connect(B, false)), A, 'a');
    let shift = types(&Reader::of("transformation").does(Action::Connect(B, false)), A, 'a');
    let online = |it: &Reader| it.does(Action::Connect(B, true));
    let spanner = Reader::of("commit-wait");
    let writes = |it: &Reader| it.asks(510, A, WRITE).asks(560, B, WRITE);
    vec![
        (
            "map-split",
            one.asks(520, B, "Set the title").connects(600, A, true),
            one.connects(600, A, true),
            "no conflict",
        ),
        ("text-apart", online(&types(&typed, B, 'b')), online(&typed), "Only one"),
        ("transformation-shifted", online(&types(&shift, B, 'b')), online(&shift), "No index"),
        (
            "wait-wrong-clock",
            writes(&spanner.strikes(500, Step(A, 200 * MILLIS as i64))),
            writes(&spanner),
            "within its uncertainty",
        ),
    ]
}

#[test]
fn each_challenge_is_met_by_its_idea_and_a_near_miss_is_explained() {
    let (mut known, mut wrong) = (BTreeSet::new(), Vec::new());
    for (goal, solution, miss, word) in attempts() {
        known.insert(goal);
        if solution.met(goal).is_none() {
            wrong.push(format!("{goal} is not met: {:?}", solution.outcome(goal)));
        }
        if !miss.outcome(goal).and_then(|it| it.near).is_some_and(|why| why.contains(word)) {
            wrong.push(format!("the miss of {goal} is {:?}", miss.outcome(goal)));
        }
        let verdicts = [solution, miss].map(|it| it.view().verdicts).concat();
        let broken =
            verdicts.iter().filter(|it| it.verdict == "broken" && it.name != "generals::agreement");
        wrong.extend(broken.map(|it| format!("{goal} breaks {it:?}")));
    }
    assert_eq!(wrong, [""; 0]);
    let goals: BTreeSet<_> = labs().flat_map(|(_, lab)| lab.goals).map(|goal| goal.name).collect();
    assert_eq!(known, goals, "each goal has a solution");
}

#[test]
fn no_menu_and_no_seed_meets_a_challenge_that_needs_an_idea() {
    for (_, lab) in labs() {
        let first = Reader::of(lab.name);
        assert!(first.view().outcomes.is_empty(), "{} opens with an outcome", lab.name);
        let worst = lab
            .faults
            .iter()
            .map(|(name, values)| Action::Fault(name.to_string(), values[1].to_string()));
        let faulty = worst.fold(first, |it, action| it.does(action));
        for seed in 1..4 {
            let reader = faulty.does(Action::Seed(seed));
            for goal in lab.goals.iter().filter(|goal| !goal.by_settings) {
                assert_eq!(reader.met(goal.name), None, "{} with seed {seed}", goal.name);
            }
        }
    }
}

#[test]
fn a_crashed_leader_meets_the_challenge_only_with_the_election_that_follows() {
    let crashed = Reader::of("raft").strikes(3_000, Crash(C));
    let outcome = crashed.outcome("raft-second-term").expect("it is met");
    assert!(outcome.at > 3_300 * MILLIS, "{outcome:?}");
    assert!(crashed.met("raft-second-term").is_some_and(|says| says.contains("term 2")));
}

#[test]
fn a_timeout_shorter_than_the_period_is_a_wrong_suspicion() {
    let hasty = Reader::of("failure-detector").does(Action::Parameter("timeout".into(), 900));
    assert!(hasty.met("detector-wrong").is_some_and(|says| says.contains("suspect")));
}

#[test]
fn a_broken_variant_meets_no_challenge() {
    let solved = Reader::of("fifo-link").drops(A, B, "alfa");
    assert!(solved.does(Action::Scenario("fifo-on-arrival".into())).view().outcomes.is_empty());
}

#[test]
fn other_ways_than_the_hint_count_too_and_no_reason_contradicts_the_run() {
    let in_doubt = Reader::of("two-phase-commit").strikes(45, Crash(B));
    assert!(
        in_doubt.strikes(100, Recover(B)).met("commit-aborts").is_some(),
        "a vote after the decision is a vote"
    );
    assert!(Reader::of("two-phase-commit").connects(45, B, false).met("commit-in-doubt").is_some());
    assert!(Reader::of("quorum").strikes(0, Crash(C)).met("quorum-one-down").is_some());
    let lonely = Reader::of("raft").connects(1_000, C, false).asks(1_010, C, BROADCAST);
    assert!(
        lonely.connects(3_000, C, true).met("raft-overwritten").is_some(),
        "the same message in another term"
    );
    let ill = Reader::of("two-generals").strikes(41, Crash(B)).outcome("generals-alone");
    assert!(ill.and_then(|it| it.near).is_some_and(|why| why.contains("stopped a general")));
}

#[test]
fn replicas_are_said_to_have_converged_only_when_they_show_the_same() {
    let cut = Reader::of("map-crdt").connects(0, A, false);
    assert_eq!(cut.connects(300, A, true).met("map-split"), None, "only A has set the title");
    let healed =
        cut.asks(100, A, "Set the title").asks(110, B, "Set the title").connects(200, A, true);
    let (view, outcome) = (healed.view(), healed.outcome("map-split").expect("it is met"));
    let shown = |node| {
        view.stages[0]
            .scenes
            .iter()
            .rfind(|it| it.node == node && Some(it.record) <= outcome.record)
    };
    assert_eq!(shown(0).expect("A has a map").has, shown(1).expect("B has a map").has);
}

#[test]
fn an_acknowledgement_from_before_the_crash_does_not_show_that_a_write_survives_it() {
    assert_eq!(Reader::of("quorum").strikes(21, Crash(C)).met("quorum-one-down"), None);
}

#[test]
fn commit_wait_names_the_step_that_is_missing() {
    let why = |it: &Reader| it.outcome("wait-wrong-clock").and_then(|it| it.near).expect("a miss");
    let fast = Reader::of("commit-wait").strikes(500, Step(A, 200 * MILLIS as i64));
    assert!(why(&fast).contains("no write has begun"));
    let too_late = fast.asks(510, A, WRITE).asks(900, B, WRITE);
    assert!(why(&too_late).contains("before that clock reaches"));
}

#[test]
fn the_diagram_of_the_map_has_the_titles_of_its_calendars() {
    let words = Reader::of("map-crdt").asks(100, A, "Set the title").view().transcript.words;
    assert!(words.iter().any(|(_, says)| says.contains("title := Picnic")), "{words:?}");
}

#[test]
fn the_texts_of_challenges_fit_on_a_phone() {
    for goal in labs().flat_map(|(_, lab)| lab.goals) {
        assert!(goal.says.chars().count() <= 90, "{}", goal.says);
        assert!(goal.learnt.chars().count() <= 170, "{}", goal.learnt);
    }
}

#[test]
fn a_participant_is_in_doubt_because_of_the_coordinator_and_not_of_a_later_fault() {
    let blocked = Reader::of("two-phase-commit").strikes(60, Crash(B)).strikes(90, Crash(A));
    let record = blocked.outcome("commit-in-doubt").and_then(|it| it.record).expect("it is met");
    assert_eq!(blocked.view().owners[record], B);
}
