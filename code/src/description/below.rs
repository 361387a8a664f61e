//! The course's links and broadcasts, ready to be put below a layer of one's own.
//!
//! A picture finds the top layer's message in a packet by the shape of its `{:?}` output, and could mistake an owner's
//! message for a wrapper of a lower layer. So each stack here begins with a layer that prints the message as one string.

use crate::labelled::Labelled;
use algorithms::broadcast::{self, Causal, Eager, LamportOrder};
use algorithms::link::{Fifo, Retransmit};
use algorithms::raft::{Options, Raft};
use contract::layer::{Context, Layer, Model, NoTimer, Nodes, Timing, Value};
use contract::service::{
    Broadcast, CausalBroadcast, Deliver, FairLossLink, FifoBroadcast, FifoLink,
    FifoTotalOrderBroadcast, ReliableBroadcast, ReliableLink, SendTo,
};
use simulator::Node;
use std::marker::PhantomData;

/// Defines the layers that label messages, each for one service.
macro_rules! labelling_layers {
    ($($layer:ident: $service:ident of $request:ident { $($to:ident)? };)*) => {$(
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        struct $layer<M>(PhantomData<M>);

        impl<M: Value> Layer for $layer<M> {
            type Implements = $service<M>;
            type Uses = $service<Labelled<M>>;
            type Timer = NoTimer;
            type Stable = ();
            const MODEL: Model = Model::any_links(Nodes::Byzantine, Timing::Asynchronous);

            fn on_request(&mut self, $request { $($to,)? msg }: $request<M>, ctx: &mut Context<Self>) {
                ctx.request($request { $($to,)? msg: Labelled(msg) });
            }

            fn on_receive(&mut self, Deliver { from, msg }: Deliver<Labelled<M>>, ctx: &mut Context<Self>) {
                ctx.deliver(from, msg.0);
            }

            fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
                fresh
            }
        }
    )*};
}

labelling_layers! {
    OverNetwork: FairLossLink of SendTo { to };
    OverReliableLinks: ReliableLink of SendTo { to };
    OverFifoLinks: FifoLink of SendTo { to };
    OverReliableBroadcast: ReliableBroadcast of Broadcast {};
    OverFifoBroadcast: FifoBroadcast of Broadcast {};
    OverCausalBroadcast: CausalBroadcast of Broadcast {};
    OverTotalOrderBroadcast: FifoTotalOrderBroadcast of Broadcast {};
    OverRaft: FifoTotalOrderBroadcast of Broadcast {};
}

/// Builds the bare network, which may lose, duplicate and reorder messages.
pub fn network<M: Value>(_: u32) -> impl Node<Implements = FairLossLink<M>> {
    OverNetwork(PhantomData)
}

/// Builds links that deliver every message once, in any order, unless a node crashes.
pub fn reliable_links<M: Value>(n: u32) -> impl Node<Implements = ReliableLink<M>> {
    OverReliableLinks(PhantomData).over(Retransmit::new(n))
}

/// Builds reliable links that keep the order of the messages from one node to another.
pub fn fifo_links<M: Value>(n: u32) -> impl Node<Implements = FifoLink<M>> {
    OverFifoLinks(PhantomData).over(Fifo::new(n).over(Retransmit::new(n)))
}

/// Builds a broadcast whose messages reach all correct nodes or none, in any order.
pub fn reliable_broadcast<M: Value>(n: u32) -> impl Node<Implements = ReliableBroadcast<M>> {
    OverReliableBroadcast(PhantomData).over(eager(n))
}

/// Builds a reliable broadcast that keeps the order of each sender's messages.
pub fn fifo_broadcast<M: Value>(n: u32) -> impl Node<Implements = FifoBroadcast<M>> {
    OverFifoBroadcast(PhantomData).over(broadcast::Fifo::new(n).over(eager(n)))
}

/// Builds a reliable broadcast that delivers in causal order.
pub fn causal_broadcast<M: Value>(n: u32) -> impl Node<Implements = CausalBroadcast<M>> {
    OverCausalBroadcast(PhantomData).over(Causal::new(n).over(eager(n)))
}

/// Builds a broadcast that delivers in the same order at all nodes. It stops delivering when a node crashes.
pub fn total_order_broadcast<M: Value>(
    n: u32,
) -> impl Node<Implements = FifoTotalOrderBroadcast<M>> {
    OverTotalOrderBroadcast(PhantomData)
        .over(LamportOrder::new(n).over(broadcast::Fifo::new(n).over(eager(n))))
}

/// Builds a total order broadcast by Raft, which delivers while a majority is up and no link is cut. It
/// assumes partial synchrony, and its timers never stop.
pub fn raft_broadcast<M: Value>(n: u32) -> impl Node<Implements = FifoTotalOrderBroadcast<M>> {
    OverRaft(PhantomData).over(raft(n))
}

fn eager<M: Value>(n: u32) -> impl Node<Implements = ReliableBroadcast<M>> {
    Eager::new(n).over(Retransmit::new(n))
}

/// Builds Raft with a no-op. Without it, a message that is in the log when the leader changes is delivered only after
/// another message is broadcast, which may never happen.
fn raft<M: Value>(n: u32) -> impl Node<Implements = FifoTotalOrderBroadcast<M>> {
    let options = Options { no_op: Some(None), ..Options::for_a_service() };
    HideNoOps(PhantomData).over(Raft::new(n).with(options))
}

/// A layer that reserves the message `None` for Raft's no-op, and does not deliver it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct HideNoOps<M>(PhantomData<M>);

impl<M: Value> Layer for HideNoOps<M> {
    type Implements = FifoTotalOrderBroadcast<M>;
    type Uses = FifoTotalOrderBroadcast<Option<M>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::Byzantine, Timing::Asynchronous);

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        ctx.request(Broadcast { msg: Some(msg) });
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Option<M>>, ctx: &mut Context<Self>) {
        if let Some(msg) = msg {
            ctx.deliver(from, msg);
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
