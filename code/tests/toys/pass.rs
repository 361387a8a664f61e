//! Layers that pass on messages.

use crate::puppet::Log;
use contract::layer::*;
use contract::service::{Deliver, FairLossLink, SendTo};
use std::marker::PhantomData;

/// Layer that passes on and counts all messages, without allocating memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pass<M> {
    /// Number of messages passed on.
    pub count: u64,
    messages: PhantomData<M>,
}

impl<M> Pass<M> {
    /// Creates a layer that has passed on no message yet.
    pub fn new() -> Self {
        Pass { count: 0, messages: PhantomData }
    }
}

impl<M> Default for Pass<M> {
    fn default() -> Self {
        Pass::new()
    }
}

impl<M: Value> Layer for Pass<M> {
    type Implements = FairLossLink<M>;
    type Uses = FairLossLink<M>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, request: SendTo<M>, ctx: &mut Context<Self>) {
        self.count += 1;
        ctx.request(request);
    }
    fn on_receive(&mut self, indication: Deliver<M>, ctx: &mut Context<Self>) {
        self.count += 1;
        ctx.indicate(indication);
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// Layer that stores a note before it passes on a request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Scribe<M>(PhantomData<M>);

impl<M> Scribe<M> {
    /// Creates a scribe.
    pub fn new() -> Self {
        Scribe(PhantomData)
    }
}

/// The note that a [`Scribe`] stores.
pub const NOTE: u32 = 1000;

impl<M: Value> Layer for Scribe<M> {
    type Implements = FairLossLink<M>;
    type Uses = FairLossLink<M>;
    type Timer = NoTimer;
    type Stable = Log;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, request: SendTo<M>, ctx: &mut Context<Self>) {
        ctx.store(NOTE);
        ctx.request(request);
    }
    fn on_receive(&mut self, indication: Deliver<M>, ctx: &mut Context<Self>) {
        ctx.indicate(indication);
    }
    fn on_recovery(fresh: Self, _: Log, _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// Layer that plays ping-pong: each ball comes back with one bounce less.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Player;

impl Layer for Player {
    type Implements = FairLossLink<u64>;
    type Uses = FairLossLink<u64>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, SendTo { to, msg }: SendTo<u64>, ctx: &mut Context<Self>) {
        ctx.send(to, msg);
    }
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<u64>, ctx: &mut Context<Self>) {
        match msg.checked_sub(1) {
            Some(bounces) => ctx.send(from, bounces),
            None => ctx.deliver(from, msg),
        }
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
