//! Shared data, section 8.1.

mod by_index;
mod sequenced;

use super::{CourseRun, Played, arrivals};
use algorithms::broadcast::Causal;
use algorithms::crdt::{OperationMap, Text};
use algorithms::transform::ServerOrder;
use contract::layer::{Layer, RequestOf, Service};
use contract::node::names::{A, B};
use contract::node::{MILLIS, NodeId};
use contract::service::{Edit, MapRequest, SharedMap, SharedText};
use figures::Style;
use simulator::{Network, Node, Script, TraceOf, WorldOf};

pub use super::unfailing::Unfailing;
pub use by_index::ByIndex;
pub use figures::shared_label;
pub use sequenced::Sequenced;

pub(super) const RUNS: &[CourseRun] = &[
    CourseRun {
        id: "R8.1",
        title: "two changes to one calendar entry",
        caption: "The entry starts as “Lecture” at 12:00. A changes the title while B changes the time, and both nodes end up with both changes.",
        play: || played(&calendar()),
    },
    CourseRun {
        id: "R8.2",
        title: "two insertions at shifted indexes",
        caption: "Both nodes start with the text \"BC\". Node B inserts \"D\" at index 2, the end of its text. At \
                  node A, index 2 is no longer the end, because \"A\" is now at index 0.",
        play: || played(&by_index()),
    },
    CourseRun {
        id: "R8.3",
        title: "operational transformation",
        caption: "The edits are the same, but node A now transforms B's edit: it inserts \"D\" at index 3 instead of 2, because its own \"A\" has shifted every index by one. Both nodes end up with \"ABCD\".",
        play: || played(&transformed()),
    },
    CourseRun {
        id: "R8.4",
        title: "a text CRDT",
        caption: "Both nodes start with \"BC\": \"B\" is at position 0.5, and \"C\" at 0.75. The new characters go halfway between their neighbours: \"A\" between 0 and 0.5, and \"D\" between 0.75 and 1.",
        play: || played(&positions()),
    },
];

fn played<S: Service>(trace: &TraceOf<S>) -> Played {
    Played::new(trace.text(), Style { label: shared_label, width: 34, ..Style::default() })
}

/// Plays a run of two nodes like this one, with these requests at the given times in milliseconds.
fn playing<N: Node>(
    node: N,
    requests: Vec<(NodeId, u64, RequestOf<N>)>,
    script: Script,
) -> TraceOf<N::Implements> {
    let mut world =
        WorldOf::new(0, vec![node; 2]).with_network(Network::calm()).with_script(script);
    for (node, ms, request) in requests {
        world.request_at(ms * MILLIS, node, request);
    }
    let _ended = world.run();
    world.trace()
}

/// Delays all messages, because the nodes cannot reach each other for 30 ms.
fn apart() -> Script {
    arrivals(&[(A, B, 1, Some(40)), (B, A, 1, Some(43))])
}

/// Plays R8.1.
pub fn calendar() -> TraceOf<SharedMap<&'static str, &'static str>> {
    let entry = [("title", "Lecture"), ("date", "2020-11-05"), ("time", "12:00")];
    let node = OperationMap::holding(entry).over(Unfailing::new(2));
    let mut requests = vec![
        (A, 10, MapRequest::Set { key: "title", value: "Lecture 1" }),
        (B, 13, MapRequest::Set { key: "time", value: "10:00" }),
    ];
    for (i, (key, _)) in (0..).zip(entry) {
        requests.extend([A, B].map(|node| (node, 50 + 3 * i, MapRequest::Read { key })));
    }
    playing(node, requests, apart())
}

/// Requests of A and B in R8.2 to R8.4.
fn edits() -> Vec<(NodeId, u64, Edit)> {
    vec![
        (A, 10, Edit::Insert { index: 0, value: 'A' }),
        (B, 13, Edit::Insert { index: 2, value: 'D' }),
    ]
}

/// Plays R8.2.
pub fn by_index() -> TraceOf<SharedText> {
    playing(ByIndex::holding("BC").over(Unfailing::new(2)), edits(), apart())
}

/// Plays R8.3.
pub fn transformed() -> TraceOf<SharedText> {
    let script = arrivals(&[
        (A, A, 1, Some(10)),
        (A, B, 1, Some(40)),
        (B, A, 1, Some(43)),
        (B, B, 1, Some(43)),
    ]);
    playing(ServerOrder::holding(2, "BC").over(Sequenced), edits(), script)
}

/// Plays R8.4.
pub fn positions() -> TraceOf<SharedText> {
    playing(Text::holding("BC").over(Causal::new(2).over(Unfailing::new(2))), edits(), apart())
}
