//! # Total order broadcast by a leader
//!
//! **Implements** [`FifoTotalOrderBroadcast`]. **Uses** a [`FifoLink`] to the leader
//! beside a [`FifoBroadcast`] of the leader.
//!
//! **Model**: asynchronous, crash-stop. If the leader crashes, no further message is
//! delivered: it is a single point of failure.
//!
//! **Guarantees**: the five properties of total order broadcast: same order
//! (`total_order::same_order`), no creation (`reliable_broadcast::no_creation`), no duplication
//! (`reliable_broadcast::no_duplication`), validity (`total_order::validity_without_crash`) and
//! agreement (`total_order::agreement_without_crash`), the last two as long as no node crashes;
//! prefix (`total_order::prefix`) and FIFO order (`fifo_broadcast::order`).
//!
//! **How it works**: every message goes to the leader, and the leader broadcasts it.
//! FIFO broadcast keeps the leader's order, so all nodes deliver in that order. FIFO
//! links to the leader keep each node's order.
//!
//! **Source**: notes, section 4.3 (A14).
//!
//! **Departures**: the notes have this in words only. The leader's own messages
//! skip the link.

/*
ANCHOR: pseudocode
initially
    leader ← a fixed node, the same at every node

on request to broadcast msg
    if me = leader
        broadcast (msg, me) by FIFO broadcast
    else
        send msg to leader by FIFO link

on receiving msg from sender by FIFO link      -- only at the leader
    broadcast (msg, sender) by FIFO broadcast

on receiving (msg, sender) by FIFO broadcast   -- at the leader too
    deliver msg from sender
ANCHOR_END: pseudocode
*/

use crate::beside::ports;
use crate::layer::*;
use crate::service::{
    Broadcast, Deliver, FifoBroadcast, FifoLink, FifoTotalOrderBroadcast, SendTo,
};
use std::marker::PhantomData;

ports! {
    /// A link to the leader, and a broadcast for the leader.
    pub LinkAndBroadcast<M> uses
        Link(SendTo<M>): FifoLink<M>,
        Broadcast(Broadcast<(M, NodeId)>): FifoBroadcast<(M, NodeId)>;
    asks Ask, hears Hear
}

/// Total order by a leader: all nodes deliver messages in the leader's order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leader<M> {
    leader: NodeId,
    messages: PhantomData<M>,
}

impl<M> Leader<M> {
    /// With this leader, the same at all nodes.
    pub const fn new(leader: NodeId) -> Self {
        Leader { leader, messages: PhantomData }
    }
}

impl<M: Value> Layer for Leader<M> {
    type Implements = FifoTotalOrderBroadcast<M>;
    type Uses = LinkAndBroadcast<M>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: handlers
    // ANCHOR: beside on request to broadcast
    /// The application broadcasts a message. Only the leader does so itself.
    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        if ctx.me == self.leader {
            ctx.broadcast((msg, ctx.me));
        } else {
            ctx.send(self.leader, msg);
        }
    }

    /// The leader gets messages over the link. All nodes get the messages that it broadcasts.
    fn on_receive(&mut self, hear: Hear<M>, ctx: &mut Context<Self>) {
        match hear {
            // ANCHOR: beside on receiving msg
            Hear::Link(Deliver { from, msg }) => ctx.broadcast((msg, from)),
            // ANCHOR: beside on receiving (msg, sender)
            Hear::Broadcast(Deliver { msg: (msg, sender), .. }) => ctx.deliver(sender, msg),
        }
    }
    // ANCHOR_END: handlers

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
