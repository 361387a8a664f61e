//! # Lamport clock
//!
//! **Implements** [`Timestamps`]. **Uses** [`FairLossLink`], or any other link.
//!
//! **Model**: any links, asynchronous, crash-stop; any number of crashes. With the
//! counter on disk also crash-recovery: [`DurableLamport`](super::DurableLamport).
//!
//! **Guarantees**: told (`causality::told`): every event gets a timestamp; consistent
//! (`causality::consistent`): an event that happened before another has the smaller one; total
//! order (`causality::total_order`): timestamps, with ties broken by the name of the node, put
//! all events in one order, which contains happens-before.
//!
//! **How it works**: each node counts its events, and sends its count along with every
//! message. A node that receives a higher count than its own continues from there.
//!
//! **Source**: notes, section 4.1 (A07); Lamport 1978.
//!
//! **Departures**: the layer above learns the timestamp of every event, not only of
//! received messages.

/*
ANCHOR: pseudocode
initially
    t ← 0                         -- the timestamp of the latest event here

on a local event
    t ← t + 1

on request to send msg to node
    t ← t + 1
    send (t, msg) to node

on receiving (t′, msg) from sender
    t ← max(t, t′) + 1            -- later than the send event, too
    deliver msg from sender
ANCHOR_END: pseudocode
*/

use crate::clock::logical::{ClockRequest, Happened, Stamped, Timestamps};
use crate::layer::*;
use crate::service::{Deliver, FairLossLink};
use std::marker::PhantomData;

/// Lamport clock: counts events, and is never behind a message that it has received.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Lamport<M> {
    /// The timestamp of the last event at this node.
    t: u64,
    messages: PhantomData<M>,
}

impl<M> Lamport<M> {
    /// For any number of nodes.
    #[expect(clippy::new_without_default, reason = "layers are built with `new`")]
    pub const fn new() -> Self {
        Lamport { t: 0, messages: PhantomData }
    }
}

impl<M: Value> Lamport<M> {
    // ANCHOR: steps
    // ANCHOR: beside on a local
    /// Counts a local event.
    fn local_event(&mut self) {
        self.t += 1;
    }

    // ANCHOR: beside on request to send
    /// Counts a send event, and attaches its timestamp to the message.
    fn send(&mut self, to: NodeId, msg: M, ctx: &mut Context<Self>) {
        self.t += 1;
        ctx.send(to, (self.t, msg));
    }

    // ANCHOR: beside on receiving (t′, msg)
    /// Counts the receipt of a message that was sent with the timestamp `t`.
    fn receive(&mut self, from: NodeId, (t, msg): (u64, M), ctx: &mut Context<Self>) {
        self.t = self.t.max(t) + 1;
        self.deliver(from, msg, ctx);
    }
    // ANCHOR_END: steps

    /// Hands a message to the layer above, with the timestamp of its receipt.
    fn deliver(&self, from: NodeId, msg: M, ctx: &mut Context<Self>) {
        ctx.indicate(Stamped { time: self.t, event: Happened::Received { from, msg } });
    }
}

impl<M: Value> Layer for Lamport<M> {
    type Implements = Timestamps<u64, M>;
    type Uses = FairLossLink<(u64, M)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    /// Counts a local event or a send event, and reports its timestamp to the layer above.
    fn on_request(&mut self, step: ClockRequest<M>, ctx: &mut Context<Self>) {
        let event = match step {
            ClockRequest::Local => {
                self.local_event();
                Happened::Local
            }
            ClockRequest::Send { to, msg } => {
                self.send(to, msg.clone(), ctx);
                Happened::Sent { to, msg }
            }
        };
        ctx.indicate(Stamped { time: self.t, event });
    }

    /// A message arrives with the timestamp of its sending.
    fn on_receive(&mut self, packet: Deliver<(u64, M)>, ctx: &mut Context<Self>) {
        self.receive(packet.from, packet.msg, ctx);
    }

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }

    /// The clock.
    fn facts(&self) -> Vec<Fact> {
        vec![Fact::number("clock", self.t)]
    }
}
