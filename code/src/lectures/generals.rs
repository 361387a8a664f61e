//! Generals, chapter 2.

use super::{CourseRun, Played, arrivals, scripted};
use algorithms::link::Direct;
use contract::node::NodeId;
use contract::node::names::{A, B, C};
use contract::service::{ReliableLink, SendTo};
use figures::Style;
use figures::label::{label_by, short};
use simulator::printed::Printed;
use simulator::{Fault, Script, TraceOf};

pub(super) const RUNS: &[CourseRun] = &[
    CourseRun {
        id: "R2.1a",
        title: "the reply is lost",
        caption: "General 2 agrees, but its messenger is captured, so general 1 receives no reply.",
        play: || played(&answer_lost(), 2),
    },
    CourseRun {
        id: "R2.1b",
        title: "the proposal is lost",
        caption: "The first messenger is captured, so general 2 knows nothing. Again, general 1 receives no reply.",
        play: || played(&question_lost(), 2),
    },
    CourseRun {
        id: "R2.2a",
        title: "G2 lies",
        caption: "G1 orders an attack, but the traitor G2 tells G3 that the order was to retreat.",
        play: || played(&second_lies(), 3),
    },
    CourseRun {
        id: "R2.2b",
        title: "G1 lies",
        caption: "The traitor G1 gives two different orders, and G2 reports truthfully. G3 hears the same as before.",
        play: || played(&first_lies(), 3),
    },
];

/// A network for the generals' messages.
pub type MessengerLink = ReliableLink<&'static str>;

/// A message: the time at which it is sent, the sender, the receiver, the content, and the time at
/// which it arrives, or `None` if it is lost. Times are in milliseconds.
type Message = (u64, NodeId, NodeId, &'static str, Option<u64>);

/// Plays R2.1a: the answer is lost.
pub fn answer_lost() -> TraceOf<MessengerLink> {
    let answer = (15, B, A, "10 Nov agreed", None);
    play(2, None, &[(0, A, B, "attack 10 Nov?", Some(10)), answer])
}

/// Plays R2.1b: the question is lost.
pub fn question_lost() -> TraceOf<MessengerLink> {
    play(2, None, &[(0, A, B, "attack 10 Nov?", None)])
}

/// Plays R2.2a: G2 lies.
pub fn second_lies() -> TraceOf<MessengerLink> {
    play(3, Some(B), &[(0, A, C, "attack", Some(8)), (7, A, B, "attack", Some(11)), HEARSAY])
}

/// Plays R2.2b: G1 tells the other generals different things.
pub fn first_lies() -> TraceOf<MessengerLink> {
    play(3, Some(A), &[(0, A, C, "attack", Some(8)), (7, A, B, "retreat", Some(11)), HEARSAY])
}

const HEARSAY: Message = (14, B, C, "G1 said retreat", Some(18));

fn play(nodes: u32, traitor: Option<NodeId>, said: &[Message]) -> TraceOf<MessengerLink> {
    let packets: Vec<_> =
        said.iter().map(|&(_, from, to, _, heard)| (from, to, 1, heard)).collect();
    let faults = traitor.map(|traitor| (0, Fault::Betray(traitor))).into_iter().collect();
    let script = Script { faults: Some(faults), ..arrivals(&packets) };
    let requests = said.iter().map(|&(at, from, to, msg, _)| (at, from, SendTo { to, msg }));
    scripted(vec![Direct::new(); nodes as usize], script, requests, 60)
}

fn played(trace: &TraceOf<MessengerLink>, generals: u32) -> Played {
    let names = (1..=generals).map(|number| format!("G{number}")).collect();
    // The receiver is left out, because the arrow shows it.
    let words = |text: &str| {
        label_by(text, &|value: &Printed| {
            Some(format!("say {}", short(value.find_struct("SendTo")?.field("msg")?)))
        })
    };
    Played::new(trace.text(), Style { names, label: words, ..Style::default() })
}
