//! Makes the committed data of a participant observable.

use contract::layer::*;
use contract::queue::Queue;
use properties::committed_data;
use std::collections::BTreeMap;
use std::fmt;
use std::hash::{Hash, Hasher};

/// A node that also reports its data as a fact. In all other respects it is the node itself.
#[derive(Clone)]
pub struct Readable<N> {
    node: N,
    data: fn(&N) -> BTreeMap<char, u64>,
    is_reporting: bool,
}

impl<N: Layer> Readable<N> {
    /// Wraps a node, whose committed data `data` returns.
    pub fn new(node: N, data: fn(&N) -> BTreeMap<char, u64>) -> Self {
        Readable { node, data, is_reporting: true }
    }

    pub(super) fn reporting(self, is_reporting: bool) -> Self {
        Readable { is_reporting, ..self }
    }

    /// Runs a handler of the node, and passes on its effects.
    fn run<T>(ctx: &mut Context<Self>, handler: impl FnOnce(&mut Context<N>) -> T) -> T {
        let mut effects = Queue::default();
        let result = effects.run(ctx.env(), handler);
        while let Some(effect) = effects.next_for(ctx) {
            match effect {
                Effect::Request(request) => ctx.request(request),
                Effect::Indicate(indication) => ctx.indicate(indication),
                Effect::Store(change) => ctx.store(change),
                Effect::SetTimer(timer, after) => ctx.set_timer(timer, after),
                Effect::CancelTimer(timer) => ctx.cancel_timer(timer),
            }
        }
        result
    }
}

impl<N: Layer> Layer for Readable<N> {
    type Implements = N::Implements;
    type Uses = N::Uses;
    type Timer = N::Timer;
    type Stable = N::Stable;
    const MODEL: Model = N::MODEL;

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        Self::run(ctx, |ctx| self.node.on_start(ctx));
    }
    fn on_request(&mut self, request: RequestOf<N>, ctx: &mut Context<Self>) {
        Self::run(ctx, |ctx| self.node.on_request(request, ctx));
    }
    fn on_receive(&mut self, indication: Indication<N::Uses>, ctx: &mut Context<Self>) {
        Self::run(ctx, |ctx| self.node.on_receive(indication, ctx));
    }
    fn on_timeout(&mut self, timer: N::Timer, ctx: &mut Context<Self>) {
        Self::run(ctx, |ctx| self.node.on_timeout(timer, ctx));
    }
    fn on_recovery(fresh: Self, stable: N::Stable, ctx: &mut Context<Self>) -> Self {
        let node = Self::run(ctx, |ctx| N::on_recovery(fresh.node, stable, ctx));
        Readable { node, ..fresh }
    }
    fn facts(&self) -> Vec<Fact> {
        let mut facts = self.node.facts();
        if self.is_reporting {
            facts.push(committed_data::fact(&(self.data)(&self.node)));
        }
        facts
    }
}

impl<N: PartialEq> PartialEq for Readable<N> {
    fn eq(&self, other: &Self) -> bool {
        self.node == other.node
    }
}
impl<N: Eq> Eq for Readable<N> {}
impl<N: Hash> Hash for Readable<N> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.node.hash(state);
    }
}
impl<N: fmt::Debug> fmt::Debug for Readable<N> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.node.fmt(f)
    }
}
