//! The student's layer, as the simulator sees it.

use super::handle::Handle;
use super::link::{ask, or_panic};
use crate::protocol::{self, Circumstances, Effects, Event, Note, Question, Reaction, Wanted};
use contract::layer::{
    Choice, Context, Effect, Fact, Layer, Model, Nodes, Service, Stable, Timing,
};
use contract::lines::{self, Line, Noted};
use grader::foreign::note_origins;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::marker::PhantomData;
use std::mem::take;
use std::rc::Rc;
use std::sync::atomic::{AtomicU64, Ordering};

/// A service whose requests and indications can cross between the two programs.
pub trait Crossing:
    Service<Request: Serialize + DeserializeOwned, Indication: Serialize + DeserializeOwned>
{
}

impl<S> Crossing for S where
    S: Service<Request: Serialize + DeserializeOwned, Indication: Serialize + DeserializeOwned>
{
}

/// A layer in the guest that implements `S` and uses `U`.
pub struct Remote<S, U> {
    state: Handle,
    /// Its facts, if they have come with its last reaction.
    facts: Option<Rc<[Fact]>>,
    /// Nodes with the same version are equal. The simulator compares each node with what it was before its event.
    version: u64,
    /// A version from which it is known to differ.
    differs_from: Option<u64>,
    wanted: Cell<Wanted>,
    services: PhantomData<(S, U)>,
}

impl<S: Crossing, U: Crossing> Remote<S, U> {
    /// Calls the student's constructor. The catalogue also passes the place of the layer, but a guest has only one.
    pub fn one((): (), arguments: &impl Serialize) -> Self {
        let state = ask(Question::<Handle, _>::New(arguments)).unwrap_or_default();
        let (version, wanted) = (new_version(), Cell::default());
        Remote { state, facts: None, version, differs_from: None, wanted, services: PhantomData }
    }

    /// Returns the committed data of a participant in two-phase commit.
    pub fn data(&self) -> BTreeMap<char, u64> {
        ask(<Question<_>>::Data(&self.state)).unwrap_or_default()
    }

    fn handle(
        &mut self,
        event: &Event<Handle, S::Request, U::Indication>,
        ctx: &mut Context<Self>,
    ) {
        let (wants_notes, wanted) = (lines::listens(), self.wanted.take());
        let mut choices = Vec::new();
        loop {
            let (me, clock) = (ctx.me, ctx.clock());
            let circumstances = Circumstances { me, clock, choices, wants_notes, wanted };
            let question = Question::<_, (), _, _>::Handle(
                take(&mut self.state),
                event.clone(),
                circumstances,
            );
            let Some(Reaction { node, bounds, effects, notes, facts, has_changed }) = ask(question)
            else {
                return;
            };
            (self.state, self.facts) = (node, facts.map(Rc::from));
            let Some(effects) = effects else {
                choices = Self::foreseen(&bounds, ctx);
                continue;
            };
            if has_changed != Some(false) {
                self.differs_from = has_changed.map(|_| self.version);
                self.version = new_version();
            }
            for bound in bounds {
                ctx.choose(bound);
            }
            notes.into_iter().for_each(pass_on);
            return Self::repeat(or_panic(effects), ctx);
        }
    }

    /// Returns the answers that choices with these bounds would get, without making them.
    fn foreseen(bounds: &[u32], ctx: &mut Context<Self>) -> Vec<Choice> {
        let (mut env, mut effects) = (ctx.env().clone(), VecDeque::new());
        let mut trial = Context::<Self>::new(&mut env, &mut effects);
        bounds.iter().map(|&bound| Choice { bound, answer: trial.choose(bound) }).collect()
    }

    fn repeat(effects: Effects<Handle, U::Request, S::Indication>, ctx: &mut Context<Self>) {
        ctx.env().endless |= effects.is_endless;
        for (index, effect) in effects.all.into_iter().enumerate() {
            let effect = match effect {
                protocol::Effect::Request(request) => Effect::Request(request),
                protocol::Effect::Indicate(indication) => Effect::Indicate(indication),
                protocol::Effect::Store(change) => Effect::Store(change),
                protocol::Effect::SetTimer(timer, least, end) => {
                    Effect::SetTimer(timer, least..end)
                }
                protocol::Effect::CancelTimer(timer) => Effect::CancelTimer(timer),
            };
            let is_store = matches!(effect, Effect::Store(_));
            ctx.repeat(effect, is_store && effects.late.contains(&index));
        }
    }
}

