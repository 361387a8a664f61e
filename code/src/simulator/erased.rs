//! Type-erased nodes, for which the simulator is compiled only once.
//!
//! Packets, timers, changes, requests and indications are type-erased as well. They are printed, compared and
//! hashed like the original values, so a run of erased nodes has exactly the same trace as a run of the original
//! nodes.

use crate::Node;
use crate::script::Script;
use crate::trace::{Terms, Text, Trace};
use crate::trace_text::Translation;
use crate::world::World;
use crate::{FaultMenu, RunError};
use contract::layer::*;
use contract::queue::Queue;
use contract::service::{Deliver, FairLossLink, SendTo};
use std::any::Any;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::marker::PhantomData;
use std::rc::Rc;

/// A type-erased node.
pub struct Erased(Box<dyn AnyNode>);

impl Erased {
    /// Erases the type of a node.
    pub fn new<N: Node>(node: N) -> Self {
        Erased(Box::new(Host { node, effects: Queue::default() }))
    }
}

/// A type-erased value, such as a packet, a timer or a request.
#[derive(Clone)]
pub struct AnyValue(Rc<dyn Erase>);

impl AnyValue {
    /// Erases the type of a value.
    pub fn new<T: Value>(value: T) -> Self {
        AnyValue(Rc::new(value))
    }
    /// Returns the value if its type is `T`.
    pub fn get<T: 'static>(&self) -> Option<&T> {
        self.0.any().downcast_ref()
    }
    /// Returns whether this is the type of the value.
    pub fn has_type(&self, id: std::any::TypeId) -> bool {
        self.0.any().type_id() == id
    }
    /// Returns the value as a `T`. Panics for other types, which does not happen because nodes only
    /// get values of their own types.
    fn take<T: Value>(self) -> T {
        let value = self.0.any_rc().downcast().expect("a node gets back what it made");
        Rc::unwrap_or_clone(value)
    }
}

/// Service whose requests and indications are type-erased.
pub struct AnyService;
impl Service for AnyService {
    type Request = AnyValue;
    type Indication = AnyValue;
}

/// Terms of a trace that knows only the types of the service `S`.
pub struct ServiceTerms<S>(PhantomData<S>);
impl<S: Service> Terms for ServiceTerms<S> {
    type Request = S::Request;
    type Indication = S::Indication;
    type Packet = AnyValue;
    type Timer = AnyValue;
    type Change = AnyChange;
}

// Implemented by hand, because the derives of a trace require these traits, and deriving them here
// would require them of `S`.
impl<S> Clone for ServiceTerms<S> {
    fn clone(&self) -> Self {
        ServiceTerms(PhantomData)
    }
}
impl<S> PartialEq for ServiceTerms<S> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
impl<S> Eq for ServiceTerms<S> {}
impl<S> Hash for ServiceTerms<S> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
impl<S> fmt::Debug for ServiceTerms<S> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("Words")
    }
}

impl Trace<Erased> {
    /// Returns the trace with the types of the service `S`, which the nodes must implement.
    pub fn of_service<S: Service>(&self) -> Trace<ServiceTerms<S>> {
        self.translated::<ServiceTerms<S>, ServiceTerms<S>>()
    }
}

impl Trace<ServiceTerms<AnyService>> {
    /// Restores the types of the requests and indications, which must be those of `S`.
    pub fn as_service<S: Service>(&self) -> Trace<ServiceTerms<S>> {
        self.translated::<ServiceTerms<S>, ServiceTerms<S>>()
    }
}

impl<S: Service, V> Translation<V, ServiceTerms<S>> for ServiceTerms<S>
where
    V: Terms<
            Request = AnyValue,
            Indication = AnyValue,
            Packet = AnyValue,
            Timer = AnyValue,
            Change = AnyChange,
        >,
{
    fn request(request: &AnyValue) -> S::Request {
        request.clone().take()
    }
    fn indication(indication: &AnyValue) -> S::Indication {
        indication.clone().take()
    }
    fn packet(packet: &AnyValue) -> AnyValue {
        packet.clone()
    }
    fn timer(timer: &AnyValue) -> AnyValue {
        timer.clone()
    }
    fn change(change: &AnyChange) -> AnyChange {
        change.clone()
    }
}

impl<N: Node> Trace<N> {
    /// Returns the trace with only the types of the nodes' service, as the guarantees of scenarios read it.
    pub fn erased_below(&self) -> Trace<ServiceTerms<N::Implements>> {
        self.translated::<_, Erasure>()
    }
}

