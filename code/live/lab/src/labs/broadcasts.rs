//! Chapter 4: broadcasts.

use super::observe::{
    any, buffers, delivered, down, down_since, message, records, without_deliveries,
};
use super::{Chapter, Goal, Lab, Question, Zoo, all, asks, boards};
use crate::challenge::Progress;
use crate::explore::GOSSIP;
use crate::play::Played;
use crate::state::State;
use distsys::broadcast::{Causal, Eager, LamportOrder};
use distsys::draw::label::{label_by, short};
use distsys::draw::{Layers, Style, Text};
use distsys::node::SECONDS;
use distsys::scenarios::broadcasts;
use distsys::sim::What;
use distsys::sim::printed::{Form, Printed, satisfies};

/// The labs of chapter 4.
pub const BROADCASTS: Chapter = Chapter {
    name: "broadcasts",
    labs: &[CAUSAL, TOTAL, RELIABLE],
    explorers: &[GOSSIP],
    scenarios: || all([broadcasts::scenarios]),
    opened: || {
        vec![
            broadcasts::reliable("eager-reliable-broadcast", Eager::new),
            broadcasts::causal("causal-broadcast", Causal::new),
            broadcasts::total("lamport-total-order", LamportOrder::new),
        ]
    },
    judge: None,
    zoo: Some(Zoo::of(&[(zoo::topic("broadcasts"), zoo::broken::broadcasts)])),
};

const CAUSAL: Lab = Lab {
    name: "causal-broadcast",
    caption: "Each message carries a vector of its dependencies, and waits until they have been delivered.",
    scenario: "causal-broadcast",
    rivals: &["fifo-broadcast", "eager-reliable-broadcast"],
    seed: 2,
    parameters: &[
        ("nodes", &[3, 4], 3),
        ("messages", &[1, 2, 3], 1),
        ("senders", &[1, 2, 3], 2),
        ("apart", &[2, 15, 40], 40),
    ],
    faults: &[("delay", &["1ms..20ms", "10ms", "heavy:10ms"]), ("loss", &["0%", "20%"])],
    first: ["messages", "apart"],
    menu: "none",
    until: 2 * SECONDS,
    asks: asks::BROADCASTS,
    board: Some(boards::VECTORS),
    style: |style| Style {
        label: |text| label_by(text, &with_vector),
        layers: Layers::Packets,
        ..style
    },
    goals: &[Goal {
        name: "causal-held-back",
        says: "Make a node buffer a message until its dependency arrives.",
        hint: "b1 depends on a1. Keep a1 away from C for a while, and remember that B passes a1 on, too.",
        learnt: "A node buffers a message only until it has delivered every message that the vector counts.",
        by_settings: false,
        progress: held_back,
    }],
    question: Some(ORDER),
    ..Lab::PLAIN
};

const ORDER: Question = Question {
    asks: "In which order will B deliver the messages? Choose them one after the other.",
    answer: delivered,
    choices: delivered,
    hide: without_deliveries,
};

const TOTAL: Lab = Lab {
    name: "lamport-total-order",
    caption: "Each message carries a Lamport timestamp, written after the @, and all nodes deliver messages in timestamp order.",
    scenario: "lamport-total-order",
    rivals: &["leader-total-order", "causal-broadcast"],
    parameters: &[
        ("nodes", &[2, 3], 2),
        ("messages", &[1, 2, 3], 2),
        ("senders", &[1, 2], 2),
        ("apart", &[2, 15, 40], 2),
    ],
    first: ["apart", "messages"],
    board: Some(boards::BUFFERS),
    style: |style| Style {
        label: |text| label_by(text, &with_timestamp),
        layers: Layers::Packets,
        ..style
    },
    goals: &[Goal {
        name: "total-not-by-time",
        says: "Make the nodes deliver a message before one that was broadcast earlier.",
        hint: "Timestamps count events, not milliseconds, and a tie goes to A. Broadcast at B, and then at A before B's message arrives.",
        learnt: "All nodes agree on one order, but it need not be the real-time order. Concurrent broadcasts may be ordered either way.",
        by_settings: false,
        progress: out_of_time,
    }],
    ..CAUSAL
};

