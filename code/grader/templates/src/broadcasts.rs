//! The broadcasts of chapter 4, from the weakest to the strongest.

use crate::{Judged, Runs, Step, Template, step};

const PAGE: &str = "ch04-broadcast/4.3-broadcast-algorithms";
const ORDERING: &str = "ch04-broadcast/4.3-ordering";

/// The steps that several broadcasts share.
const DELIVERS: Step = step(
    "delivers",
    "Every message that is broadcast is delivered, also by its broadcaster.",
    (Runs::Calm, Judged::All),
    &["on_request", "on_receive"],
    "Follow one message: who has it, and who delivers it?",
);
const CUT: Step = step(
    "waits for silent nodes",
    "Cut links and paused nodes delay messages, but do no other harm.",
    (Runs::Cut, Judged::All),
    &[],
    "Does a silent node delay anything that does not depend on it?",
);
const CHANGES: Step = step(
    "whatever happens",
    "The guarantees hold in many variants of a short run, in which a packet is late, lost or duplicated. They also hold when a search aims faults at the nodes.",
    (Runs::Changes(100), Judged::All),
    &[],
    "The run is short. Which node is wrong about something, and from which moment on?",
);

pub(crate) const RELIABLE: Template = Template {
    name: "reliable-broadcast",
    scenario: "eager-reliable-broadcast",
    title: "Eager reliable broadcast",
    page: PAGE,
    sources: &["src/algorithms/broadcast/eager.rs"],
    service: None,
    bodies: &[
        (
            "on_request",
            "Give the message a unique name, and treat it like a message from another node.",
        ),
        (
            "on_receive",
            "Pass the message to `receive`, which ignores messages that have come before.",
        ),
        (
            "receive",
            "If the message is new: remember it, pass it on to all other nodes, and deliver it.",
        ),
    ],
    steps: &[
        DELIVERS,
        step(
            "nothing twice",
            "A message is delivered only once, however often it arrives.",
            (Runs::Lossy, Judged::All),
            &["receive"],
            "How does a node know that it has had a message already? Two messages can read the same.",
        ),
        CUT,
        step(
            "all or nobody",
            "If one correct node delivers a message, all correct nodes do, even if the broadcaster crashes while it sends.",
            (Runs::Crashes, Judged::All),
            &["receive"],
            "The broadcaster has sent its message to one node, and crashes. Who sends it to the others?",
        ),
        CHANGES,
    ],
    seeds: 45,
};

pub(crate) const GOSSIP: Template = Template {
    name: "gossip",
    scenario: "gossip",
    title: "Gossip",
    page: PAGE,
    sources: &["src/algorithms/broadcast/gossip.rs"],
    service: None,
    bodies: &[
        (
            "on_request",
            "Give the message a unique name, and treat it like a message from another node.",
        ),
        (
            "on_receive",
            "Pass the message to `receive`, which ignores messages that have come before.",
        ),
        (
            "receive",
            "If the message is new: remember it, pass it on to as many others as the fan-out says, each chosen by `ctx.choose` and none twice, and deliver it.",
        ),
    ],
    steps: &[
        DELIVERS,
        step(
            "nothing twice",
            "A message is delivered only once, however often it arrives.",
            (Runs::Lossy, Judged::All),
            &["receive"],
            "How does a node know that it has had a message already?",
        ),
        CUT,
        step(
            "tells as many as it should",
            "A node that delivers a message passes it on to as many other nodes as the fan-out says, even if nodes crash.",
            (Runs::Crashes, Judged::All),
            &["receive"],
            "Can a node be chosen twice, or choose itself? What if there are fewer others than the fan-out?",
        ),
        CHANGES,
    ],
    seeds: 45,
};

pub(crate) const FIFO: Template = Template {
    name: "fifo-broadcast",
    scenario: "fifo-broadcast",
    title: "FIFO broadcast",
    page: ORDERING,
    sources: &["src/algorithms/broadcast/fifo.rs"],
    service: None,
    bodies: &[
        ("on_request", "Broadcast the message with its number, counted from 0."),
        ("on_receive", "Buffer the message, and deliver all messages whose turn has come."),
        ("next", "Take the sender's next message out of the buffer, if it is there."),
    ],
    steps: &[
        DELIVERS,
        step(
            "keeps each node's order",
            "The messages of each node are delivered in the order in which it broadcast them.",
            (Runs::Lossy, Judged::All),
            &["on_receive", "next"],
            "What if the second message comes first? After one delivery, can another one have become possible?",
        ),
        CUT,
        step(
            "tolerates crashes",
            "If nodes crash, the others go on.",
            (Runs::Crashes, Judged::All),
            &[],
            "For whose messages does a node wait?",
        ),
        CHANGES,
    ],
    seeds: 45,
};

