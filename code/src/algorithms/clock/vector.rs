//! # Vector clock
//!
//! **Implements** [`Timestamps`]. **Uses** [`FairLossLink`], or any other link.
//!
//! **Model**: any links, asynchronous, crash-stop; any number of crashes.
//!
//! **Guarantees**: told (`causality::told`): every event gets a timestamp; characterises
//! (`causality::characterises`): one timestamp is less than another just if its event happened
//! before the other, and they are incomparable just if the events are concurrent.
//!
//! **How it works**: a timestamp has an entry for each node, which says how many events of
//! that node are known. A node counts its own events in its own entry, sends all entries
//! along with every message, and adopts higher entries from the messages it receives.
//!
//! **Source**: notes, section 4.1 (A08).
//!
//! **Departures**: the layer above learns the timestamp of every event, not only of
//! received messages.

/*
ANCHOR: pseudocode
initially
    t[j] ← 0 for every node j     -- how many events of j are known here

on a local event
    t[me] ← t[me] + 1

on request to send msg to node
    t[me] ← t[me] + 1
    send (t, msg) to node

on receiving (t′, msg) from sender
    for each node j
        t[j] ← max(t[j], t′[j])   -- learn everything the sender knew
    t[me] ← t[me] + 1             -- count the receive event itself
    deliver msg from sender
ANCHOR_END: pseudocode
*/

use crate::clock::logical::{ClockRequest, Happened, Stamped, Timestamps};
use crate::layer::*;
use crate::service::{Deliver, FairLossLink};
use serde::{Deserialize, Serialize};
use std::cmp::Ordering;
use std::fmt;
use std::marker::PhantomData;

/// A vector timestamp: for each node, how many of its events are known.
#[derive(Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct VectorTime(pub PerNode<u64>);

impl VectorTime {
    // ANCHOR: merge
    /// Adopts each entry of `other` that is greater than its own.
    pub fn merge(&mut self, other: &VectorTime) {
        for node in other.0.nodes() {
            self.0[node] = self.0[node].max(other.0[node]);
        }
    }
    // ANCHOR_END: merge

    /// Whether no entry is greater than that of `other`.
    fn is_within(&self, other: &VectorTime) -> bool {
        self.0.iter().all(|(node, &count)| count <= other.0[node])
    }
}

/// The order on vectors. It is partial: `None` means that two vectors are incomparable.
impl PartialOrd for VectorTime {
    fn partial_cmp(&self, other: &VectorTime) -> Option<Ordering> {
        match (self.is_within(other), other.is_within(self)) {
            (true, true) => Some(Ordering::Equal),
            (true, false) => Some(Ordering::Less),
            (false, true) => Some(Ordering::Greater),
            (false, false) => None,
        }
    }
}

impl fmt::Debug for VectorTime {
    /// As the list of its entries.
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.debug_list().entries(&self.0.0).finish()
    }
}

impl fmt::Display for VectorTime {
    /// As in `⟨2,2,0⟩`.
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let entries: Vec<_> = self.0.0.iter().map(u64::to_string).collect();
        f.pad(&format!("⟨{}⟩", entries.join(",")))
    }
}

/// Vector clock: counts the known events of each node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vector<M> {
    /// The timestamp of the last event at this node.
    t: VectorTime,
    messages: PhantomData<M>,
}

impl<M> Vector<M> {
    /// For a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        Vector { t: VectorTime(PerNode::new(n, 0)), messages: PhantomData }
    }
}

impl<M: Value> Vector<M> {
    // ANCHOR: steps
    // ANCHOR: beside on a local
    /// Counts a local event.
    fn local_event(&mut self, ctx: &Context<Self>) {
        self.t.0[ctx.me] += 1;
    }

    // ANCHOR: beside on request to send
    /// Counts a send event, and attaches its timestamp to the message.
    fn send(&mut self, to: NodeId, msg: M, ctx: &mut Context<Self>) {
        self.t.0[ctx.me] += 1;
        ctx.send(to, (self.t.clone(), msg));
    }

    // ANCHOR: beside on receiving (t′, msg)
    /// Counts the receipt of a message that was sent with the timestamp `t`.
    fn receive(&mut self, from: NodeId, (t, msg): (VectorTime, M), ctx: &mut Context<Self>) {
        self.t.merge(&t);
        self.t.0[ctx.me] += 1;
        self.deliver(from, msg, ctx);
    }
    // ANCHOR_END: steps

    /// Hands a message to the layer above, with the timestamp of its receipt.
    fn deliver(&self, from: NodeId, msg: M, ctx: &mut Context<Self>) {
        ctx.indicate(Stamped { time: self.t.clone(), event: Happened::Received { from, msg } });
    }
}

impl<M: Value> Layer for Vector<M> {
    type Implements = Timestamps<VectorTime, M>;
    type Uses = FairLossLink<(VectorTime, M)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    /// Counts a local event or a send event, and reports its timestamp to the layer above.
    fn on_request(&mut self, step: ClockRequest<M>, ctx: &mut Context<Self>) {
        let event = match step {
            ClockRequest::Local => {
                self.local_event(ctx);
                Happened::Local
            }
            ClockRequest::Send { to, msg } => {
                self.send(to, msg.clone(), ctx);
                Happened::Sent { to, msg }
            }
        };
        ctx.indicate(Stamped { time: self.t.clone(), event });
    }

    /// A message arrives with the timestamp of its sending.
    fn on_receive(&mut self, packet: Deliver<(VectorTime, M)>, ctx: &mut Context<Self>) {
        self.receive(packet.from, packet.msg, ctx);
    }

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }

    /// The clock.
    fn facts(&self) -> Vec<Fact> {
        vec![Fact::text("clock", self.t.to_string())]
    }
}