const RELIABLE: Lab = Lab {
    name: "reliable-broadcast",
    caption: "A node that receives a message for the first time forwards it to all other nodes.",
    scenario: "eager-reliable-broadcast",
    rivals: &["direct-broadcast", "causal-broadcast"],
    seed: 1,
    parameters: &[("nodes", &[3, 4], 3), ("messages", &[1, 2], 1), ("senders", &[1, 2], 1)],
    faults: &[
        ("crashes", &["0", "1", "2"]),
        ("loss", &["0%", "20%", "40%"]),
        ("delay", &["1ms..20ms", "10ms", "heavy:10ms"]),
    ],
    first: ["crashes", "loss"],
    // A crash comes while the messages are in flight.
    menu: "until=40ms",
    board: Some(boards::BUFFERS),
    style: |style| style,
    goals: &[Goal {
        name: "reliable-survives",
        says: "Crash the sender so that only one node hears from it. Does the other node still deliver?",
        hint: "Packets in flight still arrive after a crash. Pause, drop one of them, and then crash A.",
        learnt: "One correct node that has the message is enough, because it passes the message on. With direct broadcast, the other node would wait forever.",
        by_settings: false,
        progress: survives,
    }],
    ..CAUSAL
};

/// Labels a packet of causal broadcast: `b1 ⟨1,0,0⟩`.
fn with_vector(value: &Printed) -> Option<String> {
    let pair = value.first(&|it| {
        it.name().is_empty() && it.part(0).is_some_and(|it| it.form() == Form::Quoted)
    })?;
    let vector = pair.part(1)?.first(&|it| it.form() == Form::List)?;
    let entries: Vec<_> = vector.parts().iter().map(Printed::text).collect();
    Some(format!("{} ⟨{}⟩", short(pair.part(0)?), entries.join(",")))
}

/// Labels a packet of total order broadcast: `b1 @2`, or `ack @3`.
fn with_timestamp(value: &Printed) -> Option<String> {
    let stamped =
        value.first(&|it| matches!(it.name(), "Message" | "Ack") && it.form() == Form::Tuple)?;
    Some(format!(
        "{} @{}",
        stamped.part(1).map_or("ack".to_string(), short),
        stamped.part(0)?.text()
    ))
}

fn held_back(state: &State, played: &Played) -> Progress {
    let why = "No message has arrived before its dependencies. Remember that a message can reach a node by two routes, because the others pass it on.";
    Progress::of(buffers(played, 1), &[(state.is_directed(), why)])
}

/// Finds the delivery of a message while one that was broadcast earlier is still undelivered at that node.
fn out_of_time(state: &State, played: &Played) -> Progress {
    let (mut asked, mut done, mut met) = (Vec::new(), Vec::new(), None);
    for (index, record) in records(played) {
        match &record.what {
            What::Request { request, .. } => asked.extend(message(request)),
            What::Deliver { indication } => {
                let Some(delivered) = message(indication) else { continue };
                let mut earlier = asked.iter().take_while(|it| **it != delivered);
                let overtakes = earlier.any(|it| !done.contains(&(record.node, it.clone())));
                met = met.or(overtakes.then_some(index));
                done.push((record.node, delivered));
            }
            _ => {}
        }
    }
    let why = "So far, messages are delivered in real-time order. The later message needs the smaller timestamp, or must win a tie.";
    Progress::of(met, &[(state.is_directed(), why)])
}

/// Finds the delivery of a message whose crashed sender never reaches that node.
fn survives(_: &State, played: &Played) -> Progress {
    let asked = records(played).filter_map(|(_, record)| match &record.what {
        What::Request { request, .. } => Some((record.node, message(request)?)),
        _ => None,
    });
    let orphans: Vec<_> =
        asked.filter(|(node, _)| down_since(played, *node, usize::MAX).is_some()).collect();
    let deliveries = orphans.iter().flat_map(|(sender, word)| {
        records(played).filter_map(move |(index, record)| {
            let What::Deliver { indication } = &record.what else { return None };
            let is_direct = |what: &What<Text>| {
                matches!(what, What::Receive { id, packet } if (id.from, id.to) == (*sender, record.node) && has(packet, word))
            };
            let is_orphan = record.node != *sender && message(indication).as_ref() == Some(word);
            is_orphan.then(|| (index, any(played, is_direct)))
        })
    });
    let deliveries: Vec<_> = deliveries.collect();
    Progress::of(
        deliveries.iter().find(|(_, is_direct)| !is_direct).map(|(index, _)| *index),
        &[
            (
                !deliveries.is_empty(),
                "Every node that delivered the message received it directly from the sender. Packets that were in flight at the crash still arrive.",
            ),
            (
                !orphans.is_empty(),
                "No other node has delivered the message, so none has to. Let one packet through.",
            ),
            (down(played) > 0, "That node was not the sender of a message."),
        ],
    )
}

fn has(packet: &str, word: &str) -> bool {
    satisfies(packet, |packet| {
        packet.first(&|it| it.string().is_some_and(|it| it == word)).is_some()
    })
}