pub(crate) const CAUSAL: Template = Template {
    name: "causal-broadcast",
    scenario: "causal-broadcast",
    title: "Causal broadcast",
    page: ORDERING,
    sources: &["src/algorithms/broadcast/causal.rs"],
    service: Some("CausalBroadcast<String>"),
    bodies: &[
        (
            "on_request",
            "Broadcast the message with the messages that it depends on: those that you have delivered, and those that you have broadcast yourself.",
        ),
        ("on_receive", "Buffer the message, and deliver all messages whose turn has come."),
        ("next", "Find a message in the buffer whose dependencies are all delivered."),
    ],
    steps: &[
        DELIVERS,
        step(
            "no answer before its question",
            "A message is delivered after all messages that its broadcaster had broadcast or delivered before it.",
            (Runs::Lossy, Judged::All),
            &["on_request", "next"],
            "Does the message say that it depends on your own earlier ones, even if those have not come back to you yet?",
        ),
        CUT,
        step(
            "tolerates crashes",
            "If nodes crash, the others go on.",
            (Runs::Crashes, Judged::All),
            &[],
            "Can a message depend on one that no correct node has?",
        ),
        CHANGES,
    ],
    seeds: 45,
};

pub(crate) const LEADER: Template = Template {
    name: "leader-total-order",
    scenario: "leader-total-order",
    title: "Total order by a leader",
    page: ORDERING,
    sources: &["src/algorithms/broadcast/leader.rs"],
    service: None,
    bodies: &[
        (
            "on_request",
            "If you lead, broadcast the message with your name; otherwise send it to the leader.",
        ),
        (
            "on_receive",
            "A message over a link is for the leader: broadcast it with the name of its sender. A broadcast comes from the leader: deliver it.",
        ),
    ],
    steps: &[
        DELIVERS,
        step(
            "one order for all",
            "All nodes deliver the same messages in the same order.",
            (Runs::Lossy, Judged::All),
            &["on_request", "on_receive"],
            "Is there a message that some node delivers without asking the leader?",
        ),
        CUT,
        step(
            "nothing wrong if somebody dies",
            "If the leader crashes, no more messages are delivered, but none is delivered out of order.",
            (Runs::Crashes, Judged::All),
            &[],
            "Who decides, if not the leader?",
        ),
        CHANGES,
    ],
    seeds: 45,
};

pub(crate) const LAMPORT: Template = Template {
    name: "lamport-total-order",
    scenario: "lamport-total-order",
    title: "Total order by Lamport clocks",
    page: ORDERING,
    sources: &["src/algorithms/broadcast/lamport_order.rs"],
    service: None,
    bodies: &[
        ("on_request", "Advance the clock, and broadcast the message with its timestamp."),
        (
            "on_receive",
            "Set the clock beyond the received timestamp, and remember this as the sender's latest one. If it is a message, buffer it, and acknowledge it by a broadcast. Then deliver all messages whose turn has come, by timestamp and then by node.",
        ),
        (
            "next",
            "Take the first message out of the buffer, if every node has sent a timestamp that is at least as great.",
        ),
    ],
    steps: &[
        DELIVERS,
        step(
            "one order for all",
            "All nodes deliver the same messages in the same order.",
            (Runs::Lossy, Judged::All),
            &["on_receive", "next"],
            "Two messages have the same timestamp. Which one comes first, and does every node say so? From whom can something earlier still come?",
        ),
        CUT,
        step(
            "nothing wrong if somebody dies",
            "If a node crashes, all others wait for it for ever, but they deliver no message out of order.",
            (Runs::Crashes, Judged::All),
            &[],
            "Can a node go on without timestamps from all the others?",
        ),
        CHANGES,
    ],
    seeds: 45,
};
