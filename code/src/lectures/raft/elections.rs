//! Leaders and their quorums, section 6.1.

use super::shown::{later, roles};
use super::{Raft, Run, Word, elect, world};
use crate::{CourseRun, Played, arrivals};
use contract::layer::{MILLIS, Time};
use contract::node::names::{A, B, C};
use figures::Style;
use scenarios::raft::style;
use simulator::printed::{Printed, satisfies};
use simulator::{EventId, Fault, Script, Trace};

pub(crate) const RUNS: &[CourseRun] = &[
    CourseRun {
        id: "R6.1",
        title: "a leader cut off by a partition",
        caption: "A partition cuts off node 1, and the other two nodes elect node 2. No packet crosses the partition, so node 1 still leads term 1 while node 2 leads term 2.",
        play: || {
            let names = ["node 1", "node 2", "node 3"].map(String::from).to_vec();
            Played::new(roles(partitioned().text()), Style { names, ..in_words() })
        },
    },
    CourseRun {
        id: "R6.2",
        title: "two round trips for each decision",
        caption: "Round trip (1) elects the leader. It may deliver m only after round trip (2), in which a quorum confirms that its term is still current. The followers hold m as pending until the leader tells them to deliver it.",
        play: || Played::new(later(two_rounds().text(), BEGIN), asking()),
    },
];

fn named(names: &[&str]) -> Style {
    let names = names.iter().map(ToString::to_string).collect();
    Style { names, ..style() }
}

/// Options for drawing elections for readers who do not know Raft's messages yet.
pub fn in_words() -> Style {
    let label = |text: &str| {
        reworded(text, |name, packet| match name {
            "VoteRequest" => "vote for me?",
            "VoteResponse" if packet.find("true").is_some() => "yes",
            "VoteResponse" => "no",
            "LogRequest" => "heartbeat",
            _ => "ok",
        })
    };
    Style { label, ..style() }
}

/// Plays R6.1, whose steps cannot fail.
fn partitioned() -> Trace<Raft<Word>> {
    partitioned_leader().map_or_else(|_| world(3, &[]).trace(), |run| run.trace())
}

/// Plays R6.1. A is node 1.
pub fn partitioned_leader() -> Result<Run, String> {
    let mut run = Run::new(world(3, &[]));
    elect(&mut run, A, &[B])?;
    run.lose(A, C)?;
    run.exchange(A, B)?;
    run.apply_fault(Fault::Cut(vec![A], vec![B, C]))?;
    run.apply_fault(Fault::Cut(vec![B, C], vec![A]))?;
    elect(&mut run, B, &[C])?;
    run.exchange(B, C)?;
    run.time_out(A, "Heartbeat")?;
    Ok(run)
}

/// Start of the drawing of R6.2, 46 ms before the leader's heartbeat.
const BEGIN: Time = 554 * MILLIS;

/// Plays R6.2. A is the leader, and B and C are its followers.
pub fn two_rounds() -> Trace<Raft<Word>> {
    let at = |ms: u64| Some(BEGIN / MILLIS + ms);
    let script = arrivals(&[
        (A, C, 1, at(8)),
        (A, B, 1, at(7)),
        (B, A, 1, at(14)),
        (C, A, 1, at(19)),
        // Announcement of the new leader.
        (A, B, 2, at(19)),
        (B, A, 2, at(23)),
        (A, C, 2, at(22)),
        (C, A, 2, at(26)),
        (A, C, 3, at(31)),
        (A, B, 3, at(30)),
        (B, A, 3, at(37)),
        (C, A, 3, at(42)),
        (A, C, 4, at(54)),
        (A, B, 4, at(53)),
        (B, A, 4, at(59)),
        (C, A, 4, at(60)),
    ]);
    let first = EventId::Timer { node: A, timer: "Election".to_string(), ordinal: 1 };
    let others = [B, C].map(|node| EventId::Timer { node, timer: "Election".into(), ordinal: 1 });
    let timers = others.map(|id| (id, 900 * MILLIS)).into_iter().chain([(first, BEGIN)]).collect();
    let mut world = world(3, &[]).with_script(Script { timers, ..script });
    world.request_at(BEGIN + 23 * MILLIS, A, contract::service::Broadcast { msg: "m" });
    let _ended = world.run_until(BEGIN + 61 * MILLIS);
    world.trace()
}

/// Options for drawing Raft's messages as questions and answers.
fn asking() -> Style {
    let label = |text: &str| {
        reworded(text, |name, packet| match name {
            "VoteRequest" => "accept me as leader of term 1?",
            "VoteResponse" => "yes",
            "LogRequest" if packet.find_field("msg").is_some() => "deliver m next in term 1?",
            "LogRequest" if number(packet, "leader_commit") == Some(1) => "now deliver m",
            "LogRequest" => "heartbeat",
            _ if number(packet, "ack") == Some(1) => "okay",
            _ => "ok",
        })
    };
    let quiet = |text: &str| {
        satisfies(text, |packet| {
            let is_zero = |field| number(packet, field) == Some(0);
            is_zero("ack") || is_zero("leader_commit") && packet.find_field("msg").is_none()
        })
    };
    Style { label, quiet, ..named(&["leader", "follower 1", "follower 2"]) }
}

/// Labels Raft's requests and responses by their meaning, and everything else as usual.
fn reworded(text: &str, meaning: fn(&str, &Printed) -> &'static str) -> String {
    let names = ["VoteRequest", "VoteResponse", "LogRequest", "LogResponse"];
    let of = |packet: Printed| {
        names.iter().find_map(|name| Some(meaning(name, packet.find_struct(name)?)))
    };
    Printed::parse(text).ok().and_then(of).map_or_else(|| (style().label)(text), str::to_string)
}

fn number(packet: &Printed, field: &str) -> Option<u64> {
    packet.find_field(field)?.number()
}
