//! The reader's layer, as the simulator sees it.

use crate::guest::{self, ask, call, give};
use crate::handle::Handle;
use crate::{operation, places};
use contract::lines;
use distsys::layer::*;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::marker::PhantomData;

/// A service whose requests and indications can cross.
pub(crate) trait Crossing:
    Service<Request: Serialize + DeserializeOwned, Indication: Serialize + DeserializeOwned>
{
}

impl<S> Crossing for S where
    S: Service<Request: Serialize + DeserializeOwned, Indication: Serialize + DeserializeOwned>
{
}

/// A layer in the reader's module that implements `S` and uses `U`.
pub(crate) struct Remote<S, U>(Handle, PhantomData<(S, U)>);

/// What a handler has done.
#[derive(Deserialize)]
struct Reaction<R, I> {
    /// Whether layers inside the reader's have exchanged effects without end.
    is_endless: bool,
    /// The indexes of the stores that begin a new step.
    late: Vec<usize>,
    effects: Vec<RemoteEffect<R, I>>,
}

#[derive(Deserialize)]
enum RemoteEffect<R, I> {
    Request(R),
    Indicate(I),
    Store(Handle),
    SetTimer(Handle, Time, Time),
    CancelTimer(Handle),
}

impl<S: Crossing, U: Crossing> Remote<S, U> {
    /// Calls a constructor that makes all nodes. `place` names its file and its scenario.
    pub(crate) fn all(place: (&str, &str), arguments: &impl Serialize) -> Vec<Self> {
        Self::all_in(places::index_of(place), arguments)
    }

    /// Calls a constructor.
    pub(crate) fn one(place: (&str, &str), arguments: &impl Serialize) -> Self {
        Self::one_in(places::index_of(place), arguments)
    }

    /// Calls the constructor of the placement with this index.
    pub(crate) fn one_in(placement: usize, arguments: &impl Serialize) -> Self {
        let node = Self::all_in(placement, arguments).pop();
        node.unwrap_or_else(|| Remote(Handle::new(None), PhantomData))
    }

    fn all_in(placement: usize, arguments: &impl Serialize) -> Vec<Self> {
        guest::begin(placement);
        give(arguments);
        let nodes: Vec<Handle> = ask(operation::NEW, 0, 0).unwrap_or_default();
        nodes.into_iter().map(|node| Remote(node, PhantomData)).collect()
    }

    /// Returns the committed data of a participant in two-phase commit.
    pub(crate) fn data(&self) -> BTreeMap<char, u64> {
        self.0.address().and_then(|node| ask(operation::READ, node, 0)).unwrap_or_default()
    }

    fn handle(
        &mut self,
        (operation, value): (u32, Option<u32>),
        given: &impl Serialize,
        ctx: &mut Context<Self>,
    ) {
        self.0.unshare();
        give(&(
            lines::listens() || grader::page::instances::is_heard(),
            ctx.me,
            ctx.clock(),
            given,
        ));
        let call = || self.0.changed(|node| ask(operation, node, value?));
        if let Some(reaction) = guest::in_event(ctx.env(), call) {
            Self::repeat(reaction, ctx);
        }
    }

    fn repeat(reaction: Reaction<U::Request, S::Indication>, ctx: &mut Context<Self>) {
        ctx.env().endless |= reaction.is_endless;
        for (index, effect) in reaction.effects.into_iter().enumerate() {
            let effect = match effect {
                RemoteEffect::Request(request) => Effect::Request(request),
                RemoteEffect::Indicate(indication) => Effect::Indicate(indication),
                RemoteEffect::Store(change) => Effect::Store(change),
                RemoteEffect::SetTimer(timer, least, end) => Effect::SetTimer(timer, least..end),
                RemoteEffect::CancelTimer(timer) => Effect::CancelTimer(timer),
            };
            ctx.repeat(effect, reaction.late.binary_search(&index).is_ok());
        }
    }

    fn facts_or_outline(&self, is_outline: bool) -> Vec<Fact> {
        let facts = self.0.address().and_then(|it| ask(operation::FACTS, it, is_outline.into()));
        facts.unwrap_or_default()
    }
}

impl<S: Crossing, U: Crossing> Layer for Remote<S, U> {
    type Implements = S;
    type Uses = U;
    type Timer = Handle;
    type Stable = Storage;
    /// The grader gives each scenario the model of the course's algorithm.
    const MODEL: Model = Model::any_links(Nodes::Byzantine, Timing::Asynchronous);

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.handle((operation::START, Some(0)), &(), ctx);
    }
    fn on_request(&mut self, request: S::Request, ctx: &mut Context<Self>) {
        self.handle((operation::REQUEST, Some(0)), &request, ctx);
    }
    fn on_receive(&mut self, indication: U::Indication, ctx: &mut Context<Self>) {
        self.handle((operation::RECEIVE, Some(0)), &indication, ctx);
    }
    fn on_timeout(&mut self, timer: Handle, ctx: &mut Context<Self>) {
        self.handle((operation::TIMEOUT, timer.address()), &(), ctx);
    }
    fn on_recovery(mut fresh: Self, storage: Storage, ctx: &mut Context<Self>) -> Self {
        fresh.handle((operation::RECOVER, storage.0.address()), &(), ctx);
        fresh
    }
    fn facts(&self) -> Vec<Fact> {
        self.facts_or_outline(false)
    }
    fn outline(&self) -> Vec<Fact> {
        self.facts_or_outline(true)
    }
    fn fits_among(&self, nodes: u32) -> bool {
        self.0.address().and_then(|node| call(operation::FITS, node, nodes)) != Some(0)
    }
}

// Derived traits would demand the same of `S` and `U`.
impl<S, U> Clone for Remote<S, U> {
    fn clone(&self) -> Self {
        Remote(self.0.clone(), PhantomData)
    }
}

impl<S, U> PartialEq for Remote<S, U> {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0
    }
}

impl<S, U> Eq for Remote<S, U> {}

impl<S, U> Hash for Remote<S, U> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.0.hash(hasher);
    }
}

impl<S, U> fmt::Debug for Remote<S, U> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// The stable storage of the reader's layer.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct Storage(Handle);

impl Default for Storage {
    fn default() -> Self {
        Storage(Handle::new(call(operation::NEW_STORAGE, 0, 0)))
    }
}

impl Stable for Storage {
    type Change = Handle;

    fn apply(&mut self, change: Handle) {
        self.0.unshare();
        self.0.changed(|storage| call(operation::APPLY, storage, change.address()?));
    }

    fn tears(changes: &[&Handle]) -> Vec<u32> {
        give(&changes);
        ask(operation::TEARS, 0, 0).unwrap_or_default()
    }
}

impl fmt::Debug for Storage {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.0.fmt(f)
    }
}
