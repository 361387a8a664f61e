//! Guarantees of each broadcast.

use super::Word;
use crate::Property;
use contract::layer::Service;
use contract::service::{Broadcast, Deliver};
use properties::{causal_broadcast, fifo_broadcast, gossip, reliable_broadcast, total_order};

/// Broadcast that carries words.
pub trait WordBroadcast: Service<Request = Broadcast<Word>, Indication = Deliver<Word>> {}
impl<S: Service<Request = Broadcast<Word>, Indication = Deliver<Word>>> WordBroadcast for S {}

/// Returns the guarantees of every broadcast.
fn safe<S: WordBroadcast>() -> Vec<Property<S>> {
    vec![
        property!(
            Safety,
            reliable_broadcast::no_creation,
            "every message that is delivered was broadcast before"
        ),
        property!(
            Safety,
            reliable_broadcast::no_duplication,
            "no message is delivered more often than it was broadcast"
        ),
    ]
}

/// Returns the guarantees of best-effort broadcast.
pub fn direct<S: WordBroadcast>() -> Vec<Property<S>> {
    let mut guarantees = safe();
    guarantees.push(property!(
        Liveness,
        reliable_broadcast::delivery,
        "if the broadcaster of a message does not crash, all correct nodes deliver it"
    ));
    guarantees
}

pub(crate) fn gossip<S: WordBroadcast>() -> Vec<Property<S>> {
    let mut guarantees = safe();
    guarantees.push(own_messages());
    guarantees.push(property!(
        Liveness,
        gossip::relay,
        "a node that delivers a message passes it on to as many other nodes as the fan-out says, or to all that lack it"
    ));
    guarantees
}

/// Returns the guarantees of reliable broadcast.
pub fn reliable<S: WordBroadcast>() -> Vec<Property<S>> {
    let mut guarantees = safe();
    guarantees.push(own_messages());
    guarantees.push(property!(
        Liveness,
        reliable_broadcast::agreement,
        "if one correct node delivers a message, all correct nodes deliver it"
    ));
    guarantees
}

fn own_messages<S: WordBroadcast>() -> Property<S> {
    property!(Liveness, reliable_broadcast::validity, "a correct node delivers its own messages")
}

/// Returns the guarantees of FIFO broadcast.
pub fn fifo<S: WordBroadcast>() -> Vec<Property<S>> {
    let mut guarantees = reliable();
    guarantees.push(fifo_order());
    guarantees
}

fn fifo_order<S: WordBroadcast>() -> Property<S> {
    property!(
        Safety,
        fifo_broadcast::order,
        "each node's messages are delivered in the order in which it broadcast them"
    )
}

/// Returns the guarantees of causal broadcast.
pub fn causal<S: WordBroadcast>() -> Vec<Property<S>> {
    let mut guarantees = fifo();
    guarantees.push(property!(
        Safety,
        causal_broadcast::order,
        "a message is delivered after all messages that its broadcaster had broadcast or delivered before it"
    ));
    guarantees
}

/// Returns the guarantees of a FIFO-total order broadcast that may stop when a node crashes.
pub fn total<S: WordBroadcast>() -> Vec<Property<S>> {
    let mut guarantees = safe();
    guarantees.push(property!(
        Safety,
        total_order::same_order,
        "all nodes deliver the messages in the same order"
    ));
    guarantees.push(property!(
        Safety,
        total_order::prefix,
        "of the sequences that two nodes have delivered, one is the beginning of the other"
    ));
    guarantees.push(fifo_order());
    guarantees.push(property!(
        Safety,
        causal_broadcast::order,
        "a message is delivered after all messages that its broadcaster had broadcast or delivered before it"
    ));
    guarantees.push(property!(
        Liveness,
        total_order::validity_without_crash,
        "every node delivers its own messages, if no node crashes"
    ));
    guarantees.push(property!(
        Liveness,
        total_order::agreement_without_crash,
        "if one node delivers a message, all nodes deliver it, if no node crashes"
    ));
    guarantees
}
