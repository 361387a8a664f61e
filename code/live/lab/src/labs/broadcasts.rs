//! Chapter 4: broadcasts.

use super::observe::{
    asked, asked_at, breaks, delivered, delivered_at, holds_back, outlived, without_deliveries,
};
use super::{Chapter, Goal, Lab, Question, Zoo, all};
use crate::explore::GOSSIP;
use distsys::broadcast::{Causal, Eager, LamportOrder};
use distsys::node::{NodeId, SECONDS};
use distsys::scenarios::broadcasts;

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
    caption: "A causal broadcast: a node delivers a message only after all messages that may have led to it.",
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
    goals: &[Goal {
        name: "causal-held-back",
        says: "Make the broadcast hold back a message.",
        hint: "Some message has to overtake one that its sender had delivered before. That is likelier if more messages follow each other quickly; or drag an arrow to a later time.",
        learnt: "A message waits until everything is there that its sender had delivered when it was sent, and no longer.",
        reached: |_, played| holds_back(played),
    }],
    question: Some(ORDER),
    typed: false,
};

const ORDER: Question = Question {
    asks: "In which order will B deliver the messages? Choose them one after the other.",
    answer: delivered,
    choices: delivered,
    hide: without_deliveries,
};

const TOTAL: Lab = Lab {
    name: "lamport-total-order",
    caption: "A total order broadcast by Lamport timestamps: all nodes deliver in one order.",
    scenario: "lamport-total-order",
    rivals: &["leader-total-order", "causal-broadcast"],
    parameters: &[
        ("nodes", &[2, 3], 2),
        ("messages", &[1, 2, 3], 2),
        ("senders", &[1, 2], 2),
        ("apart", &[2, 15, 40], 2),
    ],
    first: ["apart", "messages"],
    goals: &[Goal {
        name: "total-not-by-time",
        says: "Let B deliver a message before one that had been broadcast earlier.",
        hint: "The timestamps count events, not milliseconds. Whoever has heard of nothing yet begins with 1, however late it is: let the nodes begin further apart, and try some seeds.",
        learnt: "All nodes have the same order, but it need not be that of time. Two broadcasts that know nothing of each other may go either way.",
        reached: |_, played| {
            let asked = asked(played);
            let places = delivered(played)
                .into_iter()
                .filter_map(|word| asked.iter().position(|request| *request == word));
            !places.is_sorted()
        },
    }],
    ..CAUSAL
};

const RELIABLE: Lab = Lab {
    name: "reliable-broadcast",
    caption: "Eager reliable broadcast: a node that receives a message for the first time sends it to all others.",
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
    goals: &[Goal {
        name: "reliable-survives",
        says: "Crash the sender of a message before all have it, and let the others deliver it all the same.",
        hint: "Be the network: let the message arrive at one node, crash the sender, drop what it had sent to the other, and let the rest happen.",
        learnt: "One correct node that has the message is enough: it passes it on. With direct broadcast, the others would wait for ever.",
        reached: |_, played| {
            let kept = played.over && !breaks(played, "reliable_broadcast::agreement");
            let sender = outlived(played).filter(|&node| asked_at(played, node));
            let all_others = |down| {
                let mut others = NodeId::all(played.whole.nodes).filter(|&node| node != down);
                others.all(|node| !delivered_at(played, node).is_empty())
            };
            kept && sender.is_some_and(all_others)
        },
    }],
    ..CAUSAL
};
