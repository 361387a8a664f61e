//! Exercise 19: linearizable registers, which only one node sets.
//!
//! Every node is both a client and a replica. Packets may be lost, and nodes crash and recover.
//! An operation must end if its node stays up and a majority is up.

use distsys::layer::*;
use distsys::service::*;
use std::collections::*;
use std::marker::PhantomData;

/// What the nodes send to each other.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message<V> {
    // TODO: replace this variant with your own.
    Example(V),
}

/// A node's memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Abd<V: Value> {
    // TODO: add your fields.
    types: PhantomData<V>,
}

impl<V: Value> Abd<V> {
    /// Creates a node. It should wait for the time `retry` before it repeats a message.
    pub fn new(nodes: Vec<NodeId>, retry: Time) -> Self {
        Abd { types: PhantomData }
    }
}

impl<V: Value> Layer for Abd<V> {
    type Uses = FairLossLink<Message<V>>;
    type Implements = Registers<V>;
    type Stable = Disk<V>;
    type Timer = OpId;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, asked: Invoke<RegisterOp<V>>, ctx: &mut Context<Self>) {
        // TODO: `asked.op` names the operation, and `asked.call` is `RegisterOp::Get(key)` or
        // `RegisterOp::Set(key, value)`. `ctx.send(to, message)` sends a packet.
    }

    fn on_receive(&mut self, arrived: Deliver<Message<V>>, ctx: &mut Context<Self>) {
        // TODO: handle `arrived.msg`, which `arrived.from` has sent.
        // `ctx.indicate(Return { op, result })` ends an operation with `RegisterResult::Done`
        // or `RegisterResult::Got(option)`.
    }

    fn on_timeout(&mut self, expired: OpId, ctx: &mut Context<Self>) {
        // TODO: `ctx.set_timer(timer, t..t + 1)` leads here after the time `t`.
    }

    /// Returns the node's memory after a crash. `fresh` comes from `new`.
    fn on_recovery(fresh: Self, disk: Self::Stable, ctx: &mut Context<Self>) -> Self {
        // TODO
        fresh
    }
}

/// An entry that `ctx.store(entry)` appends to stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Entry<V> {
    // TODO: replace this variant with your own.
    Example(V),
}

/// Stable storage, which survives a crash: all entries, the oldest first.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<V>(Vec<Entry<V>>);

impl<V> Default for Disk<V> {
    fn default() -> Self {
        Disk(Vec::new())
    }
}

impl<V: Value> Stable for Disk<V> {
    type Change = Entry<V>;

    fn apply(&mut self, entry: Entry<V>) {
        self.0.push(entry);
    }
}
