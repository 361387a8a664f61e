//! Exercise 4: deliver the messages of each sender once, and in the order of its requests.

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
pub struct Fifo<M: Value> {
    // TODO: add your fields.
    types: PhantomData<M>,
}

impl<M: Value> Fifo<M> {
    /// Creates one of `n` nodes.
    pub fn new(n: u32) -> Self {
        Fifo { types: PhantomData }
    }
}

impl<M: Value> Layer for Fifo<M> {
    type Uses = ReliableLink<Message<M>>;
    type Implements = FifoLink<M>;
    type Stable = ();
    type Timer = NoTimer;
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, asked: SendTo<M>, ctx: &mut Context<Self>) {
        // TODO: get `asked.msg` to the node `asked.to`, with `ctx.send(to, message)`.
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