fn new_version() -> u64 {
    static VERSIONS: AtomicU64 = AtomicU64::new(0);
    VERSIONS.fetch_add(1, Ordering::Relaxed)
}

/// Notes the line of an effect as if its handler had run here.
fn pass_on(Note { layer, effect, file, line, origin }: Note) {
    let line = Line { file: lasting(file), number: line };
    lines::pass_on(Noted { layer: lasting(layer), effect, line });
    note_origins(origin.as_slice());
}

fn lasting(name: String) -> &'static str {
    thread_local! {
        static NAMES: RefCell<BTreeSet<&'static str>> = const { RefCell::new(BTreeSet::new()) };
    }
    NAMES.with_borrow_mut(|names| {
        let name = names.get(&*name).copied().unwrap_or_else(|| name.leak());
        names.insert(name);
        name
    })
}

impl<S: Crossing, U: Crossing> Layer for Remote<S, U> {
    type Implements = S;
    type Uses = U;
    type Timer = Handle;
    type Stable = Storage;
    /// Not used, because the grader gives each scenario the model of its worked solution.
    const MODEL: Model = Model::any_links(Nodes::Byzantine, Timing::Asynchronous);

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.handle(&Event::Start, ctx);
    }
    fn on_request(&mut self, request: S::Request, ctx: &mut Context<Self>) {
        self.handle(&Event::Request(request), ctx);
    }
    fn on_receive(&mut self, indication: U::Indication, ctx: &mut Context<Self>) {
        self.handle(&Event::Receive(indication), ctx);
    }
    fn on_timeout(&mut self, timer: Handle, ctx: &mut Context<Self>) {
        self.handle(&Event::Timeout(timer), ctx);
    }
    fn on_recovery(mut fresh: Self, storage: Storage, ctx: &mut Context<Self>) -> Self {
        fresh.handle(&Event::Recover(storage.0), ctx);
        fresh
    }
    fn facts(&self) -> Vec<Fact> {
        self.wanted.update(|wanted| Wanted { facts: true, ..wanted });
        let known = self.facts.as_deref().map(<[Fact]>::to_vec);
        known.or_else(|| ask(<Question<_>>::Facts(&self.state))).unwrap_or_default()
    }
    fn outline(&self) -> Vec<Fact> {
        ask(<Question<_>>::Outline(&self.state)).unwrap_or_default()
    }
    fn fits_among(&self, nodes: u32) -> bool {
        ask(<Question<_>>::Fits(&self.state, nodes)).unwrap_or(true)
    }
}

// Derived traits would demand the same of `S` and `U`.
impl<S, U> Clone for Remote<S, U> {
    fn clone(&self) -> Self {
        let (state, facts) = (self.state.clone(), self.facts.clone());
        Remote { state, facts, wanted: self.wanted.clone(), ..*self }
    }
}

impl<S, U> PartialEq for Remote<S, U> {
    fn eq(&self, other: &Self) -> bool {
        for node in [self, other] {
            node.wanted.update(|wanted| Wanted { facts: true, comparison: true, ..wanted });
        }
        let differs =
            self.differs_from == Some(other.version) || other.differs_from == Some(self.version);
        self.version == other.version || !differs && self.state == other.state
    }
}

impl<S, U> Eq for Remote<S, U> {}

impl<S, U> Hash for Remote<S, U> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.wanted.update(|wanted| Wanted { hash: true, ..wanted });
        self.state.hash(hasher);
    }
}

impl<S, U> fmt::Debug for Remote<S, U> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.state.fmt(f)
    }
}

/// The stable storage of the student's layer.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct Storage(Handle);

impl Default for Storage {
    fn default() -> Self {
        Storage(ask(<Question<Handle>>::NewStorage).unwrap_or_default())
    }
}

impl Stable for Storage {
    type Change = Handle;

    fn apply(&mut self, change: Handle) {
        self.0 = ask(<Question<_>>::Apply(take(&mut self.0), change)).unwrap_or_default();
    }

    fn tears(changes: &[&Handle]) -> Vec<u32> {
        ask(<Question<_>>::Tears(changes.to_vec())).unwrap_or_default()
    }
}

impl fmt::Debug for Storage {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.0.fmt(f)
    }
}
