//! A student's node, which can take back its last event.
//!
//! Only the judge can answer a free choice, and a handler cannot wait for it. So the handler goes on with a guess, and
//! gets the event again once the answers are known. To copy the node before each event would make a long run quadratic.

use contract::layer::{
    Choices, Context, Effect, Env, Indication, Layer, NodeId, Reading, RequestOf,
};
use std::collections::VecDeque;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The greatest number of events between two copies of a node.
const EVENTS_PER_COPY: usize = 64;

pub(super) enum Input<N: Layer> {
    Start,
    Request(RequestOf<N>),
    Receive(Indication<N::Uses>),
    Timeout(N::Timer),
    Recover(N::Stable),
}

pub(super) struct Event<N: Layer> {
    pub(super) input: Input<N>,
    pub(super) me: NodeId,
    pub(super) clock: Reading,
    pub(super) choices: Choices,
}

impl<N: Layer> Event<N> {
    pub(super) fn env(&self) -> Env {
        Env::new(self.me, self.clock, self.choices.clone())
    }

    /// Calls the handler. Returns the effects, and the indexes of the stores that begin a new step.
    pub(super) fn happen(&self, layer: &mut N, env: &mut Env) -> (VecDeque<Effect<N>>, Vec<usize>) {
        let mut effects = VecDeque::new();
        let mut ctx = Context::new(env, &mut effects);
        match &self.input {
            Input::Start => layer.on_start(&mut ctx),
            Input::Request(request) => layer.on_request(request.clone(), &mut ctx),
            Input::Receive(indication) => layer.on_receive(indication.clone(), &mut ctx),
            Input::Timeout(timer) => layer.on_timeout(timer.clone(), &mut ctx),
            Input::Recover(stable) => {
                *layer = N::on_recovery(layer.clone(), stable.clone(), &mut ctx);
            }
        }
        let late = ctx.into_late_stores();
        (effects, late)
    }
}

/// It is compared, hashed and printed as its layer is.
#[derive(Clone)]
pub(super) struct Node<N: Layer> {
    pub(super) layer: N,
    copy: Rc<N>,
    events_since_copy: Vec<Rc<Event<N>>>,
}

impl<N: Layer> Node<N> {
    pub(super) fn new(layer: N) -> Self {
        Node { copy: Rc::new(layer.clone()), layer, events_since_copy: Vec::new() }
    }

    /// Confirms the event that the layer has just handled.
    pub(super) fn confirm(mut self, event: Event<N>) -> Self {
        if self.events_since_copy.len() == EVENTS_PER_COPY {
            return Node::new(self.layer);
        }
        self.events_since_copy.push(Rc::new(event));
        self
    }

    /// Returns the node as it was after the last confirmed event.
    pub(super) fn take_back(self) -> Self {
        let mut layer = Rc::unwrap_or_clone(self.copy);
        for event in self.events_since_copy {
            event.happen(&mut layer, &mut event.env());
        }
        Node::new(layer)
    }
}

impl<N: Layer> PartialEq for Node<N> {
    fn eq(&self, other: &Self) -> bool {
        self.layer == other.layer
    }
}

impl<N: Layer> Eq for Node<N> {}

impl<N: Layer> Hash for Node<N> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.layer.hash(hasher);
    }
}

impl<N: Layer> fmt::Debug for Node<N> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.layer.fmt(f)
    }
}
