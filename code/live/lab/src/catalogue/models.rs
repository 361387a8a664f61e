//! Chapter 2: links and failure detectors.

use super::observe::{buffers, delivered, down_since, indications, records, without_deliveries};
use super::{Chapter, Goal, Lab, Question, Zoo, all, asks, boards};
use crate::model::challenge::Progress;
use crate::model::played::Played;
use crate::model::state::State;
use distsys::draw::{Layers, Style};
use distsys::node::{MILLIS, NodeId, SECONDS};
use distsys::scenarios;
use distsys::sim::What;
use distsys::sim::printed::Printed;
use std::collections::BTreeMap;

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
    caption: "A numbers its messages, and B delivers them in that order.",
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
    opening: Some("delay=10ms"),
    asks: asks::LINKS,
    board: Some(boards::BUFFERS),
    goals: &[
        Goal {
            name: "fifo-held-back",
            says: "Make a node receive a message that it must not deliver yet.",
            hint: "Pause while the packets are in flight. Select the first one, and drop or delay it.",
            learnt: "The receiver buffers a message until all earlier ones have been delivered. The link below retransmits those until they arrive.",
            by_settings: false,
            progress: |_, played| held_back(played, 1),
        },
        Goal {
            name: "fifo-last-first",
            says: "Make a node buffer two messages at once.",
            hint: "Both must overtake the same earlier message. Select A to send more messages.",
            learnt: "One missing message holds up all that follow it. This is called head-of-line blocking.",
            by_settings: false,
            progress: |_, played| held_back(played, 2),
        },
    ],
    question: Some(ORDER),
    ..Lab::PLAIN
};

const ORDER: Question = Question {
    asks: "In which order will B deliver the messages? Choose them one after the other.",
    answer: delivered,
    choices: delivered,
    hide: without_deliveries,
};

const RELIABLE_LINK: Lab = Lab {
    name: "reliable-link",
    caption: "A retransmits each message until B acknowledges it.",
    scenario: "reliable-link",
    rivals: &["fifo-link"],
    seed: 10,
    first: ["loss", "duplicate"],
    style: |style| Style { layers: Layers::All, ..style },
    goals: &[Goal {
        name: "link-twice",
        says: "Make a node receive the same message twice, without duplicating a packet.",
        hint: "A cannot tell whether it was the message that was lost. What else could have been?",
        learnt: "Without an acknowledgement in time, the sender retransmits. The receiver recognises the number of the message, and delivers it only once.",
        by_settings: false,
        progress: twice,
    }],
    ..FIFO_LINK
};

const DETECTOR: Lab = Lab {
    name: "failure-detector",
    caption: "Each node sends a heartbeat every second, and suspects a node that is silent for too long.",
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
    opening: Some("timing=partial:200ms@4s until=3s"),
    endless: true,
    forgets: true,
    goals: &[Goal {
        name: "detector-wrong",
        says: "Make a node suspect another one that is still alive.",
        hint: "A detector notices only silence. Select a node or a link: what else makes a node silent for a while?",
        learnt: "A late heartbeat and a crashed sender look the same. If a heartbeat arrives after all, the detector withdraws its suspicion and waits longer from then on.",
        by_settings: true,
        progress: wrong_suspicion,
    }],
    ..Lab::PLAIN
};

fn held_back(played: &Played, messages: usize) -> Progress {
    let one = "Only one message was buffered at a time. A message waits only for earlier ones.";
    let none = "No message has overtaken an earlier one, so there was nothing to buffer.";
    Progress::of(buffers(played, messages), &[(buffers(played, 1).is_some(), one)], none)
}

fn twice(_: &State, played: &Played) -> Progress {
    let (mut first, mut met, mut is_copied) = (BTreeMap::new(), None, false);
    for (index, record) in records(played) {
        let What::Receive { id, packet } = &record.what else { continue };
        let Some(message) =
            Printed::parse(packet).ok().and_then(|it| Some(it.find_field("msg")?.text()))
        else {
            continue;
        };
        is_copied |= id.copy > 0;
        let ordinal = *first.entry((id.from, id.to, message)).or_insert(id.ordinal);
        met = met.or((ordinal != id.ordinal).then_some(index));
    }
    Progress::of(
        met,
        &[(
            is_copied,
            "The network duplicated that packet. Can you make A itself send a message that B already has?",
        )],
        "No message has arrived twice. A sender retransmits only until it receives an acknowledgement.",
    )
}

fn wrong_suspicion(_: &State, played: &Played) -> Progress {
    let suspicions = indications(played).filter_map(|(record, _, indication)| {
        let suspect: NodeId = indication.inside("Suspect")?.text().parse().ok()?;
        Some((record, down_since(played, suspect, record).is_none()))
    });
    let suspicions: Vec<_> = suspicions.collect();
    let wrong = suspicions.iter().find(|(_, is_wrong)| *is_wrong).map(|(record, _)| *record);
    Progress::of(
        wrong,
        &[(
            !suspicions.is_empty(),
            "That suspicion is correct, because the node had crashed. How can a node be up and yet silent?",
        )],
        "No node has been suspected yet. A running node must hear nothing from another for a whole timeout.",
    )
}
