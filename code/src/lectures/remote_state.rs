//! Manipulating remote state, section 5.1.

use super::{CourseRun, Played, arrivals, scripted};
use algorithms::replication::register::Register;
use algorithms::replication::retry::{Retry, Semantics};
use algorithms::replication::{AntiEntropy, LastWriterWins};
use contract::layer::{MILLIS, NodeId, SECONDS};
use contract::node::names::{A, B, C, D};
use contract::service::likes::{Act, Likes};
use contract::service::shared_data::{MapRequest, SharedMap};
use figures::Style;
use scenarios::stores::{likes_style, style};
use simulator::printed::mentions;
use simulator::{Fault, Script, TraceOf};

pub(super) const RUNS: &[CourseRun] = &[
    CourseRun {
        id: "R5.1",
        title: "a retried request is counted twice",
        caption: "The acknowledgement is lost, so the client retries, and the database counts \
                  one like twice. The boxes show what the database stores.",
        play: || Played::new(retried_increment().text(), likes_style(&["client", "DB"])),
    },
    CourseRun {
        id: "R5.2",
        title: "a retry undoes a removal",
        caption: "Client 2 sees the like and removes it from the set. Then client 1's retry \
                  arrives and brings the like back.",
        play: || Played::new(retried_like().text(), likes_style(&["client 1", "DB", "client 2"])),
    },
    CourseRun {
        id: "R5.3a",
        title: "a removal reaches only one replica",
        caption: "The removal does not reach B. In the end, B has x and A does not, and A is \
                  right.",
        play: || Played::new(still_there().text(), likes_style(NAMES)),
    },
    CourseRun {
        id: "R5.3b",
        title: "an addition reaches only one replica",
        caption: "The addition does not reach A. Again B has x and A does not, but this time B \
                  is right.",
        play: || Played::new(not_yet_here().text(), likes_style(NAMES)),
    },
    CourseRun {
        id: "R5.4",
        title: "tombstones",
        caption: "A does not erase x, but stores the tombstone (t2, false). B misses the \
                  removal, and still holds (t1, true).",
        play: || Played::new(tombstone().text(), drawn(NAMES)),
    },
    CourseRun {
        id: "R5.5",
        title: "anti-entropy",
        caption: "A and B exchange their records for x. The tombstone has the greater timestamp, \
                  so A keeps it and B adopts it.",
        play: || Played::new(reconciled().text(), drawn(&["A", "B"])),
    },
    CourseRun {
        id: "R5.6",
        title: "concurrent writes arrive in opposite orders",
        caption: "The writes reach A and B in opposite orders. Both end up with v2, because t2 \
                  is the greater timestamp.",
        play: || Played::new(concurrent().text(), drawn(&["client 1", "A", "B", "client 2"])),
    },
];

/// Options for drawing R5.4 to R5.6.
fn drawn(names: &[&str]) -> Style {
    Style { label: short_label, ..style(names) }
}

/// Returns a label in the words of the lecture, which uses a single key and the timestamps t1 and
/// t2.
fn short_label(text: &str) -> String {
    if mentions(text, "Hashes") {
        return "hashes".to_string();
    }
    let words = (style(&[]).label)(&text.replace('"', ""));
    words.replace(", part 12", "")
}

/// Names of the columns in R5.3 and R5.4.
const NAMES: &[&str] = &["client", "A", "B"];

type Word = &'static str;
type Store = AntiEntropy<char, LastWriterWins<Word>>;

/// Plays R5.1. The client is A, and the database is B.
pub fn retried_increment() -> TraceOf<Likes> {
    let script =
        arrivals(&[(A, B, 1, Some(4)), (B, A, 1, None), (A, B, 2, Some(24)), (B, A, 2, None)]);
    let node = Retry::new([B], Semantics::AtLeastOnce, 20 * MILLIS).liked(12_300);
    scripted(vec![node; 2], script, [(0, A, Act::Increment)], 35)
}

