//! # Lamport clock for nodes that come back
//!
//! **Implements** [`Timestamps`]. **Uses** [`FairLossLink`], or any other link.
//!
//! **Model**: any links, asynchronous, crash-recovery; any number of crashes.
//!
//! **Guarantees**: those of a [`Lamport`](super::Lamport) clock: told (`causality::told`),
//! consistent (`causality::consistent`), total order (`causality::total_order`).
//!
//! **How it works**: like a Lamport clock, but the counter is on stable storage. The node
//! stores each new value before it uses the value, so it never uses a value twice. A crash
//! in between leaves a gap in the numbers, which does no harm.
//!
//! **Source**: notes, section 4.1 (A07, the remark on stable storage).
//!
//! **Departures**: none.

/*
ANCHOR: pseudocode
initially, on stable storage
    t ← 0

on a local event
    t ← t + 1
    store t

on request to send msg to node
    t ← t + 1
    store t                       -- before another node can see it
    send (t, msg) to node

on receiving (t′, msg) from sender
    t ← max(t, t′) + 1
    store t
    deliver msg from sender

on recovery
    t ← the stored value
ANCHOR_END: pseudocode
*/

use crate::clock::logical::{ClockRequest, Happened, Stamped, Timestamps};
use crate::layer::*;
use crate::service::{Deliver, FairLossLink};
use serde::{Deserialize, Serialize};
use std::marker::PhantomData;

/// Lamport clock with its counter on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DurableLamport<M> {
    /// The timestamp of the last event at this node.
    t: u64,
    messages: PhantomData<M>,
}

impl<M> DurableLamport<M> {
    /// For any number of nodes.
    #[expect(clippy::new_without_default, reason = "layers are built with `new`")]
    pub const fn new() -> Self {
        DurableLamport { t: 0, messages: PhantomData }
    }
}

// ANCHOR: handlers
impl<M: Value> Layer for DurableLamport<M> {
    type Implements = Timestamps<u64, M>;
    type Uses = FairLossLink<(u64, M)>;
    type Timer = NoTimer;
    type Stable = Counter;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    // ANCHOR: beside on a local
    fn on_request(&mut self, step: ClockRequest<M>, ctx: &mut Context<Self>) {
        self.t += 1;
        ctx.store(Reached(self.t));
        let event = match step {
            ClockRequest::Local => Happened::Local,
            // ANCHOR: beside on request to send
            ClockRequest::Send { to, msg } => {
                ctx.send(to, (self.t, msg.clone()));
                Happened::Sent { to, msg }
            }
        };
        ctx.indicate(Stamped { time: self.t, event });
    }

    // ANCHOR: beside on receiving (t′, msg)
    fn on_receive(
        &mut self,
        Deliver { from, msg: (t, msg) }: Deliver<(u64, M)>,
        ctx: &mut Context<Self>,
    ) {
        self.t = self.t.max(t) + 1;
        ctx.store(Reached(self.t));
        ctx.indicate(Stamped { time: self.t, event: Happened::Received { from, msg } });
    }

    // ANCHOR: beside on recovery
    /// The node recovers, and continues from the stored counter.
    fn on_recovery(fresh: Self, Counter(t): Counter, _: &mut Context<Self>) -> Self {
        DurableLamport { t, ..fresh }
    }
    // ANCHOR_END: handlers

    /// The clock.
    fn facts(&self) -> Vec<Fact> {
        vec![Fact::number("clock", self.t)]
    }
}

/// On stable storage: the timestamp of the last event.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Counter(pub u64);

/// The new value of the counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Reached(pub u64);

impl Stable for Counter {
    type Change = Reached;
    fn apply(&mut self, Reached(t): Reached) {
        self.0 = t;
    }
}
