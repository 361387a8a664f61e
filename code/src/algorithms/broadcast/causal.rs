//! # Causal broadcast
//!
//! **Implements** [`CausalBroadcast`]. **Uses** [`ReliableBroadcast`].
//!
//! **Model**: asynchronous, crash-stop; any number of crashes.
//!
//! **Guarantees**: causal order (`causal_broadcast::order`), hence FIFO order
//! (`fifo_broadcast::order`), and what the broadcast below gives: validity
//! (`reliable_broadcast::validity`), agreement (`reliable_broadcast::agreement`), no creation
//! (`reliable_broadcast::no_creation`), no duplication (`reliable_broadcast::no_duplication`).
//!
//! **How it works**: each message says how many messages of each node its
//! broadcaster had delivered, and how many messages of its own it had broadcast. A
//! receiver buffers the message until it has delivered as many.
//!
//! **Source**: notes, section 4.3 (A13), slide "Causal broadcast algorithm".
//!
//! **Departures**: the sender's name is not in what is broadcast, since the
//! broadcast below tells it.

/*
ANCHOR: pseudocode
initially
    send_seq ← 0
    delivered[j] ← 0 for every node j
    buffer ← {}

on request to broadcast msg
    deps ← a copy of delivered
    deps[me] ← send_seq           -- own messages count, delivered or not
    broadcast (msg, deps) by reliable broadcast
    send_seq ← send_seq + 1

on receiving (msg, deps) from sender, which may be me
    add (sender, deps, msg) to buffer
    while buffer has an (s, d, m) with d[j] ≤ delivered[j] for all j
        remove it from buffer
        deliver m from s
        delivered[s] ← delivered[s] + 1
ANCHOR_END: pseudocode
*/

use crate::broadcast::SeqNo;
use crate::layer::*;
use crate::service::{Broadcast, CausalBroadcast, Deliver, ReliableBroadcast};

/// The dependencies of a message: how many messages of each node must be delivered before it.
pub type Deps = PerNode<SeqNo>;

/// Causal broadcast: buffers each message until its dependencies have been delivered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Causal<M> {
    /// How many messages this node has broadcast.
    send_seq: SeqNo,
    /// How many messages of each node have been delivered.
    delivered: PerNode<SeqNo>,
    /// Buffered messages: the broadcaster, the dependencies, and the message.
    buffer: Vec<(NodeId, Deps, M)>,
}

impl<M> Causal<M> {
    /// For a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        Causal { send_seq: 0, delivered: PerNode::new(n, 0), buffer: Vec::new() }
    }
}

impl<M: Value> Layer for Causal<M> {
    type Implements = CausalBroadcast<M>;
    type Uses = ReliableBroadcast<(M, Deps)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: handlers
    // ANCHOR: beside on request to broadcast
    /// The application broadcasts a message.
    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        let mut deps = self.delivered.clone();
        // It depends on all earlier messages of this node, delivered or not.
        deps[ctx.me] = self.send_seq;
        ctx.broadcast((msg, deps));
        self.send_seq += 1;
    }

    // ANCHOR: beside on receiving (msg, deps)
    /// A message arrives, which may be one of this node's own.
    fn on_receive(
        &mut self,
        Deliver { from, msg: (msg, deps) }: Deliver<(M, Deps)>,
        ctx: &mut Context<Self>,
    ) {
        self.buffer.push((from, deps, msg));
        while let Some(next) = self.next() {
            let (sender, _, msg) = self.buffer.remove(next);
            ctx.deliver(sender, msg);
            self.delivered[sender] += 1;
        }
    }
    // ANCHOR_END: handlers

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

impl<M> Causal<M> {
    // ANCHOR: next
    /// Finds a buffered message whose dependencies have all been delivered.
    fn next(&self) -> Option<usize> {
        self.buffer.iter().position(|(_, deps, _)| {
            deps.iter().all(|(node, &number)| number <= self.delivered[node])
        })
    }
    // ANCHOR_END: next
}
