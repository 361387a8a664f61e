//! Scripts: runs in which every decision is given, and the resulting logs.

use distsys::choices::Choices;
use distsys::draw::annotations::Annotations;
use distsys::draw::logs::{Log, figure as logs_figure};
use distsys::draw::{Style, terminal};
use distsys::layer::{Context, Env, Layer, MILLIS, NodeId, Reading};
use distsys::node::names::{A, B, C, D, E, F};
use distsys::raft::course::{Entry, Packet, Raft, RaftState, RaftWrite, VoteResponse};
use distsys::scenarios::raft as runs;
use distsys::scenarios::{Run, Scenario};
use distsys::service::Broadcast;
use distsys::sim::{EventId, Fault, Script, What, World};
use distsys::spec::raft;
use distsys::stable::Stable;
use std::collections::{BTreeSet, VecDeque};
use std::ops::RangeInclusive;
use tests::strict::Strict;
use tests::{golden, mutants};

type Made = fn(&Scenario) -> Run;

const SCRIPTS: &[(&str, Made, &str, u64)] = &[
    (
        "raft-two-candidates",
        runs::two_candidates,
        "A and C stand for election in term 1. Each has voted for itself, so B decides.",
        600,
    ),
    (
        "raft-late-request",
        runs::late_request,
        "B has voted for A in term 1, so it refuses to vote for C, which asks later in the same term.",
        600,
    ),
    (
        "raft-forgotten-vote",
        runs::forgotten_vote,
        "B votes for A, crashes, and recovers. It has not forgotten its vote, so it refuses to vote for C.",
        600,
    ),
    (
        "raft-unwritten-vote",
        runs::unwritten_vote,
        "B stores its vote for A, and crashes before it can send it.",
        600,
    ),
    (
        "raft-vote-of-an-old-term",
        runs::vote_of_an_old_term,
        "B's vote for term 1 reaches A late, in term 2, and does not count.",
        1_100,
    ),
    (
        "raft-request-of-an-old-term",
        runs::request_of_an_old_term,
        "A's request for a vote in term 1 reaches C late, in term 2, and C refuses.",
        1_150,
    ),
    (
        "raft-longer-log",
        runs::longer_log,
        "A has two entries from term 1, and C has one from term 2. A's log is longer, but it ends in an older term, \
         so C refuses to vote for A. (“log 2/1” means length 2, last term 1.)",
        1_760,
    ),
    (
        "raft-isolated-node",
        runs::isolated_node,
        "C was cut off, and returns with a high term and a short log. A and B adopt the term, and A is elected again.",
        3_900,
    ),
    (
        "raft-figure-8",
        runs::figure_8,
        "A's entry of term 1 is on four of five nodes, and still not committed. In term 4, an entry of E replaces it.",
        2_130,
    ),
    (
        "raft-doubled-refusal",
        runs::doubled_refusal,
        "C's refusal arrives twice, so A goes back further than necessary.",
        2_480,
    ),
    (
        "raft-lost-entry",
        runs::lost_entry,
        "C is missing an entry and rejects B's request. B backs up by one entry, and C accepts.",
        1_150,
    ),
    (
        "raft-unshared-entry",
        runs::unshared_entry,
        "A has an entry that B does not have, so it acknowledges only the entries that both have.",
        1_300,
    ),
];

/// The scripts that pages show, each with the milliseconds in which its point lies.
const PICTURES: [(&str, RangeInclusive<u64>); 4] = [
    ("raft-late-request", 500..=570),
    ("raft-forgotten-vote", 500..=520),
    ("raft-longer-log", 1_720..=1_740),
    ("raft-lost-entry", 1_050..=1_090),
];

