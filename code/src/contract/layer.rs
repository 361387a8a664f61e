//! The contract between algorithms and runtimes: layers, and the context through which they act.
//!
//! A layer is one algorithm. Its handlers change its own state and ask for effects. A runtime (the
//! simulator, the model checker, sockets, the browser) carries out the effects. Handlers do nothing
//! else.

pub use crate::choices::{Choice, Choices};
pub use crate::facts::Fact;
use crate::facts::FactValue;
#[cfg(feature = "lines")]
use crate::lines;
pub use crate::model::{Links, Model, Nodes, Timing};
pub use crate::node::{MICROS, MILLIS, NodeId, PerNode, Reading, SECONDS, Time, names};
use crate::service::{AtLeast, Broadcast, Deliver, SendTo};
pub use crate::stable::{Stable, log_tears};
use crate::stack::Stack;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;
use std::fmt::Debug;
use std::hash::Hash;
use std::ops::Range;

/// A plain value that can be copied, compared, hashed and printed.
pub trait Value: Clone + Debug + Eq + Hash + 'static {}
impl<T: Clone + Debug + Eq + Hash + 'static> Value for T {}

/// A service that one layer offers to the layer above: its requests and its indications.
pub trait Service: 'static {
    /// Requests from the layer above.
    type Request: Value;
    /// Indications to the layer above.
    type Indication: Value;
}
/// Requests to the service `S`.
pub type Request<S> = <S as Service>::Request;
/// Indications of the service `S`.
pub type Indication<S> = <S as Service>::Indication;

/// An algorithm, written against the service below it.
pub trait Layer: Value {
    /// The service that this algorithm provides.
    type Implements: Service;
    /// The service on which this algorithm is built.
    type Uses: Service;
    /// Names of the timers.
    type Timer: Value;
    /// State on stable storage; `()` if there is none.
    type Stable: Stable;
    /// The system model under which it keeps its guarantees.
    const MODEL: Model;

    /// Handles the start of the node.
    fn on_start(&mut self, _ctx: &mut Context<Self>) {}
    /// Handles a request from the layer above.
    fn on_request(&mut self, request: Request<Self::Implements>, ctx: &mut Context<Self>);
    /// Handles an indication from the layer below.
    fn on_receive(&mut self, indication: Indication<Self::Uses>, ctx: &mut Context<Self>);
    /// Handles the end of a timer.
    fn on_timeout(&mut self, _timer: Self::Timer, _ctx: &mut Context<Self>) {}
    /// Handles the recovery from a crash: returns the node's new state, given `fresh` (the node as
    /// it was first built) and the content of its `stable` storage. `on_start` is not called again.
    fn on_recovery(fresh: Self, stable: Self::Stable, ctx: &mut Context<Self>) -> Self;

    /// Returns the observable part of the state, for properties and pictures. Layers do not read
    /// it.
    fn facts(&self) -> Vec<Fact> {
        Vec::new()
    }
    /// Returns the facts without lists, which can be long, for callers that ask often.
    fn outline(&self) -> Vec<Fact> {
        let is_short = |fact: &Fact| !matches!(fact.value, FactValue::List(_));
        self.facts().into_iter().filter(is_short).collect()
    }
    /// Returns whether the layer can run among this many nodes. A simulated world refuses one that was built for another
    /// number, because it would silently leave nodes out, or take a minority for a majority.
    fn fits_among(&self, _nodes: u32) -> bool {
        true
    }

    /// Whether a request that is repeated, at any node, takes effect only once. A cluster's prompt then retries.
    const RECOGNISES_RETRIES: bool = false;
    /// Returns why a request will never get an indication, if that is certain by now. A cluster passes this on to its client.
    fn refusal(
        &self,
        _request: &<Self::Implements as Service>::Request,
    ) -> Option<crate::service::Refusal> {
        None
    }

    /// Puts this layer on top of `lower`, which must implement a service at least as strong as the
    /// one used here.
    fn over<L: Layer>(self, lower: L) -> Stack<Self, L>
    where
        L::Implements: AtLeast<Self::Uses>,
    {
        Stack::new(self, lower)
    }
}

/// Changes of the stable storage of the layer `L`.
pub type Change<L> = <<L as Layer>::Stable as Stable>::Change;

/// Requests of the layer `L` to the service below it.
pub type LowerRequest<L> = Request<<L as Layer>::Uses>;
/// Indications of the layer `L` to the layer above it.
pub type IndicationOf<L> = Indication<<L as Layer>::Implements>;
/// Requests to the layer `L` from the layer above it.
pub type RequestOf<L> = Request<<L as Layer>::Implements>;

/// Uninhabited type, for layers without timers, requests or changes of stable storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Never {}
/// Timer type of a layer without timers.
pub type NoTimer = Never;

/// An effect that a handler asks for. A runtime carries out the effects in order, and the node may
/// crash before any of them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Effect<L: Layer> {
    /// Send a request to the service below.
    Request(LowerRequest<L>),
    /// Send an indication to the layer above.
    Indicate(IndicationOf<L>),
    /// Change the stable storage, before any later effect.
    Store(Change<L>),
    /// Set a timer to a duration within the range, measured on the local monotonic clock. Replaces
    /// a timer of the same name.
    SetTimer(L::Timer, Range<Time>),
    /// Cancel the timer, if it is set.
    CancelTimer(L::Timer),
}

