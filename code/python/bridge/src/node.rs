//! A Python node as a layer.

use crate::host;
use crate::pickled::{Disk, Item, Pickled, Timer};
use crate::reaction::{Call, Effect, Event, Observed, Outcome, observed};
use distsys::layer::{Context, Env, Fact, Layer, Model, NodeId, Nodes, Reading, Service, Timing};
use distsys::scenarios::{AnyWorld, OpenWorld};
use distsys::service::{Broadcast, Deliver, SendTo};
use grader::foreign::{Origin, is_in_a_run, note_origins, raise, stop_storm, wants_origins};
use problems::{Given, Role};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::cell::Cell;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::marker::PhantomData;
use std::rc::Rc;

/// The number of events after which the host is asked whether a run has taken too long.
const BUSY: u64 = 512;

thread_local! {
    /// The number of nodes in the world that is being opened.
    static NODES: Cell<u32> = const { Cell::new(0) };
    /// The numbers of events and of requests since a world was last opened.
    static PLAYED: Cell<(u64, u64)> = const { Cell::new((0, 0)) };
    /// The line of the last exception, and the only line whose exceptions count, if any.
    static RAISED_IN: Cell<Option<u32>> = const { Cell::new(None) };
    static WANTED_LINE: Cell<Option<u32>> = const { Cell::new(None) };
}

/// Runs `act` so that only exceptions in the line of the last one count. Otherwise, the shrinker could exchange one
/// mistake for another.
pub(crate) fn with_same_exception<T>(act: impl FnOnce() -> T) -> T {
    WANTED_LINE.set(RAISED_IN.get());
    let result = act();
    WANTED_LINE.set(None);
    result
}

pub(crate) fn forget_exception() {
    RAISED_IN.set(None);
}

/// Ends a run after an exception.
fn fail(env: &mut Env, message: &str, line: u32) {
    RAISED_IN.set(Some(line));
    match WANTED_LINE.get() {
        Some(wanted) if wanted != line => env.endless = true,
        _ => raise(env, &format!("{message} (line {line})")),
    }
}

/// Opens a world whose nodes know how many they are. Some scenarios do not tell their nodes, so a first world, in
/// which they do nothing, is opened to count them.
pub(crate) fn open(world: &OpenWorld) -> Result<Box<dyn AnyWorld>, String> {
    NODES.set(0);
    NODES.set(world()?.beginning(0).nodes);
    PLAYED.set((0, 0));
    world()
}

/// A layer that implements the service `S`, and uses the service `U`.
pub(crate) struct Python<S, U> {
    /// The number of nodes, or 0 if this one does nothing.
    nodes: u32,
    /// What a practice problem tells the node, and the same as JSON.
    given: Option<(Rc<Given>, Rc<str>)>,
    state: Option<Pickled>,
    pub(crate) observed: Rc<Observed>,
    services: PhantomData<(S, U)>,
}

/// A service that a Python node can implement.
pub(crate) trait Upper: Service<Request: Serialize, Indication: DeserializeOwned> {}
impl<S: Service<Request: Serialize, Indication: DeserializeOwned>> Upper for S {}

/// A service that a Python node can use.
pub(crate) trait Lower: Service<Request: Carries, Indication = Deliver<Pickled>> {}
impl<S: Service<Request: Carries, Indication = Deliver<Pickled>>> Lower for S {}

/// A request that carries a packet.
pub(crate) trait Carries {
    fn of(to: NodeId, msg: Pickled) -> Self;
}

impl Carries for SendTo<Pickled> {
    fn of(to: NodeId, msg: Pickled) -> Self {
        SendTo { to, msg }
    }
}

impl Carries for Broadcast<Pickled> {
    fn of(_: NodeId, msg: Pickled) -> Self {
        Broadcast { msg }
    }
}

impl<S: Upper, U: Lower> Python<S, U> {
    pub(crate) fn new() -> Self {
        let (given, state, observed) = (None, None, Rc::default());
        Python { nodes: NODES.get(), given, state, observed, services: PhantomData }
    }

    /// Creates a node of a practice problem.
    pub(crate) fn given(given: Given) -> Self {
        let json = serde_json::to_string(&given).unwrap_or_default().into();
        let nodes = if given.role == Role::Absent { 0 } else { NODES.get() };
        Python { nodes, given: Some((Rc::new(given), json)), ..Python::new() }
    }

    fn clock(&self, ctx: &Context<Self>) -> Reading {
        let origin = self.given.as_ref().map_or(0, |(it, _)| it.clock_origin);
        let Reading { monotonic, earliest, latest } = ctx.clock();
        Reading {
            monotonic: monotonic + origin,
            earliest: earliest + origin,
            latest: latest + origin,
        }
    }