#[test]
fn raft_survives_each_script_and_the_runs_are_pinned() {
    let scenario = mutants::scenario("raft");
    for (name, made, caption, until) in SCRIPTS {
        let report = made(&scenario).strict_report(&scenario).unwrap();
        assert!(report.promised && report.broken().is_none(), "{name}: {:?}", report.broken());
        let mut trace = report.trace;
        trace.records.retain(|record| record.at <= until * MILLIS);
        golden::check(&format!("{name}.txt"), &terminal(&trace, false, &scenario.style));
        if let Some((_, millis)) = PICTURES.iter().find(|it| it.0 == *name) {
            let mut only = golden::during(&trace, millis);
            if *name == "raft-forgotten-vote" {
                // The picture ends with A's election, before its first packets as the leader.
                only.retain(|&it| {
                    trace.records[it].at < 520 * MILLIS
                        || matches!(trace.records[it].what, What::Facts { .. })
                });
            }
            let style = Style { only, ..scenario.style.clone() };
            golden::check(
                &format!("{name}.html"),
                &Annotations::new().figure(name, caption, &trace, &style),
            );
        }
    }
}

/// A goes back too far, so C receives entries that it has committed already, together with one that
/// replaces its own. C crashes when only the first few of its writes are on the disk.
#[test]
fn a_crash_while_entries_are_replaced_loses_no_committed_entry() {
    let scenario = mutants::scenario("raft");
    for place in 0..4 {
        let mut run = runs::doubled_refusal(&scenario);
        let faults = run.script.faults.get_or_insert_default();
        faults.push((2_411 * MILLIS, Fault::CrashTearing(C, place)));
        faults.push((2_450 * MILLIS, Fault::Recover(C)));
        let report = run.strict_report(&scenario).unwrap();
        assert!(report.promised && report.broken().is_none(), "{place}: {:?}", report.broken());
        let mut of_c = report.trace.records.iter().filter(|record| record.node == C);
        golden::pin(of_c.any(|record| matches!(record.what, What::Crash { .. })), true);
    }
}

/// Returns the logs of all nodes at that time of the run.
fn logs_at(scenario: &Scenario, run: &Run, millis: u64) -> Vec<Log> {
    let mut world = scenario.open(run).unwrap();
    world.finish(millis * MILLIS).unwrap();
    let nodes = scenario.parameters(&run.parameters).unwrap().nodes();
    NodeId::all(nodes).map(|node| Log::of(&node.to_string(), &world.facts(node))).collect()
}

/// The logs just before A crashes, when its entry of term 1 is on four nodes, and after E has
/// become the leader of term 4.
#[test]
fn recorded_figure_8_of_the_paper() {
    let raft = mutants::scenario("raft");
    let run = runs::figure_8(&raft);
    let before = logs_at(&raft, &run, 1_479);
    let mut after = logs_at(&raft, &run, 2_400);
    // A node that is down reports no facts, but its log is still on its disk.
    after[0] = Log { role: Some("down".to_string()), ..before[0].clone() };
    let entries = |logs: &[Log]| -> Vec<String> {
        let words = |log: &Log| {
            let entries: Vec<_> =
                log.entries.iter().map(|(msg, term)| format!("{msg}/{term}")).collect();
            format!("{}: {} ({:?})", log.name, entries.join(" "), log.commit_length.unwrap_or(0))
        };
        logs.iter().map(words).collect()
    };
    assert_eq!(
        entries(&before),
        ["A: a1/1 (0)", "B: a1/1 (0)", "C: a1/1 (0)", "D: a1/1 (0)", "E: e1/2 (0)"]
    );
    assert_eq!(
        entries(&after),
        ["A: a1/1 (0)", "B: e1/2 (0)", "C: e1/2 (0)", "D: e1/2 (0)", "E: e1/2 (0)"]
    );
    for (name, logs, caption) in [
        (
            "raft-figure-8-before",
            &before,
            "As in figure 8 of the paper, A is the leader in term 3, and its entry from term 1 is on four of five nodes, yet uncommitted.",
        ),
        (
            "raft-figure-8-after",
            &after,
            "A has crashed, and E has won term 4. It has overwritten a1, although a majority had stored it.",
        ),
    ] {
        golden::check(&format!("{name}.html"), &logs_figure(name, caption, logs));
    }
}