/// Environment that a runtime provides to a node for one event.
#[derive(Clone, Debug)]
pub struct Env {
    /// The node's name.
    pub me: NodeId,
    /// Reading of the node's clocks.
    pub clock: Reading,
    /// The node's free choices.
    pub choices: Choices,
    /// Set when layers of this node exchange effects without end. The run then ends in an error.
    pub endless: bool,
    /// Number of stores in each atomic step of stable storage except the last; empty if all stores
    /// of the event are one step. Set by [`step`](crate::step::step).
    pub steps: VecDeque<usize>,
}

impl Env {
    /// Creates the environment for an event at `me`, with this clock reading and these choices.
    pub fn new(me: NodeId, clock: Reading, choices: Choices) -> Self {
        Env { me, clock, choices, endless: false, steps: VecDeque::new() }
    }
}

/// A handler's access to the runtime: the node's name, its clocks, and the effects to ask for.
pub struct Context<'a, L: Layer> {
    /// Name of this node.
    pub me: NodeId,
    pub(crate) env: &'a mut Env,
    pub(crate) effects: &'a mut VecDeque<Effect<L>>,
    /// Whether the handler has sent a request or an indication since its last store.
    pub(crate) has_sent: bool,
    /// Whether the handler has asked for a store.
    pub(crate) has_stored: bool,
    /// Indexes in `effects` of the stores that follow a request or an indication.
    pub(crate) late: Vec<usize>,
}

impl<'a, L: Layer> Context<'a, L> {
    /// Creates a context that adds effects to `effects`. Only runtimes need it.
    pub fn new(env: &'a mut Env, effects: &'a mut VecDeque<Effect<L>>) -> Self {
        Context { me: env.me, env, effects, has_sent: false, has_stored: false, late: Vec::new() }
    }
    /// Returns the environment of this event, for a node that runs another node inside it.
    pub fn env(&mut self) -> &mut Env {
        self.env
    }
    /// Returns the reading of this node's clocks at the start of the event.
    pub fn clock(&self) -> Reading {
        self.env.clock
    }
    /// Makes a free choice in `0..n`, for randomised algorithms. Panics if `n` is 0.
    pub fn choose(&mut self, n: u32) -> u32 {
        self.env.choices.choose(n)
    }
    /// Runs `event` for a layer inside this one. Returns its result and the effects that the inner
    /// layer asked for, which this layer must pass on.
    pub fn inside<I: Layer, T>(
        &mut self,
        event: impl FnOnce(&mut Context<I>) -> T,
    ) -> (T, VecDeque<Effect<I>>) {
        let mut effects = VecDeque::new();
        (event(&mut Context::new(self.env, &mut effects)), effects)
    }
    #[track_caller]
    fn ask(&mut self, effect: Effect<L>) {
        #[cfg(feature = "lines")]
        lines::note(&effect);
        self.effects.push_back(effect);
    }
    /// Returns the indexes of the stores that begin a new step, for a runtime that passes the effects to [`Self::repeat`].
    #[doc(hidden)]
    pub fn into_late_stores(self) -> Vec<usize> {
        self.late
    }
    /// Asks for an effect that a handler has asked for in another context. It is not noted again.
    #[doc(hidden)]
    pub fn repeat(&mut self, effect: Effect<L>, is_late_store: bool) {
        if is_late_store {
            self.late.push(self.effects.len());
        }
        self.has_stored |= matches!(effect, Effect::Store(_));
        self.effects.push_back(effect);
    }
    /// Sends a request to the service below.
    #[track_caller]
    pub fn request(&mut self, request: Request<L::Uses>) {
        self.has_sent = true;
        self.ask(Effect::Request(request));
    }
    /// Sends an indication to the layer above.
    #[track_caller]
    pub fn indicate(&mut self, indication: Indication<L::Implements>) {
        self.has_sent = true;
        self.ask(Effect::Indicate(indication));
    }
    /// Sends `msg` to the node `to`, over the link below.
    #[track_caller]
    pub fn send<M>(&mut self, to: NodeId, msg: impl Into<M>)
    where
        Request<L::Uses>: From<SendTo<M>>,
    {
        self.request(SendTo { to, msg: msg.into() }.into());
    }
    /// Broadcasts `msg` to all nodes, over the broadcast below.
    #[track_caller]
    pub fn broadcast<M>(&mut self, msg: impl Into<M>)
    where
        Request<L::Uses>: From<Broadcast<M>>,
    {
        self.request(Broadcast { msg: msg.into() }.into());
    }
    /// Delivers `msg` from the node `from` to the layer above.
    #[track_caller]
    pub fn deliver<M>(&mut self, from: NodeId, msg: M)
    where
        Indication<L::Implements>: From<Deliver<M>>,
    {
        self.indicate(Deliver { from, msg }.into());
    }
    /// Changes the stable storage, before any later effect.
    ///
    /// All stores of one event form one atomic step, even if they come from different layers: a
    /// crash happens before all of them or after all of them. The exception is a store that follows
    /// a request or an indication within the same call of a handler. It begins a new step, so the
    /// node can crash in between: the message has been sent, but the node does not remember it.
    /// Therefore, store first and then send.
    #[track_caller]
    pub fn store(&mut self, change: Change<L>) {
        if std::mem::take(&mut self.has_sent) {
            self.late.push(self.effects.len());
        }
        self.has_stored = true;
        self.ask(Effect::Store(change));
    }
    /// Sets `timer` to a duration within `after`, in nanoseconds of local time. Replaces a timer of
    /// the same name.
    #[track_caller]
    pub fn set_timer(&mut self, timer: L::Timer, after: Range<Time>) {
        self.ask(Effect::SetTimer(timer, after));
    }
    /// Cancels `timer`, if it is set.
    #[track_caller]
    pub fn cancel_timer(&mut self, timer: L::Timer) {
        self.ask(Effect::CancelTimer(timer));
    }
}
