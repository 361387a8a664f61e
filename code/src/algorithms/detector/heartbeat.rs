//! # Failure detector by timeout
//!
//! **Implements** [`FailureDetector`]. **Uses** [`ReliableLink`].
//!
//! **Model**: reliable links, partially synchronous, crash-stop; any number of crashes.
//!
//! **Guarantees**: completeness (`failure_detector::strong_completeness`) and accuracy in the
//! end (`failure_detector::eventual_strong_accuracy`). Where the system is synchronous, and the
//! timeout longer than any silence of a node that is up ([`Heartbeats::longest_silence`]),
//! accuracy (`failure_detector::strong_accuracy`) from the start. Everywhere: suspicion and
//! restoration take turns (`failure_detector::turns`).
//!
//! **How it works**: each node says now and then to every other that it is alive. A
//! node from which nothing came for too long is suspected. If something does come
//! from it later, the suspicion was false: it is taken back, and this node is waited
//! for a little longer from now on.
//!
//! **Source**: notes, section 2.4 (A03). That the timeout grows: Chandra and Toueg
//! (1996).
//!
//! **Departures**: the notes ask and await an answer; here nodes speak unasked, which
//! is one message instead of two. That the timeout grows is not in the notes. Timers
//! count the node's own time: clocks are taken to run equally fast.

/*
ANCHOR: pseudocode
initially
    suspected ← {}
    timeout[j] ← the initial timeout, for every node j

on start
    beat()
    for each other node j
        start timer Silence(j) for timeout[j]

on receiving Heartbeat from j
    if j is in suspected                      -- a false suspicion
        remove j from suspected
        timeout[j] ← timeout[j] + growth      -- growth is period / 2
        deliver Restore(j)
    start timer Silence(j) for timeout[j]     -- replaces the old deadline

on timeout of Beat
    beat()

on timeout of Silence(j)
    add j to suspected
    deliver Suspect(j)

function beat()
    send Heartbeat to every other node
    start timer Beat for period
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::service::{Deliver, FailureDetector, ReliableLink, Suspicion};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

// ANCHOR: state
/// Failure detector: suspects every node that has been silent for too long.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Heartbeats {
    /// The time from one heartbeat to the next.
    period: Time,
    /// How long each node may be silent before it is suspected.
    timeout: PerNode<Time>,
    /// By how much a node's timeout grows after a false suspicion.
    growth: Time,
    /// The nodes that are suspected now.
    suspected: BTreeSet<NodeId>,
}
// ANCHOR_END: state

// ANCHOR: types
/// The message "I am alive".
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Heartbeat;

/// The timers of this layer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// It is time for the next heartbeat.
    Beat,
    /// That node has been silent for too long.
    Silence(NodeId),
}
// ANCHOR_END: types

impl Heartbeats {
    /// Makes a node of a system of `n` nodes. It sends a heartbeat every `period`, and at first
    /// waits for `timeout` before it suspects a node.
    pub fn new(n: u32, period: Time, timeout: Time) -> Self {
        assert!(period > 0, "with a period of 0, no time would pass between heartbeats");
        let (timeout, suspected) = (PerNode::new(n, timeout), BTreeSet::new());
        Heartbeats { period, timeout, growth: period / 2, suspected }
    }

    // ANCHOR: longest_silence
    /// The longest time between two heartbeats of a node that is up, in a synchronous
    /// system with that `bound`: the node's timer may be late by one bound, then the
    /// node may pause for one bound, and then the packet may be in flight for one bound.
    pub const fn longest_silence(period: Time, bound: Time) -> Time {
        period + 3 * bound
    }
    // ANCHOR_END: longest_silence

    // ANCHOR: helpers
    // ANCHOR: beside function beat
    /// Sends a heartbeat to all other nodes.
    fn beat(&self, ctx: &mut Context<Self>) {
        for node in self.others(ctx.me) {
            ctx.send(node, Heartbeat);
        }
        ctx.set_timer(Timer::Beat, self.period..self.period + 1);
    }

    /// Gives that node a new deadline for its next heartbeat.
    fn wait_for(&self, node: NodeId, ctx: &mut Context<Self>) {
        // A heartbeat that arrives exactly at the deadline is not late.
        let patience = self.timeout[node] + 1;
        ctx.set_timer(Timer::Silence(node), patience..patience + 1);
    }
    // ANCHOR_END: helpers

    fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.timeout.nodes().filter(move |&node| node != me)
    }
}

impl Layer for Heartbeats {
    type Implements = FailureDetector;
    type Uses = ReliableLink<Heartbeat>;
    type Timer = Timer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::PartiallySynchronous);

    // ANCHOR: start
    // ANCHOR: beside on start
    /// The node starts: it sends heartbeats, and watches all other nodes.
    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.beat(ctx);
        for node in self.others(ctx.me) {
            self.wait_for(node, ctx);
        }
    }
    // ANCHOR_END: start

    /// There is nothing to ask of a failure detector.
    fn on_request(&mut self, request: Never, _: &mut Context<Self>) {
        match request {}
    }

    // ANCHOR: events
    // ANCHOR: beside on receiving Heartbeat
    /// A heartbeat arrives, so its sender is alive.
    fn on_receive(
        &mut self,
        Deliver { from, msg: Heartbeat }: Deliver<Heartbeat>,
        ctx: &mut Context<Self>,
    ) {
        if self.suspected.remove(&from) {
            self.timeout[from] += self.growth;
            ctx.indicate(Suspicion::Restore(from));
        }
        self.wait_for(from, ctx);
    }

    /// It is time for a heartbeat, or a node has been silent for too long.
    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            // ANCHOR: beside on timeout of Beat
            Timer::Beat => self.beat(ctx),
            // ANCHOR: beside on timeout of Silence
            Timer::Silence(node) => {
                self.suspected.insert(node);
                ctx.indicate(Suspicion::Suspect(node));
            }
        }
    }
    // ANCHOR_END: events

    /// Starts without state. In the crash-stop model, no node recovers.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
