//! Exercise 5: deliver the messages of each sender in order, and none twice, even across crashes.
//!
//! A message may be skipped only if its receiver crashes after the request, or if its sender
//! crashes within the request before it has stored anything.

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

/// The variant that the harness asks for.
pub enum Boundary {
    AtMostOnce,
}

/// A node's memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DurableFifo<M: Value> {
    // TODO: add your fields.
    types: PhantomData<M>,
}

impl<M: Value> DurableFifo<M> {
    /// Creates one of `n` nodes.
    pub fn new(n: u32, _: Boundary) -> Self {
        DurableFifo { types: PhantomData }
    }
}

impl<M: Value> Layer for DurableFifo<M> {
    type Uses = ReliableLink<Message<M>>;
    type Implements = FifoLink<M>;
    type Stable = Disk<M>;
    type Timer = NoTimer;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, asked: SendTo<M>, ctx: &mut Context<Self>) {
        // TODO: get `asked.msg` to the node `asked.to`, with `ctx.send(to, message)`.
    }

    fn on_receive(&mut self, arrived: Deliver<Message<M>>, ctx: &mut Context<Self>) {
        // TODO: handle `arrived.msg`, which `arrived.from` has sent.
        // `ctx.deliver(from, msg)` hands a message to the application.
    }

    /// Returns the node's memory after a crash. `fresh` comes from `new`.
    fn on_recovery(fresh: Self, disk: Self::Stable, ctx: &mut Context<Self>) -> Self {
        // TODO
        fresh
    }
}

/// An entry that `ctx.store(entry)` appends to stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Entry<M> {
    // TODO: replace this variant with your own.
    Example(M),
}

/// Stable storage, which survives a crash: all entries, the oldest first.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<M>(Vec<Entry<M>>);

impl<M> Default for Disk<M> {
    fn default() -> Self {
        Disk(Vec::new())
    }
}

impl<M: Value> Stable for Disk<M> {
    type Change = Entry<M>;

    fn apply(&mut self, entry: Entry<M>) {
        self.0.push(entry);
    }
}
