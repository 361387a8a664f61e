//! Chapter 2: links and failure detectors.

use super::observe::{delivered, indicates, times, without_deliveries};
use super::{Chapter, Goal, Lab, Question, Zoo, all};
use crate::play::Played;
use distsys::node::{MILLIS, SECONDS};
use distsys::scenarios;
use distsys::sim::printed::mentions;
use distsys::sim::{PacketId, What, marks};
use std::collections::BTreeSet;

/// The labs of chapter 2.
pub const MODELS: Chapter = Chapter {
    name: "models",
    labs: &[FIFO_LINK, RELIABLE_LINK, DETECTOR],
    explorers: &[],
    scenarios: || all([scenarios::links::scenarios, scenarios::detectors::scenarios]),
    opened: || all([scenarios::links::scenarios, scenarios::detectors::scenarios]),
    judge: None,
    zoo: Some(Zoo::of(&[
        (zoo::topic("links"), zoo::broken::links),
        (zoo::topic("detectors"), zoo::broken::detectors),
    ])),
};

const FIFO_LINK: Lab = Lab {
    name: "fifo-link",
    caption: "A FIFO link over a reliable link, on a network that loses packets.",
    scenario: "fifo-link",
    rivals: &["reliable-link"],
    seed: 4,
    parameters: &[("nodes", &[2, 3], 2), ("messages", &[1, 2, 3, 5, 8], 3)],
    faults: &[
        ("loss", &["0%", "10%", "20%", "40%"]),
        ("duplicate", &["0%", "10%", "30%"]),
        ("delay", &["1ms..20ms", "10ms", "heavy:10ms"]),
    ],
    first: ["loss", "delay"],
    menu: "loss=20%",
    until: 2 * SECONDS,
    goals: &[
        Goal {
            name: "fifo-in-order",
            says: "Let at least three messages arrive in their order, so that none is buffered.",
            hint: "Packets that all take equally long cannot overtake each other. But one that is lost is sent again later.",
            learnt: "On a network that loses nothing and keeps the order, a FIFO link costs no more than its numbers.",
            reached: |_, played| {
                let calm = times(played, marks::OVERTAKEN) + times(played, marks::LOST) == 0;
                played.over && calm && delivered(played).len() >= 3
            },
        },
        Goal {
            name: "fifo-last-first",
            says: "Be the network, and let the third message arrive before the other two. What does B deliver?",
            hint: "Let A be asked three times; then deliver the packet that was sent last.",
            learnt: "B received the third message first and delivered nothing: it holds it back until the other two are there.",
            reached: |state, played| state.hand.is_some() && last_came_first(played),
        },
    ],
    question: Some(ORDER),
    typed: false,
};

const ORDER: Question = Question {
    asks: "In which order will B deliver the messages? Choose them one after the other.",
    answer: delivered,
    choices: delivered,
    hide: without_deliveries,
};

const RELIABLE_LINK: Lab = Lab {
    name: "reliable-link",
    caption: "A reliable link on a network that loses packets: a message is sent again until it is acknowledged.",
    scenario: "reliable-link",
    rivals: &["fifo-link"],
    seed: 10,
    first: ["loss", "duplicate"],
    goals: &[Goal {
        name: "link-twice",
        says: "Let a message arrive twice. How often is it delivered?",
        hint: "The network can duplicate a packet; but a lost acknowledgement has the same effect.",
        learnt: "Once. Each message has a number, and B remembers which it has seen.",
        reached: |_, played| {
            let mut seen = BTreeSet::new();
            played.whole.records.iter().any(|record| match &record.what {
                What::Receive { id, packet } if mentions(packet, "Data") => {
                    !seen.insert((id.from, id.to, packet))
                }
                _ => false,
            })
        },
    }],
    ..FIFO_LINK
};

const DETECTOR: Lab = Lab {
    name: "failure-detector",
    caption: "A failure detector: a node that is silent for too long is suspected.",
    scenario: "failure-detector",
    rivals: &[],
    seed: 1,
    parameters: &[("nodes", &[2, 3], 2), ("timeout", &[900, 1500, 2500], 1500)],
    faults: &[
        ("crashes", &["0", "1"]),
        ("pauses", &["0", "1", "2"]),
        ("delay", &["1ms..20ms", "1ms..1s", "heavy:100ms"]),
    ],
    first: ["pauses", "timeout"],
    menu: "timing=partial:200ms@4s crashes=1 until=3s",
    until: 6 * SECONDS + 100 * MILLIS,
    goals: &[Goal {
        name: "detector-wrong",
        says: "Let a node be suspected although it is up.",
        hint: "Silence is all that a detector notices. What else than a crash makes a node silent for a while?",
        learnt: "To whoever waits, a late message and a crashed sender look the same. When the heartbeat came after all, the suspicion was taken back.",
        reached: |_, played| indicates(played, "Restore"),
    }],
    question: None,
    typed: false,
};

/// Whether the third packet from A arrived before all others.
fn last_came_first(played: &Played) -> bool {
    let from_a = |packet: &PacketId| packet.from.0 == 0;
    let arrived = played.whole.records.iter().find_map(|record| match &record.what {
        What::Receive { id, .. } if from_a(id) => Some(id.ordinal),
        _ => None,
    });
    arrived == Some(3)
}
