//! Exercise 22: a map that keeps all concurrent values of a key.
//!
//! Call `ctx.indicate(Holds { key, values })` to answer a read, and whenever the values of a key
//! change. `values` is a `Vec`.

use distsys::layer::*;
use distsys::service::*;
use std::collections::*;
use std::marker::PhantomData;

/// What the nodes send to each other.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message<K, V> {
    // TODO: replace this variant with your own.
    Example(K, V),
}

/// A node's memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MultiValueMap<K: Ord + Value, V: Value> {
    // TODO: add your fields.
    types: PhantomData<(K, V)>,
}

impl<K: Ord + Value, V: Value> MultiValueMap<K, V> {
    /// Creates a node.
    pub fn new() -> Self {
        MultiValueMap { types: PhantomData }
    }
}

impl<K: Ord + Value, V: Value> Layer for MultiValueMap<K, V> {
    type Uses = ReliableBroadcast<Message<K, V>>;
    type Implements = SharedMap<K, V>;
    type Stable = ();
    type Timer = NoTimer;
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, asked: MapRequest<K, V>, ctx: &mut Context<Self>) {
        // TODO: `asked` is `MapRequest::Read { key }` or `MapRequest::Set { key, value }`.
        // `ctx.broadcast(message)` reaches all nodes, this one included.
    }

    fn on_receive(&mut self, arrived: Deliver<Message<K, V>>, ctx: &mut Context<Self>) {
        // TODO: handle `arrived.msg`, which `arrived.from` has sent.
        // You get the broadcast that `Uses` names: `FifoBroadcast` and `CausalBroadcast` are stronger.
    }

    /// Returns the node's memory after a crash. `fresh` comes from `new`.
    fn on_recovery(fresh: Self, disk: Self::Stable, ctx: &mut Context<Self>) -> Self {
        fresh
    }
}
