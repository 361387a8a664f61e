//! Links for nodes that do not recover from a crash, and for nodes that do.

use crate::{Judged, Runs, Template, step};

const PAGE: &str = "ch02-models/2.4-fifo-links";

pub(crate) const FIFO: Template = Template {
    name: "fifo-link",
    scenario: "fifo-link",
    title: "FIFO link",
    page: PAGE,
    sources: &["src/algorithms/link/fifo.rs"],
    service: Some("FifoLink<String>"),
    bodies: &[
        ("on_request", "Give the message the next number for that node, and send both."),
        (
            "on_receive",
            "Buffer the message. Then deliver the messages of this sender whose turn has come: the next number after the last delivered one, and so on without a gap.",
        ),
    ],
    steps: &[
        step(
            "keeps the order",
            "Messages are delivered in the order in which they were sent, even if they overtake each other on the way.",
            (Runs::Calm, Judged::Safety),
            &["on_request", "on_receive"],
            "How can the receiver tell that a message has arrived too early?",
        ),
        step(
            "delivers",
            "Every message that is sent is delivered, however many others it has to wait for.",
            (Runs::Lossy, Judged::All),
            &["on_receive"],
            "What happens to a message that arrives too early? And what happens when the missing one arrives?",
        ),
        step(
            "waits for silent nodes",
            "Cut links and paused nodes delay messages, but do no other harm.",
            (Runs::Cut, Judged::All),
            &[],
            "Does a silent node delay the messages of other nodes?",
        ),
        step(
            "tolerates crashes",
            "If a node crashes, only its own messages are lost.",
            (Runs::Crashes, Judged::All),
            &[],
            "Does any node wait for one that has crashed?",
        ),
        step(
            "whatever happens",
            "The guarantees hold in many variants of a short run, in which a packet is late, lost or duplicated. They also hold when a search aims faults at the nodes.",
            (Runs::Changes(200), Judged::All),
            &[],
            "Which message arrived when its receiver did not expect it?",
        ),
    ],
    seeds: 80,
};

pub(crate) const DURABLE: Template = Template {
    name: "fifo-link-recovery",
    scenario: "fifo-link-at-most-once",
    title: "FIFO link for nodes that come back",
    page: PAGE,
    sources: &["src/algorithms/link/durable.rs"],
    service: None,
    bodies: &[
        (
            "on_request",
            "Number the message, store it until the receiver has confirmed it, and send it.",
        ),
        (
            "on_data",
            "Buffer messages that come too early. Take those whose turn has come out of the buffer, pass them to `deliver_and_store`, and confirm the last number.",
        ),
        (
            "deliver_and_store",
            "Deliver these messages, and store the number of the last one. `boundary` says which of the two comes first.",
        ),
        ("on_confirm", "Remove the confirmed messages from stable storage."),
        (
            "send_unconfirmed",
            "Send all stored messages for that node again, with the same numbers.",
        ),
        (
            "on_recovery",
            "Restore the stored state. Tell the other nodes the last number that you delivered from each, and send them the messages that they have not confirmed.",
        ),
    ],
    steps: &[
        step(
            "delivers",
            "Every message that is sent is delivered, in order.",
            (Runs::Calm, Judged::All),
            &["on_request", "on_data", "deliver_and_store"],
            "Does every message that arrives lead to a delivery, at once or later?",
        ),
        step(
            "keeps the order",
            "Whatever the network does, messages are delivered in order, and each of them only once.",
            (Runs::Lossy, Judged::All),
            &["on_data", "on_confirm"],
            "What happens to a message that comes before one that was sent earlier?",
        ),
        step(
            "waits for silent nodes",
            "Cut links and paused nodes delay messages, but do no other harm.",
            (Runs::Cut, Judged::All),
            &[],
            "Does a silent node delay the messages of other nodes?",
        ),
        step(
            "repeats nothing after a crash",
            "A receiver that recovers from a crash delivers no message a second time.",
            (Runs::Crashes, Judged::Safety),
            &["deliver_and_store", "on_recovery"],
            "What does the node know after its recovery, and what had it told the other nodes before?",
        ),
        step(
            "forgets nothing after a crash",
            "Every message arrives, even if its sender crashes in the meantime.",
            (Runs::Crashes, Judged::All),
            &["send_unconfirmed", "on_recovery"],
            "Who still has the message when the sender has lost its memory?",
        ),
        step(
            "whatever happens",
            "The guarantees hold in many variants of a short run, in which a node crashes, or a packet is late. They also hold when a search aims faults at the nodes.",
            (Runs::Changes(200), Judged::All),
            &[],
            "Between which two effects did the crash come? What was on disk by then?",
        ),
    ],
    seeds: 80,
};

pub(crate) const RELIABLE: Template = Template {
    name: "reliable-link",
    scenario: "reliable-link",
    title: "Reliable link by retransmission",
    page: "ch02-models/2.3-nodes-and-networks",
    sources: &["src/algorithms/link/retransmit.rs"],
    service: None,
    bodies: &[
        ("on_request", "Queue the message, and send as much as the window allows."),
        (
            "fill_window",
            "Take messages out of the queue while there is room in the window: number each, remember it until it is acknowledged, and send it. If nothing was in flight, set the timer.",
        ),
        (
            "is_new",
            "Return whether this number is new, and remember it. A new incarnation of the sender starts with an empty set. Numbers below `base` can be forgotten.",
        ),
        (
            "on_receive",
            "Deliver a message if it is new, and acknowledge it in any case. On an acknowledgement, forget the message and go on.",
        ),
        (
            "on_timeout",
            "Send all messages that this node has not acknowledged again, and set the timer again.",
        ),
        (
            "on_recovery",
            "Begin a new incarnation, and store its number before you send any packet.",
        ),
    ],
    steps: &[
        step(
            "delivers",
            "Every message that is sent is delivered, and only once.",
            (Runs::Calm, Judged::All),
            &["on_request", "fill_window", "is_new", "on_receive"],
            "Which message was never handed to the link below, or never delivered?",
        ),
        step(
            "sends again",
            "A lost packet is sent again until it arrives, and its message is still delivered only once.",
            (Runs::Lossy, Judged::All),
            &["on_timeout", "is_new"],
            "What if it is the acknowledgement that gets lost?",
        ),
        step(
            "waits for silent nodes",
            "If a link is cut for a while, messages are late, but none is lost.",
            (Runs::Cut, Judged::All),
            &[],
            "Does the timer run as long as something is not acknowledged?",
        ),
        step(
            "comes back as somebody else",
            "After a crash, a node does not mistake old numbers and acknowledgements for new ones.",
            (Runs::Crashes, Judged::All),
            &["on_recovery"],
            "A packet from before the crash arrives after it. Who can tell?",
        ),
        step(
            "whatever happens",
            "The guarantees hold in many variants of a short run, in which a packet is late, lost or duplicated, or a node crashes. They also hold when a search aims faults at the nodes.",
            (Runs::Changes(200), Judged::All),
            &[],
            "Which packet did the node take for another?",
        ),
    ],
    seeds: 80,
};
