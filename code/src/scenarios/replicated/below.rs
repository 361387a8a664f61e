//! Layers below and above replicated state machines that guarantee no more than their services
//! require.

use algorithms::replication::updates::Pinning;
use contract::layer::*;
use contract::service::*;
use std::collections::BTreeSet;
use std::marker::PhantomData;

/// Best-effort broadcast without any effort: sends each message once to every node, over links that
/// lose and duplicate packets.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct SendOnce<M> {
    nodes: u32,
    messages: PhantomData<M>,
}

impl<M> SendOnce<M> {
    /// Creates the layer for a system of this size.
    pub(super) const fn new(nodes: u32) -> Self {
        SendOnce { nodes, messages: PhantomData }
    }
}

impl<M: Value> Layer for SendOnce<M> {
    type Implements = BestEffortBroadcast<M>;
    type Uses = FairLossLink<M>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        for node in NodeId::all(self.nodes) {
            ctx.send(node, msg.clone());
        }
    }

    /// Delivers the message, which may be a duplicate.
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<M>, ctx: &mut Context<Self>) {
        ctx.deliver(from, msg);
    }

    /// Crash-stop: a node that recovers starts anew.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// Client of a notice board that removes only notes which it has seen there.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct SeenFirst<S> {
    seen: BTreeSet<u32>,
    board: PhantomData<S>,
}

impl<S> SeenFirst<S> {
    /// Creates a client that has seen no note.
    pub(super) const fn new() -> Self {
        SeenFirst { seen: BTreeSet::new(), board: PhantomData }
    }
}

impl<S: Machine<Update = Pinning>> Layer for SeenFirst<S> {
    type Implements = ReplicatedState<S>;
    type Uses = ReplicatedState<S>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    /// Passes a request on, unless it removes a note that was not seen.
    fn on_request(&mut self, Perform(update): Perform<Pinning>, ctx: &mut Context<Self>) {
        let known = match &update {
            Pinning::Pin(_) => true,
            Pinning::Unpin(note) => self.seen.contains(note),
        };
        if known {
            ctx.request(Perform(update));
        }
    }

    /// Remembers new notes.
    fn on_receive(&mut self, applied: Applied<Pinning, S>, ctx: &mut Context<Self>) {
        if let Pinning::Pin(note) = applied.update {
            self.seen.insert(note);
        }
        ctx.indicate(applied);
    }

    /// Crash-stop: a node that recovers starts anew.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