/// Erases the types of packets, timers and changes.
struct Erasure;

impl<N: Node> Translation<N, ServiceTerms<N::Implements>> for Erasure {
    fn request(request: &RequestOf<N>) -> RequestOf<N> {
        request.clone()
    }
    fn indication(indication: &IndicationOf<N>) -> IndicationOf<N> {
        indication.clone()
    }
    fn packet(packet: &N::Packet) -> AnyValue {
        AnyValue::new(packet.clone())
    }
    fn timer(timer: &N::Timer) -> AnyValue {
        AnyValue::new(timer.clone())
    }
    fn change(change: &Change<N>) -> AnyChange {
        AnyChange(Rc::new(ChangeOf::<N::Stable>(change.clone())))
    }
}

/// Operations on values of any type.
trait Erase: Any + fmt::Debug {
    fn any(&self) -> &dyn Any;
    fn any_rc(self: Rc<Self>) -> Rc<dyn Any>;
    fn equals(&self, other: &dyn Any) -> bool;
    fn hash_into(&self, hasher: &mut dyn Hasher);
}

impl<T: Value> Erase for T {
    fn any(&self) -> &dyn Any {
        self
    }
    fn any_rc(self: Rc<Self>) -> Rc<dyn Any> {
        self
    }
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }
    fn hash_into(&self, mut hasher: &mut dyn Hasher) {
        self.hash(&mut hasher);
    }
}

/// Operations on an [`Erased`] node.
trait AnyNode: Erase {
    fn copy(&self) -> Box<dyn AnyNode>;
    fn start(&mut self, ctx: &mut Context<Erased>);
    fn request(&mut self, request: AnyValue, ctx: &mut Context<Erased>);
    fn receive(&mut self, from: NodeId, packet: AnyValue, ctx: &mut Context<Erased>);
    fn timeout(&mut self, timer: AnyValue, ctx: &mut Context<Erased>);
    fn recover(self: Box<Self>, stable: AnyStable, ctx: &mut Context<Erased>) -> Erased;
    fn observe(&self) -> Vec<Fact>;
    fn fits(&self, nodes: u32) -> bool;
}

/// A node with a queue for its effects.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Host<N: Node> {
    node: N,
    effects: Queue<N>,
}

impl<N: Node> fmt::Debug for Host<N> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.node.fmt(f)
    }
}

impl<N: Node> Host<N> {
    /// Runs a handler and passes on its effects.
    fn handle(&mut self, ctx: &mut Context<Erased>, handler: impl FnOnce(&mut N, &mut Context<N>)) {
        self.effects.run(ctx.env(), |ctx| handler(&mut self.node, ctx));
        hand_on(&mut self.effects, ctx);
    }
}

fn hand_on<N: Node>(effects: &mut Queue<N>, ctx: &mut Context<Erased>) {
    while let Some(effect) = effects.next_for(ctx) {
        match effect {
            Effect::Request(SendTo { to, msg }) => {
                ctx.request(SendTo { to, msg: AnyValue::new(msg) });
            }
            Effect::Indicate(indication) => ctx.indicate(AnyValue::new(indication)),
            Effect::Store(change) => ctx.store(AnyChange(Rc::new(ChangeOf::<N::Stable>(change)))),
            Effect::SetTimer(timer, after) => ctx.set_timer(AnyValue::new(timer), after),
            Effect::CancelTimer(timer) => ctx.cancel_timer(AnyValue::new(timer)),
        }
    }
}

impl<N: Node> AnyNode for Host<N> {
    fn copy(&self) -> Box<dyn AnyNode> {
        Box::new(self.clone())
    }
    fn start(&mut self, ctx: &mut Context<Erased>) {
        self.handle(ctx, N::on_start);
    }
    fn request(&mut self, request: AnyValue, ctx: &mut Context<Erased>) {
        self.handle(ctx, |node, ctx| node.on_request(request.take(), ctx));
    }
    fn receive(&mut self, from: NodeId, packet: AnyValue, ctx: &mut Context<Erased>) {
        let received = Deliver { from, msg: packet.take() };
        self.handle(ctx, |node, ctx| node.on_receive(received, ctx));
    }
    fn timeout(&mut self, timer: AnyValue, ctx: &mut Context<Erased>) {
        self.handle(ctx, |node, ctx| node.on_timeout(timer.take(), ctx));
    }
    fn recover(self: Box<Self>, stable: AnyStable, ctx: &mut Context<Erased>) -> Erased {
        let stable = stable.0.map_or_else(N::Stable::default, AnyValue::take);
        let Host { node, mut effects } = *self;
        let node = effects.run(ctx.env(), |ctx| N::on_recovery(node, stable, ctx));
        hand_on(&mut effects, ctx);
        Erased(Box::new(Host { node, effects }))
    }
    fn fits(&self, nodes: u32) -> bool {
        self.node.fits_among(nodes)
    }
    fn observe(&self) -> Vec<Fact> {
        self.node.facts()
    }
}

