//! # FIFO link for nodes that come back
//!
//! **Implements** [`FifoLink`]. **Uses** [`ReliableLink`].
//!
//! **Model**: asynchronous, crash-recovery; any number of crashes.
//!
//! **Guarantees**: no creation (`reliable_link::no_creation`), and at the crash of a receiver
//! one of two things, as chosen by [`Boundary`]:
//!
//! - at most once (`fifo_link::at_most_once`): it may skip messages, never repeats one; and
//!   delivery (`fifo_link::delivery_despite_sender_crash`) to a receiver that stays up;
//! - at least once (`fifo_link::at_least_once`): it may repeat messages, never skips one; and
//!   delivery (`fifo_link::delivery_after_recovery`) once both nodes stay up.
//!
//! **How it works**: as [`Fifo`](crate::link::Fifo), with three changes. The
//! counters are on stable storage, so that numbers are never used twice. A sender
//! keeps each message on stable storage until the receiver confirms that *it* has
//! written down the message's number; the acknowledgement of the link below is not
//! enough, since it comes before that. A node that comes back tells everyone how
//! far it got and sends again what was not confirmed. Messages that came early need
//! not be stored: they are not confirmed, so they come again.
//!
//! **Source**: notes, section 2.4, exercise 5.
//!
//! **Departures**: the exercise asks for a description; the confirmations and the
//! two choices are spelt out here.