/// Plays R5.2. Client 1 is A, the database is B, and client 2 is C.
pub fn retried_like() -> TraceOf<Likes> {
    let script = arrivals(&[
        (A, B, 1, Some(4)),
        (B, A, 1, None),
        (B, C, 1, Some(14)),
        (C, B, 1, Some(21)),
        (B, C, 2, Some(27)),
        (B, C, 3, None),
        (A, B, 2, Some(27)),
        (B, A, 2, Some(34)),
        (B, C, 4, Some(36)),
    ]);
    let node = Retry::new([B], Semantics::AtLeastOnce, 23 * MILLIS).watched_by(C);
    let asked = [(0, A, Act::Like('c')), (17, C, Act::Unlike('c'))];
    scripted(vec![node; 3], script, asked, 40)
}

/// Plays the requests of a client to the databases A and B. The client crashes afterwards.
fn two_databases(script: Script, asked: &[(u64, NodeId, Act)]) -> TraceOf<Likes> {
    let crash = asked.last().map_or(0, |(ms, ..)| ms + 3) * MILLIS;
    let script = Script { faults: Some(vec![(crash, Fault::Crash(A))]), ..script };
    let node = Retry::new([C, B], Semantics::AtMostOnce, SECONDS);
    scripted(vec![node; 3], script, asked.iter().copied(), 35)
}

/// Plays R5.3a.
pub fn still_there() -> TraceOf<Likes> {
    let script = arrivals(&[
        (A, C, 1, Some(8)),
        (A, B, 1, Some(10)),
        (B, A, 1, Some(11)),
        (C, A, 1, Some(11)),
        (A, C, 2, None),
        (A, B, 2, Some(22)),
        (B, A, 2, Some(30)),
    ]);
    two_databases(script, &[(0, A, Act::Like('x')), (12, A, Act::Unlike('x'))])
}

/// Plays R5.3b.
pub fn not_yet_here() -> TraceOf<Likes> {
    let script = arrivals(&[(A, C, 1, Some(8)), (A, B, 1, None), (C, A, 1, Some(16))]);
    two_databases(script, &[(0, A, Act::Like('x'))])
}

/// Writes these values to x at the nodes, each at its time in milliseconds, and stops after `until`
/// milliseconds.
fn writing(
    nodes: Vec<Store>,
    script: Script,
    asked: &[(u64, NodeId, Option<Word>)],
    until: u64,
) -> TraceOf<SharedMap<char, Option<Word>>> {
    let set = |&(ms, node, value): &_| (ms, node, MapRequest::Set { key: 'x', value });
    scripted(nodes, script, asked.iter().map(set), until)
}

/// Plays R5.4. The client is A, and the lecture's A and B are B and C.
pub fn tombstone() -> TraceOf<SharedMap<char, Option<Word>>> {
    let script =
        arrivals(&[(A, C, 1, Some(8)), (A, B, 1, Some(12)), (A, C, 2, None), (A, B, 2, Some(32))]);
    let script = Script { faults: Some(vec![(23 * MILLIS, Fault::Crash(A))]), ..script };
    let node = AntiEntropy::new([C, B], 0);
    writing(vec![node; 3], script, &[(0, A, Some("true")), (20, A, None)], 35)
}

/// Plays R5.5. A has the tombstone, and B has the older record.
pub fn reconciled() -> TraceOf<SharedMap<char, Option<Word>>> {
    let added = LastWriterWins::default().write(A, 0, Some("true"));
    let removed = added.write(A, 0, None);
    let node = |record, every| AntiEntropy::new([A, B], every).holding([('x', record)].into());
    let nodes = vec![node(removed, 40 * MILLIS), node(added, 10 * SECONDS)];
    writing(nodes, Script::calm(), &[], 115)
}

/// Plays R5.6. Client 1 is A, client 2 is D, and the lecture's A and B are B and C.
pub fn concurrent() -> TraceOf<SharedMap<char, Option<Word>>> {
    let script = arrivals(&[
        (A, C, 1, Some(13)),
        (A, B, 1, Some(40)),
        (D, B, 1, Some(7)),
        (D, C, 1, Some(21)),
    ]);
    let node = AntiEntropy::new([C, B], 0);
    // Client 2 has written before, so its counter is ahead of client 1's.
    let earlier = LastWriterWins::default().write(D, 0, Some("v0"));
    let ahead = node.clone().holding([('x', earlier)].into());
    let nodes = vec![node.clone(), node.clone(), node, ahead];
    writing(nodes, script, &[(0, A, Some("v1")), (0, D, Some("v2"))], 50)
}
