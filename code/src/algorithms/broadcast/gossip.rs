//! # Gossip, or epidemic broadcast
//!
//! **Implements** [`BestEffortBroadcast`]. **Uses** [`FairLossLink`].
//!
//! **Model**: fair-loss links, asynchronous, crash-stop.
//!
//! **Guarantees**: no creation (`reliable_broadcast::no_creation`), no duplication
//! (`reliable_broadcast::no_duplication`), validity (`reliable_broadcast::validity`): a node
//! delivers its own messages; and relay (`gossip::relay`): a node that delivers a message passes
//! it on. It is likely, but not certain, that all nodes get the message.
//!
//! **How it works**: a node that receives a message for the first time sends it to a
//! few other nodes, chosen at random. There are no acknowledgements, and no packet is
//! sent again: if one packet is lost, another one may bring the message.
//!
//! **Source**: notes, section 4.3 (A11).
//!
//! **Departures**: as for [eager broadcast](crate::broadcast::eager): messages have
//! names, and the set of names seen grows for ever.

/*
ANCHOR: pseudocode
initially
    send_seq ← 0
    seen ← {}                     -- the IDs of all messages so far

on request to broadcast msg
    receive(me, send_seq, msg)
    send_seq ← send_seq + 1

on receiving (sender, number, msg) from any node
    receive(sender, number, msg)

function receive(sender, number, msg)
    if (sender, number) is not in seen
        add (sender, number) to seen
        for each of fan_out distinct other nodes, chosen at random
            send (sender, number, msg) to that node by fair-loss link
        deliver msg from sender
ANCHOR_END: pseudocode
*/

use crate::broadcast::{Named, SeqNo};
use crate::layer::*;
use crate::service::{BestEffortBroadcast, Broadcast, Deliver, FairLossLink};
use std::collections::BTreeSet;
use std::marker::PhantomData;

/// Gossip: passes each new message on to a few other nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Gossip<M> {
    nodes: u32,
    /// To how many other nodes a message is passed on.
    fan_out: u32,
    /// How many messages this node has broadcast.
    send_seq: SeqNo,
    /// The names of all messages that have been received.
    seen: BTreeSet<(NodeId, SeqNo)>,
    messages: PhantomData<M>,
}

impl<M> Gossip<M> {
    /// Makes a node of a system of `n` nodes. Each node passes a message on to `fan_out` others.
    pub const fn new(n: u32, fan_out: u32) -> Self {
        Gossip { nodes: n, fan_out, send_seq: 0, seen: BTreeSet::new(), messages: PhantomData }
    }
}

impl<M: Value> Layer for Gossip<M> {
    type Implements = BestEffortBroadcast<M>;
    type Uses = FairLossLink<Named<M>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };

    // ANCHOR: handlers
    // ANCHOR: beside on request to broadcast
    /// The application broadcasts a message. It is handled like a message that arrives.
    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        let named = Named { msg, sender: ctx.me, number: self.send_seq };
        self.send_seq += 1;
        self.receive(named, ctx);
    }

    // ANCHOR: beside on receiving (sender, number, msg)
    /// A message arrives.
    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Named<M>>, ctx: &mut Context<Self>) {
        self.receive(msg, ctx);
    }
    // ANCHOR_END: handlers

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }

    /// It must be built for all nodes.
    fn fits_among(&self, nodes: u32) -> bool {
        self.nodes == nodes
    }
}

impl<M: Value> Gossip<M> {
    // ANCHOR: receive
    // ANCHOR: beside function receive
    /// Passes a new message on to a few other nodes, chosen at random, and delivers it.
    fn receive(&mut self, named: Named<M>, ctx: &mut Context<Self>) {
        if !self.seen.insert((named.sender, named.number)) {
            return;
        }
        let mut others: Vec<NodeId> = NodeId::all(self.nodes).filter(|&it| it != ctx.me).collect();
        for _ in 0..self.fan_out.min(self.nodes - 1) {
            let choice = ctx.choose(others.len() as u32) as usize;
            ctx.send(others.remove(choice), named.clone());
        }
        ctx.deliver(named.sender, named.msg);
    }
    // ANCHOR_END: receive
}