/*
ANCHOR: pseudocode
initially, on stable storage
    last_sent[j] ← 0 for every node j
    last_delivered[j] ← 0 for every node j
    unconfirmed ← {}

initially
    buffer ← {}                           -- lost in a crash

on request to send msg to j
    number ← last_sent[j] + 1
    store last_sent[j] ← number and unconfirmed[j, number] ← msg
    send Data(number, msg) to j

on receiving Data(number, msg) from j
    last ← last_delivered[j]
    if number > last
        buffer[j, number] ← msg
    ready ← []
    while buffer has an entry for (j, last + 1)
        move its message from buffer to the end of ready
        last ← last + 1
    deliver the messages in ready         -- at least once; for at most
    store last_delivered[j] ← last        -- once, swap these two lines
    send Confirm(last) to j

on receiving Confirm(number) or Back(number) from j
    delete unconfirmed[j, k] for every k ≤ number
    if it was Back
        send_unconfirmed(j)

function send_unconfirmed(j)
    for each entry unconfirmed[j, number] = msg, in order
        send Data(number, msg) to j

on recovery
    for each node j
        send Back(last_delivered[j]) to j, unless j = me
        send_unconfirmed(j)
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::link::SeqNo;
use crate::service::{Deliver, FifoLink, ReliableLink, SendTo};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

// ANCHOR: packet
/// A packet on the reliable link.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet<M> {
    /// The message with this number.
    Data(SeqNo, M),
    /// Everything up to this number has been delivered, and that is on stable storage.
    Confirm(SeqNo),
    /// "I have recovered. Before the crash I had delivered everything up to this number;
    /// send the rest again."
    Back(SeqNo),
}
// ANCHOR_END: packet

// ANCHOR: boundary
/// Whether a node stores the number of a message before or after it delivers the
/// message: it cannot do both at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Boundary {
    /// Store the number, then deliver: a crash in between skips the message.
    AtMostOnce,
    /// Deliver, then store the number: a crash in between repeats the message.
    AtLeastOnce,
}
// ANCHOR_END: boundary

// ANCHOR: state
/// FIFO link that survives crashes, because its counters and its unconfirmed messages
/// are on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DurableFifo<M> {
    nodes: u32,
    boundary: Boundary,
    /// A copy of the stable storage.
    kept: DurableFifoState<M>,
    /// Messages that arrived early.
    buffer: BTreeMap<(NodeId, SeqNo), M>,
}

/// The state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct DurableFifoState<M> {
    last_sent: BTreeMap<NodeId, SeqNo>,
    last_delivered: BTreeMap<NodeId, SeqNo>,
    unconfirmed: BTreeMap<(NodeId, SeqNo), M>,
}

/// A change of the state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum DurableFifoWrite<M> {
    /// A message to that node has this number.
    Sent(NodeId, SeqNo, M),
    /// That node has confirmed everything up to this number.
    Confirmed(NodeId, SeqNo),
    /// Everything from that node up to this number has been delivered.
    Delivered(NodeId, SeqNo),
}
// ANCHOR_END: state

impl<M: Value> DurableFifo<M> {
    /// For a system of `nodes` nodes.
    pub fn new(nodes: u32, boundary: Boundary) -> Self {
        DurableFifo { nodes, boundary, kept: DurableFifoState::default(), buffer: BTreeMap::new() }
    }

    /// Makes the same step in memory and on stable storage.
    fn store(&mut self, step: DurableFifoWrite<M>, ctx: &mut Context<Self>) {
        self.kept.apply(step.clone());
        ctx.store(step);
    }

    // ANCHOR: data
    // ANCHOR: beside on receiving Data
    /// A numbered message arrives: delivers every message whose turn has come, and
    /// confirms the last number that is stored.
    fn on_data(&mut self, from: NodeId, number: SeqNo, msg: M, ctx: &mut Context<Self>) {
        let mut last = self.kept.last_delivered(from);
        if number > last {
            self.buffer.insert((from, number), msg);
        }
        let mut ready = Vec::new();
        while let Some(msg) = self.buffer.remove(&(from, last + 1)) {
            ready.push(msg);
            last += 1;
        }
        if !ready.is_empty() {
            self.deliver_and_store(from, ready, last, ctx);
        }
        ctx.send(from, Packet::Confirm(last));
    }

    // ANCHOR: beside on receiving Data
    /// Delivers messages to the application, and stores the number of the last one before
    /// or afterwards.
    fn deliver_and_store(
        &mut self,
        from: NodeId,
        ready: Vec<M>,
        last: SeqNo,
        ctx: &mut Context<Self>,
    ) {
        if self.boundary == Boundary::AtMostOnce {
            self.store(DurableFifoWrite::Delivered(from, last), ctx);
        }
        for msg in ready {
            ctx.deliver(from, msg);
        }
        if self.boundary == Boundary::AtLeastOnce {
            self.store(DurableFifoWrite::Delivered(from, last), ctx);
        }
    }
    // ANCHOR_END: data

    // ANCHOR: confirm
    // ANCHOR: beside on receiving Confirm
    /// The receiver has confirmed everything up to `number`, so this node can delete it.
    fn on_confirm(&mut self, from: NodeId, number: SeqNo, ctx: &mut Context<Self>) {
        if self.kept.first_unconfirmed(from).is_some_and(|first| first <= number) {
            self.store(DurableFifoWrite::Confirmed(from, number), ctx);
        }
    }

    // ANCHOR: beside function send_unconfirmed
    /// Sends all messages again that the other node has not confirmed.
    fn send_unconfirmed(&self, to: NodeId, ctx: &mut Context<Self>) {
        for (&(_, number), msg) in self.kept.unconfirmed.range((to, 0)..=(to, SeqNo::MAX)) {
            ctx.send(to, Packet::Data(number, msg.clone()));
        }
    }
    // ANCHOR_END: confirm
}

impl<M: Value> Layer for DurableFifo<M> {
    type Implements = FifoLink<M>;
    type Uses = ReliableLink<Packet<M>>;
    type Timer = NoTimer;
    type Stable = DurableFifoState<M>;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    // ANCHOR: handlers
    // ANCHOR: beside on request to send
    /// The application sends a message.
    fn on_request(&mut self, SendTo { to, msg }: SendTo<M>, ctx: &mut Context<Self>) {
        let number = self.kept.last_sent(to) + 1;
        self.store(DurableFifoWrite::Sent(to, number, msg.clone()), ctx);
        ctx.send(to, Packet::Data(number, msg));
    }

    /// The link below delivers a packet.
    fn on_receive(
        &mut self,
        Deliver { from, msg: packet }: Deliver<Packet<M>>,
        ctx: &mut Context<Self>,
    ) {
        match packet {
            Packet::Data(number, msg) => self.on_data(from, number, msg, ctx),
            Packet::Confirm(number) => self.on_confirm(from, number, ctx),
            Packet::Back(number) => {
                self.on_confirm(from, number, ctx);
                self.send_unconfirmed(from, ctx);
            }
        }
    }
    // ANCHOR_END: handlers

    // ANCHOR: recovery
    // ANCHOR: beside on recovery
    /// The node recovers with the state that it had stored.
    fn on_recovery(fresh: Self, kept: DurableFifoState<M>, ctx: &mut Context<Self>) -> Self {
        let (node, me) = (DurableFifo { kept, ..fresh }, ctx.me);
        for other in NodeId::all(node.nodes) {
            if other != me {
                ctx.send(other, Packet::Back(node.kept.last_delivered(other)));
            }
            node.send_unconfirmed(other, ctx);
        }
        node
    }
    // ANCHOR_END: recovery
}

impl<M> DurableFifoState<M> {
    fn last_sent(&self, to: NodeId) -> SeqNo {
        self.last_sent.get(&to).copied().unwrap_or(0)
    }
    fn last_delivered(&self, from: NodeId) -> SeqNo {
        self.last_delivered.get(&from).copied().unwrap_or(0)
    }
    fn first_unconfirmed(&self, to: NodeId) -> Option<SeqNo> {
        let mut unconfirmed = self.unconfirmed.range((to, 0)..=(to, SeqNo::MAX));
        unconfirmed.next().map(|(&(_, number), _)| number)
    }
}

impl<M> Default for DurableFifoState<M> {
    fn default() -> Self {
        DurableFifoState {
            last_sent: BTreeMap::new(),
            last_delivered: BTreeMap::new(),
            unconfirmed: BTreeMap::new(),
        }
    }
}

impl<M: Value> Stable for DurableFifoState<M> {
    type Change = DurableFifoWrite<M>;
    fn apply(&mut self, step: DurableFifoWrite<M>) {
        match step {
            DurableFifoWrite::Sent(to, number, msg) => {
                self.last_sent.insert(to, number);
                self.unconfirmed.insert((to, number), msg);
            }
            DurableFifoWrite::Confirmed(to, number) => {
                while let Some(first) = self.first_unconfirmed(to).filter(|&it| it <= number) {
                    self.unconfirmed.remove(&(to, first));
                }
            }
            DurableFifoWrite::Delivered(from, number) => {
                self.last_delivered.insert(from, number);
            }
        }
    }
}
