//! Ideal links and broadcasts, which the simulated network provides by itself, without any algorithm.
//!
//! The network loses nothing, and its delays are chosen so that messages arrive in the order that the service
//! promises. A message is not kept for a node that is down, and a broadcast is not completed for a node that crashes
//! within an event. So nodes crash for good on these services, and on a reliable broadcast only between events.

use contract::layer::*;
use contract::random::{Purpose, below, draws, link};
use contract::service::{
    BestEffortBroadcast, Broadcast, CausalBroadcast, Deliver, FairLossLink, FifoBroadcast,
    FifoLink, FifoTotalOrderBroadcast, ReliableBroadcast, ReliableLink, SendTo,
    TotalOrderBroadcast,
};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::marker::PhantomData;

/// Returns a reliable link, on which messages overtake each other.
pub fn reliable_link<M>() -> Ideal<ReliableLink<M>> {
    Ideal::new()
}

/// Returns a FIFO link.
pub fn fifo_link<M>() -> Ideal<FifoLink<M>> {
    Ideal::new()
}

/// Returns a reliable broadcast, in which messages overtake each other.
pub fn reliable_broadcast<M>() -> Ideal<ReliableBroadcast<M>> {
    Ideal::new()
}

/// Returns a FIFO broadcast that is not causal.
pub fn fifo_broadcast<M>() -> Ideal<FifoBroadcast<M>> {
    Ideal::new()
}

/// Returns a causal broadcast without a total order.
pub fn causal_broadcast<M>() -> Ideal<CausalBroadcast<M>> {
    Ideal::new()
}

/// Returns a FIFO-total order broadcast.
pub fn total_order_broadcast<M>() -> Ideal<FifoTotalOrderBroadcast<M>> {
    Ideal::new()
}

/// The order in which the network delivers packets.
#[derive(Clone, Copy, Debug)]
pub enum Order {
    /// Each packet has a delay of its own.
    Any,
    /// Each link has a fixed delay.
    Fifo,
    /// The nodes stand in a row, and delays grow with distance, so no detour is as fast as the direct way.
    Causal,
    /// Packets are delayed as if all went through one hub.
    Total,
}

impl Order {
    /// Returns the delay of every packet on a link, if it is fixed.
    pub(crate) fn delay(self, seed: u64, from: NodeId, to: NodeId) -> Option<Time> {
        let draw = |place| below(&mut draws(seed, Purpose::Packet, place, 0), 30) * MILLIS;
        let (sender, receiver) = (draw(link(from, from)), draw(link(to, to)));
        match self {
            Order::Any => None,
            Order::Fifo => Some(MILLIS + draw(link(from, to))),
            Order::Causal => Some(MILLIS + sender.abs_diff(receiver)),
            Order::Total => Some(MILLIS + sender + receiver),
        }
    }
}

/// The layer that hands the messages of the service `S` to the network as they are.
pub struct Ideal<S> {
    nodes: u32,
    service: PhantomData<S>,
}

impl<S> Ideal<S> {
    fn new() -> Self {
        Ideal { nodes: 0, service: PhantomData }
    }

    /// Sets the number of nodes that a broadcast reaches. [`Setup::over`](crate::Setup::over) does this by itself.
    pub fn among(self, nodes: u32) -> Self {
        Ideal { nodes, ..self }
    }
}

impl<S: Promises> Ideal<S> {
    /// Returns the order in which the network must deliver its packets.
    pub fn order(self) -> Order {
        S::ORDER
    }
}

/// A link or a broadcast, with the order of delivery that it promises.
pub trait Promises {
    /// The weakest order that keeps the promise.
    const ORDER: Order;
    /// Whether a node that crashes may have reached only some of the nodes to which it was sending.
    const MAY_BE_PARTIAL: bool = false;
}
impl<M> Promises for FairLossLink<M> {
    const MAY_BE_PARTIAL: bool = true;
    const ORDER: Order = Order::Any;
}
impl<M> Promises for ReliableLink<M> {
    const MAY_BE_PARTIAL: bool = true;
    const ORDER: Order = Order::Any;
}
impl<M> Promises for FifoLink<M> {
    const MAY_BE_PARTIAL: bool = true;
    const ORDER: Order = Order::Fifo;
}
impl<M> Promises for BestEffortBroadcast<M> {
    const MAY_BE_PARTIAL: bool = true;
    const ORDER: Order = Order::Any;
}
impl<M> Promises for ReliableBroadcast<M> {
    const ORDER: Order = Order::Any;
}
impl<M> Promises for FifoBroadcast<M> {
    const ORDER: Order = Order::Fifo;
}
impl<M> Promises for CausalBroadcast<M> {
    const ORDER: Order = Order::Causal;
}
impl<M> Promises for TotalOrderBroadcast<M> {
    const ORDER: Order = Order::Total;
}
impl<M> Promises for FifoTotalOrderBroadcast<M> {
    const ORDER: Order = Order::Total;
}

/// A request to send a message to one node or to all.
pub(crate) trait Addressed {
    /// The type of the message.
    type Message: Value;
    /// Returns the message, and its receiver unless it goes to all nodes.
    fn into_parts(self) -> (Self::Message, Option<NodeId>);
}

impl<M: Value> Addressed for SendTo<M> {
    type Message = M;
    fn into_parts(self) -> (M, Option<NodeId>) {
        (self.msg, Some(self.to))
    }
}

impl<M: Value> Addressed for Broadcast<M> {
    type Message = M;
    fn into_parts(self) -> (M, Option<NodeId>) {
        (self.msg, None)
    }
}

impl<M: Value, S> Layer for Ideal<S>
where
    S: Service<Request: Addressed<Message = M>, Indication = Deliver<M>>,
{
    type Implements = S;
    type Uses = FairLossLink<M>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model =
        Model { links: Links::Reliable, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };

    fn on_request(&mut self, request: S::Request, ctx: &mut Context<Self>) {
        match request.into_parts() {
            (msg, Some(to)) => ctx.request(SendTo { to, msg }),
            (msg, None) => {
                assert!(self.nodes > 0, "an ideal broadcast needs `among`, or `Setup::over`");
                for to in NodeId::all(self.nodes) {
                    ctx.request(SendTo { to, msg: msg.clone() });
                }
            }
        }
    }

    fn on_receive(&mut self, delivery: Deliver<M>, ctx: &mut Context<Self>) {
        ctx.indicate(delivery);
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

// Deriving these would require them of `S`. The layer has no state that changes.
impl<S> Copy for Ideal<S> {}
impl<S> Clone for Ideal<S> {
    fn clone(&self) -> Self {
        *self
    }
}
impl<S> PartialEq for Ideal<S> {
    fn eq(&self, other: &Self) -> bool {
        self.nodes == other.nodes
    }
}
impl<S> Eq for Ideal<S> {}
impl<S> Hash for Ideal<S> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
impl<S> fmt::Debug for Ideal<S> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("Ideal")
    }
}