    fn handle(&mut self, event: Event, ctx: &mut Context<Self>) {
        if self.nodes == 0 {
            return;
        }
        if is_in_a_run() && is_too_late(&event) {
            return stop_storm(ctx.env());
        }
        let (nodes, state) = (self.nodes, self.state.clone());
        let given = self.given.as_ref().map(|(_, json)| Rc::clone(json));
        let mut call = Call { me: ctx.me, nodes, given, state, event, choices: Vec::new() };
        loop {
            let reaction = call.reaction(self.clock(ctx));
            match &reaction.outcome {
                Outcome::Choose(bound) => call.choices.push(ctx.choose(*bound)),
                Outcome::Raised(message, line) => return fail(ctx.env(), message, *line),
                Outcome::Done(new, effects) => {
                    if let Some((state, json)) = new {
                        self.state = Some(reaction.values[*state].clone());
                        self.observed = observed(&reaction.values[*json]);
                    }
                    if wants_origins() {
                        note_origins(&host::ask::<Vec<Origin>>(&["origins"], &[]));
                    }
                    return effects.iter().for_each(|it| Self::ask_for(it, &reaction.values, ctx));
                }
            }
        }
    }

    fn ask_for(effect: &Effect, values: &[Pickled], ctx: &mut Context<Self>) {
        let value = |index: usize| values[index].clone();
        match *effect {
            Effect::Send(to, packet) => ctx.request(Carries::of(to, value(packet))),
            Effect::Indicate(ref indication) => match S::Indication::deserialize(indication) {
                Ok(indication) => ctx.indicate(indication),
                Err(error) => raise(ctx.env(), &format!("it indicates {indication}: {error}")),
            },
            Effect::Store(key, content) => ctx.store(Item(value(key), value(content))),
            Effect::SetTimer(timer, least, most) => ctx.set_timer(Timer(value(timer)), least..most),
            Effect::CancelTimer(timer) => ctx.cancel_timer(Timer(value(timer))),
        }
    }
}

/// Counts an event, and returns whether the host finds that its run has taken too long.
fn is_too_late(event: &Event) -> bool {
    let (events, requests) = PLAYED.get();
    PLAYED.set((events + 1, requests + u64::from(matches!(event, Event::Request(_)))));
    events > 0 && events % BUSY == 0 && host::ask(&("too long?", events == BUSY, requests), &[])
}

impl<S: Upper, U: Lower> Layer for Python<S, U> {
    type Implements = S;
    type Uses = U;
    type Timer = Timer;
    type Stable = Disk;
    /// Not used, because each scenario gets the model of its worked solution or of its problem.
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.handle(Event::Start, ctx);
    }
    fn on_request(&mut self, request: S::Request, ctx: &mut Context<Self>) {
        self.handle(Event::Request(serde_json::to_string(&request).unwrap_or_default()), ctx);
    }
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Pickled>, ctx: &mut Context<Self>) {
        self.handle(Event::Receive(from, msg), ctx);
    }
    fn on_timeout(&mut self, Timer(timer): Timer, ctx: &mut Context<Self>) {
        self.handle(Event::Timeout(timer), ctx);
    }
    fn on_recovery(mut fresh: Self, disk: Disk, ctx: &mut Context<Self>) -> Self {
        if fresh.given.as_ref().is_some_and(|(it, _)| it.role == Role::DesignUntilCrash) {
            fresh.nodes = 0;
        }
        fresh.handle(Event::Recover(disk), ctx);
        fresh
    }
    fn facts(&self) -> Vec<Fact> {
        self.given.as_ref().map_or(&self.observed.facts, |(it, _)| &it.facts).clone()
    }
}

// These are not derived, because the services would then need them, too.
impl<S, U> Clone for Python<S, U> {
    fn clone(&self) -> Self {
        let (given, state) = (self.given.clone(), self.state.clone());
        Python { given, state, observed: Rc::clone(&self.observed), ..*self }
    }
}
impl<S, U> PartialEq for Python<S, U> {
    fn eq(&self, other: &Self) -> bool {
        self.state == other.state
    }
}
impl<S, U> Eq for Python<S, U> {}
impl<S, U> Hash for Python<S, U> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.state.hash(hasher);
    }
}

/// Prints the node's attributes as the fields of a struct, which hints and labs can take apart.
impl<S, U> fmt::Debug for Python<S, U> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "Python {{\n{}}}", self.state.as_ref().map_or("", Pickled::text))
    }
}
