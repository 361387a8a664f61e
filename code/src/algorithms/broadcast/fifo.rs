//! # FIFO broadcast
//!
//! **Implements** [`FifoBroadcast`]. **Uses** [`ReliableBroadcast`].
//!
//! **Model**: asynchronous, crash-stop; any number of crashes.
//!
//! **Guarantees**: order (`fifo_broadcast::order`), and what the broadcast below gives: validity
//! (`reliable_broadcast::validity`), agreement (`reliable_broadcast::agreement`), no creation
//! (`reliable_broadcast::no_creation`), no duplication (`reliable_broadcast::no_duplication`).
//!
//! **How it works**: each node numbers its messages. A receiver buffers a message until
//! it has delivered all earlier messages of the same node. A node's own messages come
//! back to it through the broadcast below, and are treated like all others.
//!
//! **Source**: notes, section 4.3 (A12), slide "FIFO broadcast algorithm".
//!
//! **Departures**: the sender's name is not in what is broadcast, since the
//! broadcast below tells it. A message that is delivered leaves the buffer. On the
//! slide it stays there, which does no harm but fills the memory.

/*
ANCHOR: pseudocode
initially
    send_seq ← 0
    delivered[j] ← 0 for every node j
    buffer ← {}

on request to broadcast msg
    broadcast (msg, send_seq) by reliable broadcast
    send_seq ← send_seq + 1

on receiving (msg, seq) from sender, which may be me
    add (sender, seq, msg) to buffer
    while buffer has a (sender, k, m) with k = delivered[sender]
        remove it from buffer
        deliver m from sender
        delivered[sender] ← delivered[sender] + 1
ANCHOR_END: pseudocode
*/

use crate::broadcast::SeqNo;
use crate::layer::*;
use crate::service::{Broadcast, Deliver, FifoBroadcast, ReliableBroadcast};
use std::collections::BTreeMap;

/// FIFO broadcast: numbers the messages, and buffers those that arrive early.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fifo<M> {
    /// How many messages this node has broadcast.
    send_seq: SeqNo,
    /// How many messages of each node have been delivered.
    delivered: PerNode<SeqNo>,
    /// Buffered messages, by their broadcaster and the number that it gave.
    buffer: BTreeMap<(NodeId, SeqNo), M>,
}

impl<M> Fifo<M> {
    /// For a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        Fifo { send_seq: 0, delivered: PerNode::new(n, 0), buffer: BTreeMap::new() }
    }
}

impl<M: Value> Layer for Fifo<M> {
    type Implements = FifoBroadcast<M>;
    type Uses = ReliableBroadcast<(M, SeqNo)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: handlers
    // ANCHOR: beside on request to broadcast
    /// The application broadcasts a message.
    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        ctx.broadcast((msg, self.send_seq));
        self.send_seq += 1;
    }

    // ANCHOR: beside on receiving (msg, seq)
    /// A message arrives, which may be one of this node's own.
    fn on_receive(
        &mut self,
        Deliver { from, msg: (msg, seq) }: Deliver<(M, SeqNo)>,
        ctx: &mut Context<Self>,
    ) {
        self.buffer.insert((from, seq), msg);
        while let Some(msg) = self.next(from) {
            ctx.deliver(from, msg);
            self.delivered[from] += 1;
        }
    }
    // ANCHOR_END: handlers

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

impl<M> Fifo<M> {
    // ANCHOR: next
    /// Removes the sender's next message from the buffer, if it has arrived.
    fn next(&mut self, sender: NodeId) -> Option<M> {
        self.buffer.remove(&(sender, self.delivered[sender]))
    }
    // ANCHOR_END: next
}
