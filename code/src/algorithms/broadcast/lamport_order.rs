//! # Total order broadcast by Lamport clocks
//!
//! **Implements** [`FifoTotalOrderBroadcast`]. **Uses** [`FifoBroadcast`].
//!
//! **Model**: asynchronous, crash-stop. If any node crashes, no further message is
//! delivered.
//!
//! **Guarantees**: the five properties of total order broadcast: same order
//! (`total_order::same_order`), no creation (`reliable_broadcast::no_creation`), no duplication
//! (`reliable_broadcast::no_duplication`), validity (`total_order::validity_without_crash`) and
//! agreement (`total_order::agreement_without_crash`), the last two as long as no node crashes;
//! prefix (`total_order::prefix`) and FIFO order (`fifo_broadcast::order`).
//!
//! **How it works**: each message carries the Lamport timestamp of its broadcast. All
//! nodes deliver in the order of the timestamps; if two are equal, the broadcaster's name
//! decides. A node delivers a message when every node has sent a timestamp at least as
//! high. No earlier message can arrive after that, because each node's timestamps rise,
//! and FIFO broadcast keeps their order.
//!
//! **Source**: notes, section 4.3, exercise 16 (algorithm A15 is its solution).
//!
//! **Departures**: the notes leave open what to do about a node that broadcasts
//! nothing. Here, each node acknowledges the messages of others by a broadcast of its
//! own, unless it is built [without](LamportOrder::without_acknowledgements).

/*
ANCHOR: pseudocode
initially
    acknowledges ← true           -- false in the course's solution
    time ← 0                      -- the Lamport clock
    heard[j] ← 0 for every node j -- the latest timestamp received from j
    buffer ← {}                   -- sorted by timestamp, then by sender

on request to broadcast msg
    time ← time + 1
    broadcast Message(time, msg) by FIFO broadcast

on receiving Message(stamp, msg) or Ack(stamp) from sender, which may be me
    time ← max(time, stamp) + 1
    heard[sender] ← stamp
    if it is a Message
        add (stamp, sender, msg) to buffer
        if acknowledges and sender ≠ me
            time ← time + 1
            broadcast Ack(time) by FIFO broadcast
    while buffer is not empty
        (t, s, m) ← the first entry of buffer
        if heard[j] < t for some node j
            return                -- an earlier message may still arrive
        remove (t, s, m) from buffer
        deliver m from s
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::service::{Broadcast, Deliver, FifoBroadcast, FifoTotalOrderBroadcast};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// A Lamport timestamp.
pub type Timestamp = u64;

// ANCHOR: state
/// Total order by Lamport clocks: delivers messages in the order of their timestamps.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LamportOrder<M> {
    /// Whether this node acknowledges the messages of other nodes.
    acknowledges: bool,
    /// The Lamport clock.
    time: Timestamp,
    /// The last timestamp received from each node.
    heard: PerNode<Timestamp>,
    /// The undelivered messages, sorted by timestamp and then by sender.
    buffer: VecDeque<(Timestamp, NodeId, M)>,
}

/// A broadcast of this layer.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Stamped<M> {
    /// A message, with the timestamp of its broadcast.
    Message(Timestamp, M),
    /// An acknowledgement, which is only a timestamp.
    Ack(Timestamp),
}
// ANCHOR_END: state

impl<M> LamportOrder<M> {
    /// For a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        LamportOrder {
            acknowledges: true,
            time: 0,
            heard: PerNode::new(n, 0),
            buffer: VecDeque::new(),
        }
    }
    /// Sends no acknowledgements, so one idle node stops all deliveries.
    pub fn without_acknowledgements(self) -> Self {
        LamportOrder { acknowledges: false, ..self }
    }
}

impl<M: Value> Layer for LamportOrder<M> {
    type Implements = FifoTotalOrderBroadcast<M>;
    type Uses = FifoBroadcast<Stamped<M>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: handlers
    // ANCHOR: beside on request to broadcast
    /// The application broadcasts a message.
    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        self.time += 1;
        ctx.broadcast(Stamped::Message(self.time, msg));
    }

    // ANCHOR: beside on receiving Message
    /// A message or an acknowledgement arrives, which may be this node's own.
    fn on_receive(
        &mut self,
        Deliver { from, msg: stamped }: Deliver<Stamped<M>>,
        ctx: &mut Context<Self>,
    ) {
        let (Stamped::Message(stamp, _) | Stamped::Ack(stamp)) = stamped;
        self.time = self.time.max(stamp) + 1;
        self.heard[from] = stamp;
        if let Stamped::Message(stamp, msg) = stamped {
            let place = self.buffer.partition_point(|&(t, s, _)| (t, s) < (stamp, from));
            self.buffer.insert(place, (stamp, from, msg));
            if self.acknowledges && from != ctx.me {
                self.time += 1;
                ctx.broadcast(Stamped::<M>::Ack(self.time));
            }
        }
        while let Some((_, sender, msg)) = self.next() {
            ctx.deliver(sender, msg);
        }
    }
    // ANCHOR_END: handlers

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

impl<M> LamportOrder<M> {
    // ANCHOR: next
    /// Removes the first message from the buffer, if no earlier one can still arrive.
    fn next(&mut self) -> Option<(Timestamp, NodeId, M)> {
        let (stamp, _, _) = self.buffer.front()?;
        let is_due = self.heard.iter().all(|(_, heard)| heard >= stamp);
        if is_due { self.buffer.pop_front() } else { None }
    }
    // ANCHOR_END: next
}
