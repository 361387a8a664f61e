//! Exercise 16: deliver all messages in the same order at every node, and each sender's messages
//! in the order of its requests. No node crashes.

use distsys::layer::*;
use distsys::service::*;
use std::collections::*;
use std::marker::PhantomData;

/// What the nodes send to each other.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message<M> {
    // TODO: replace this variant with your own.
    Example(M),
}

/// A node's memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LamportOrder<M: Value> {
    // TODO: add your fields.
    types: PhantomData<M>,
}

impl<M: Value> LamportOrder<M> {
    /// Creates one of `n` nodes.
    pub fn new(n: u32) -> Self {
        LamportOrder { types: PhantomData }
    }
}

impl<M: Value> Layer for LamportOrder<M> {
    type Uses = FifoBroadcast<Message<M>>;
    type Implements = FifoTotalOrderBroadcast<M>;
    type Stable = ();
    type Timer = NoTimer;
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, asked: Broadcast<M>, ctx: &mut Context<Self>) {
        // TODO: handle `asked.msg`. `ctx.broadcast(message)` reaches all nodes, this one included.
    }

    fn on_receive(&mut self, arrived: Deliver<Message<M>>, ctx: &mut Context<Self>) {
        // TODO: handle `arrived.msg`, which `arrived.from` has sent.
        // `ctx.deliver(from, msg)` hands a message to the application.
    }

    /// Returns the node's memory after a crash. `fresh` comes from `new`.
    fn on_recovery(fresh: Self, disk: Self::Stable, ctx: &mut Context<Self>) -> Self {
        fresh
    }
}