/// The logs in figure 7 of the paper, as the terms of their entries. The first is the leader's.
const FIGURE_7: [&[u64]; 7] = [
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6],
    &[1, 1, 1, 4],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    &[1, 1, 1, 4, 4, 4, 4],
    &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

/// Returns a node that recovers with this log in term 7.
fn with_log(node: u32, terms: &[u64]) -> Raft<String> {
    let mut kept = RaftState::default();
    kept.apply(RaftWrite::Vote(7, None));
    let all: BTreeSet<_> = FIGURE_7.iter().flat_map(|log| log.iter().copied().zip(0..)).collect();
    for (number, &term) in (0..).zip(terms) {
        // Equal entries get equal letters, in the order in which they were written.
        let letter = ('a'..).zip(&all).find(|(_, entry)| **entry == (term, number));
        let msg = letter.unwrap().0.to_string();
        kept.apply(RaftWrite::Append(Entry { term, from: A, number, msg }));
    }
    let mut env = Env::new(NodeId(node), Reading::default(), Choices::default());
    let mut effects = VecDeque::new();
    Raft::on_recovery(Raft::new(7), kept, &mut Context::new(&mut env, &mut effects))
}

/// The leader's log replaces those of the followers from the first difference on, whatever they
/// contain.
#[test]
fn figure_7_of_the_paper() {
    let nodes: Vec<_> = (0..).zip(FIGURE_7).map(|(node, terms)| with_log(node, terms)).collect();
    let timers = (1..7).flat_map(|node| {
        (1..9).map(move |ordinal| {
            let timer = "Election".to_string();
            (EventId::Timer { node: NodeId(node), timer, ordinal }, 999 * MILLIS)
        })
    });
    let script = Script { timers: timers.collect(), ..Script::calm() };
    let mut world = World::new(0, nodes).with_script(script);
    world.request_at(700 * MILLIS, A, Broadcast { msg: "new".to_string() });
    let logs = |world: &World<Raft<String>>| -> Vec<Log> {
        let facts = |node| world.node(node).unwrap().facts();
        world.nodes().map(|node| Log::of(&node.to_string(), &facts(node))).collect()
    };
    world.run_until(MILLIS).unwrap();
    let caption = "A is about to win the election for term 8. The others, (a) to (f) in figure 7, have missing entries, extra entries or both.";
    let before = logs_figure("raft-figure-7-before", caption, &logs(&world));
    golden::check("raft-figure-7-before.html", &before);
    world.run_until(2_000 * MILLIS).unwrap();
    let after = logs(&world);
    let caption = "A has become the leader in term 8, and has broadcast one message. All logs are now identical to A's.";
    golden::check("raft-figure-7-after.html", &logs_figure("raft-figure-7-after", caption, &after));
    for log in &after {
        assert_eq!(log.entries, after[0].entries);
        assert_eq!((log.entries.len(), log.commit_length), (11, Some(11)));
    }
    let trace = world.trace();
    let voted = trace.records.iter().filter_map(|record| match &record.what {
        What::Receive { id, packet: Packet::VoteResponse(VoteResponse { term: 8, granted }) } => {
            Some((id.from, *granted))
        }
        _ => None,
    });
    let voted: Vec<_> = voted.filter(|(_, granted)| *granted).map(|(node, _)| node).collect();
    // D and E refuse, because their logs are longer or end with a later term.
    assert!(!voted.contains(&D) && !voted.contains(&E), "{voted:?}");
    golden::pin(voted, [A, B, C, F, NodeId(6)]);
    assert_eq!(raft::log_matching(&trace), Ok(()));
    assert_eq!(raft::leader_completeness(&trace), Ok(()));
    assert_eq!(raft::deliveries(&trace), Ok(()));
}
