// Fill in each TODO, or use a design of your own: only the type's name and `new` must stay.
//
// - For a request `Broadcast { msg }`, every node calls `ctx.deliver(from, msg)` once, where
//   `from` is the node that got the request. That node delivers the message, too.
// - All nodes deliver in the same order, including those that crash later: at any time, the
//   sequence of one node is a prefix of that of another, or the other way round.
// - The order keeps the order of each node's requests, and puts a message after all that its
//   broadcaster had delivered before.
// - If no node crashes, every message is delivered, even if only one node ever broadcasts.
// - Two messages may be equal, and then both count.
//
// Over a link, `ctx.send(to, packet)` sends, and over a broadcast, `ctx.broadcast(packet)`. A
// packet is one value of the type in `Uses`. `ctx.me` is this node, a `PerNode` is indexed by a
// node, and what you `println!` appears below its event.

use distsys::layer::*;
use distsys::service::{Broadcast, Deliver, FifoBroadcast, FifoTotalOrderBroadcast};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// A Lamport timestamp.
pub type Timestamp = u64;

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

    /// The application broadcasts a message.
    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        // TODO: Advance the clock, and broadcast the message with its timestamp.
    }

    /// A message or an acknowledgement arrives, which may be this node's own.
    fn on_receive(
        &mut self,
        Deliver { from, msg: stamped }: Deliver<Stamped<M>>,
        ctx: &mut Context<Self>,
    ) {
        // TODO: Set the clock beyond the received timestamp, and remember this as the sender's
        // latest one. If it is a message, buffer it, and acknowledge it by a broadcast. Then
        // deliver all messages whose turn has come, by timestamp and then by node.
    }

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

impl<M> LamportOrder<M> {
    /// Removes the first message from the buffer, if no earlier one can still arrive.
    fn next(&mut self) -> Option<(Timestamp, NodeId, M)> {
        // TODO: Take the first message out of the buffer, if every node has sent a timestamp that
        // is at least as great.
        todo!()
    }
}