impl Layer for Erased {
    type Implements = AnyService;
    type Uses = FairLossLink<AnyValue>;
    type Timer = AnyValue;
    type Stable = AnyStable;
    /// Not used, because the scenario knows the model of the original node.
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.0.start(ctx);
    }
    fn on_request(&mut self, request: AnyValue, ctx: &mut Context<Self>) {
        self.0.request(request, ctx);
    }
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<AnyValue>, ctx: &mut Context<Self>) {
        self.0.receive(from, msg, ctx);
    }
    fn on_timeout(&mut self, timer: AnyValue, ctx: &mut Context<Self>) {
        self.0.timeout(timer, ctx);
    }
    fn on_recovery(fresh: Self, stable: AnyStable, ctx: &mut Context<Self>) -> Self {
        fresh.0.recover(stable, ctx)
    }
    fn facts(&self) -> Vec<Fact> {
        self.0.observe()
    }

    fn fits_among(&self, nodes: u32) -> bool {
        self.0.fits(nodes)
    }
}

/// Type-erased stable storage; `None` if nothing has been written yet.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct AnyStable(Option<AnyValue>);

impl Stable for AnyStable {
    type Change = AnyChange;
    fn apply(&mut self, change: AnyChange) {
        change.0.apply_to(self);
    }
    fn tears(changes: &[&AnyChange]) -> Vec<u32> {
        changes.first().map_or_default(|change| change.0.tears(changes))
    }
}

/// A type-erased change of stable storage, which knows the type of the storage.
#[derive(Clone)]
pub struct AnyChange(Rc<dyn EraseChange>);

/// A change of the stable storage `S`.
struct ChangeOf<S: Stable>(S::Change);

/// Operations on changes of any stable storage.
trait EraseChange {
    fn change(&self) -> &dyn Erase;
    fn apply_to(&self, stable: &mut AnyStable);
    fn tears(&self, all: &[&AnyChange]) -> Vec<u32>;
}

impl<S: Stable> EraseChange for ChangeOf<S> {
    fn change(&self) -> &dyn Erase {
        &self.0
    }
    fn apply_to(&self, stable: &mut AnyStable) {
        let mut kept = stable.0.take().map_or_else(S::default, AnyValue::take);
        kept.apply(self.0.clone());
        stable.0 = Some(AnyValue::new(kept));
    }
    fn tears(&self, all: &[&AnyChange]) -> Vec<u32> {
        let all = all.iter().filter_map(|step| step.0.change().any().downcast_ref());
        S::tears(&all.collect::<Vec<_>>())
    }
}

/// Compares, hashes and prints a type-erased value like the original one.
macro_rules! as_what_it_is {
    ($name:ty, $it:ident => $value:expr) => {
        impl PartialEq for $name {
            fn eq(&self, other: &Self) -> bool {
                let theirs = {
                    let $it = other;
                    $value
                };
                let $it = self;
                $value.equals(theirs.any())
            }
        }
        impl Eq for $name {}
        impl Hash for $name {
            fn hash<H: Hasher>(&self, state: &mut H) {
                let $it = self;
                $value.hash_into(state);
            }
        }
        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
                let $it = self;
                $value.fmt(f)
            }
        }
    };
}
as_what_it_is!(AnyValue, it => it.0.as_ref());
as_what_it_is!(AnyChange, it => it.0.change());
as_what_it_is!(Erased, it => it.0.as_ref());

impl Clone for Erased {
    fn clone(&self) -> Self {
        Erased(self.0.copy())
    }
}

/// Plays a complete run of erased nodes.
///
/// Nothing needs to call it. Because it is public, the compiler builds the simulator for erased nodes once, in this package
/// and with its optimisations, and other packages share that copy.
pub fn play_erased(
    seed: u64,
    nodes: Vec<Erased>,
    menu: &FaultMenu,
    script: Script,
) -> Result<Trace<Text>, RunError> {
    let mut world = World::new(seed, nodes).with_menu(menu).with_script(script);
    world.run()?;
    Ok(world.trace().text())
}
