//! Exercise 3: keep the server from executing a call twice.
//!
//! This layer runs at every node, between the stubs above it and the retries below it. A client makes one call at a
//! time, and repeats its request until a response arrives. Packets may be lost, duplicated and reordered, and any node
//! may crash and recover.
//!
//! Every call must end with its result, unless its client crashes. If the server crashes during a call, the call may
//! end with `Err(Failure::Unknown)` instead.

use distsys::layer::*;
use distsys::service::*;
use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;

/// A node's memory, which a crash erases. Calls have arguments of type `C` and results of type `T`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Dedup<C, T> {
    // TODO: add your fields.
    types: PhantomData<(C, T)>,
}

impl<C: Value, T: Value> Dedup<C, T> {
    /// Creates the layer. You may ignore `room`: if there are more clients than that, any call is allowed to end with
    /// `Err(Failure::Unknown)`.
    pub fn new(room: u32) -> Self {
        Dedup { types: PhantomData }
    }
}

impl<C: Value, T: Value> Layer for Dedup<C, T> {
    type Implements = AtMostOnce<C, T>;
    type Uses = RequestResponse<C, T>;
    type Timer = NoTimer;
    type Stable = Disk<T>;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    /// Handles a request of the stubs. `ctx.request` passes an `Exchange` down, to be sent.
    fn on_request(&mut self, request: Exchange<C, T>, ctx: &mut Context<Self>) {
        match request {
            Exchange::Call(_) => ctx.request(request),
            Exchange::Reply { caller, result } => {
                // TODO: the server has executed a call. `result` is a `Result<T, Failure>`.
            }
        }
    }

    /// Handles a request or response that has arrived. `ctx.indicate` passes an `Exchanged` up to the stubs, which
    /// execute every `Called` that they get, and reply some time later.
    fn on_receive(&mut self, event: Exchanged<C, T>, ctx: &mut Context<Self>) {
        match event {
            Exchanged::Return(_) => ctx.indicate(event),
            Exchanged::Called { caller, args } => {
                // TODO: a request has reached the server. A `Caller` is `Copy` and `Ord`, and has the fields `client`,
                // `incarnation` (how often the client has recovered) and `number` (which of its calls since then).
            }
        }
    }

    /// Returns the node's state after a crash. `fresh` comes from `new`. The stubs have lost their unfinished work.
    fn on_recovery(fresh: Self, disk: Disk<T>, ctx: &mut Context<Self>) -> Self {
        // TODO
        fresh
    }
}

/// An entry that `ctx.store(entry)` appends to stable storage. A node may crash between any two calls on `ctx`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Entry<T> {
    // TODO: replace this variant with your own.
    Example(T),
}

/// Stable storage, which survives a crash: all entries that the node has stored, the oldest first.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<T>(Vec<Entry<T>>);

impl<T> Default for Disk<T> {
    fn default() -> Self {
        Disk(Vec::new())
    }
}

impl<T: Value> Stable for Disk<T> {
    type Change = Entry<T>;

    fn apply(&mut self, entry: Entry<T>) {
        self.0.push(entry);
    }
}
