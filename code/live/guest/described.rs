//! An `Algorithm` in the reader's module. It keeps the reader's functions, and notes each call that describes it. The
//! judge repeats these calls on a real `Algorithm`.

use super::forms::{Form, put_text};
use super::held::{Opaque, hold};
use super::host::{put, take};
use super::node::{Boundary, Placement};
use super::operation;
use distsys::harness::{Event, Events, Interface, Workload};
use distsys::layer::{Layer, Model, NodeId, Service, Value};
use distsys::service::{Deliver, FairLossLink, SendTo};
use std::any::type_name_of_val;
use std::cell::Cell;
use std::process::ExitCode;

/// A call of a method, with its number and its texts.
struct Call(&'static str, u32, Vec<&'static str>);

/// Reads the events of a run with this many nodes, and checks a guarantee.
type Check = Box<dyn Fn(u32) -> Result<(), String>>;

/// An algorithm without its types. Each function gets the number of nodes.
struct Description {
    title: &'static str,
    model: Model,
    calls: Vec<Call>,
    /// Returns the address of a new node.
    node: Box<dyn Fn(u32) -> u32>,
    handlers: Placement,
    put_workload: Box<dyn Fn(u32)>,
    put_any_of: Box<dyn Fn(u32)>,
    checks: Vec<Check>,
}

thread_local! {
    /// The first algorithm whose `main` has been called since the judge asked for a description.
    static HANDED_OVER: Cell<Option<&'static Description>> = const { Cell::new(None) };
}

/// The place of the algorithm that a program describes.
#[derive(Default)]
pub struct Described(Cell<Option<&'static Description>>);

impl Described {
    /// Carries out an operation. `main` is that of the program, which is called once.
    pub fn operate(&self, main: fn(), (operation, a, b): (u32, u32, u32)) -> u32 {
        if self.0.get().is_none() {
            main();
            self.0.set(HANDED_OVER.take());
        }
        let Some(algorithm) = self.0.get() else { panic!("the program describes no algorithm") };
        match operation {
            operation::DESCRIBE => algorithm.put(),
            operation::WORKLOAD => (algorithm.put_workload)(a),
            operation::ANY_OF => (algorithm.put_any_of)(a),
            operation::CHECK => {
                <Option<String>>::put(algorithm.checks[a as usize](b).err());
            }
            operation::NEW => <Vec<u32>>::put(vec![(algorithm.node)(take() as u32)]),
            _ => return (algorithm.handlers)(operation, a, b),
        }
        0
    }
}

impl Description {
    fn put(&self) {
        put_text(self.title);
        put(self.model.links as u64);
        put(self.model.nodes as u64);
        put(self.model.timing as u64);
        put(self.calls.len() as u64);
        for Call(method, number, texts) in &self.calls {
            put_text(method);
            put((*number).into());
            put(texts.len() as u64);
            for text in texts {
                put_text(text);
            }
        }
    }
}

/// Has the methods of `distsys::Algorithm`, except those that need a whole trace or a search.
pub struct Algorithm<R, I>(Description, std::marker::PhantomData<(R, I)>);

#[allow(missing_docs, reason = "`distsys::Algorithm` has them")]
impl<R: Value, I: Value> Algorithm<R, I> {
    pub fn new<P: Value, N>(
        title: &'static str,
        node: impl Fn(u32) -> N + Copy + Send + Sync + 'static,
        workload: impl Fn(u32) -> Workload<R> + Copy + Send + Sync + 'static,
    ) -> Self
    where
        N: Layer<Implements: Service<Request = R, Indication = I>, Uses = FairLossLink<P>>,
        SendTo<Opaque>: Form<SendTo<P>>,
        Deliver<Opaque>: Form<Deliver<P>>,
    {
        type Between<P> =
            Boundary<Interface<Opaque, Opaque>, FairLossLink<Opaque>, FairLossLink<P>>;
        let description = Description {
            title,
            model: N::MODEL,
            calls: Vec::new(),
            node: Box::new(move |nodes| hold(node(nodes))),
            handlers: |operation, a, b| {
                <Between<P>>::operate::<N>((operation, a, b), Vec::new, |_, _| ())
            },
            put_workload: Box::new(move |nodes| <Workload<Opaque>>::put(workload(nodes))),
            put_any_of: Box::new(|_| ()),
            checks: Vec::new(),
        };
        Algorithm(description, std::marker::PhantomData)
    }

    pub fn nodes(self, nodes: u32) -> Self {
        self.with(Call("nodes", nodes, Vec::new()))
    }

    pub fn up_to_nodes(self, most: u32) -> Self {
        self.with(Call("up_to_nodes", most, Vec::new()))
    }

    pub fn any_of(
        mut self,
        requests: impl Fn(u32) -> Vec<(NodeId, R)> + Send + Sync + 'static,
    ) -> Self {
        self.0.put_any_of = Box::new(move |nodes| <Vec<(NodeId, Opaque)>>::put(requests(nodes)));
        self.with(Call("any_of", 0, Vec::new()))
    }

    pub fn names(self, names: &'static [&'static str]) -> Self {
        self.with(Call("names", 0, names.to_vec()))
    }

    pub fn faults(self, faults: &'static str) -> Self {
        self.with(Call("faults", 0, vec![faults]))
    }

    pub fn further_faults(self, faults: &'static str) -> Self {
        self.with(Call("further_faults", 0, vec![faults]))
    }

    pub fn hide_stores(self) -> Self {
        self.with(Call("hide_stores", 0, Vec::new()))
    }

    pub fn quick_runs(self, _: u64) -> Self {
        self
    }

    pub fn safety(
        self,
        says: &'static str,
        holds: impl Fn(&Events<R, I>) -> Result<(), String> + Send + Sync + 'static,
    ) -> Self {
        self.with_check("safety", [says, type_name_of_val(&holds)], Box::new(holds))
    }

    pub fn liveness(
        self,
        says: &'static str,
        holds: impl Fn(&Events<R, I>) -> Result<(), String> + Send + Sync + 'static,
    ) -> Self {
        self.with_check("liveness", [says, type_name_of_val(&holds)], Box::new(holds))
    }

    pub fn main(self) -> ExitCode {
        if HANDED_OVER.get().is_none() {
            HANDED_OVER.set(Some(Box::leak(Box::new(self.0))));
        }
        ExitCode::SUCCESS
    }

    fn with(mut self, call: Call) -> Self {
        self.0.calls.push(call);
        self
    }

    fn with_check(
        mut self,
        method: &'static str,
        texts: [&'static str; 2],
        holds: Holds<R, I>,
    ) -> Self {
        let index = self.0.checks.len() as u32;
        self.0.checks.push(Box::new(move |nodes| holds(&take_events(nodes))));
        self.with(Call(method, index, texts.to_vec()))
    }
}

type Holds<R, I> = Box<dyn Fn(&Events<R, I>) -> Result<(), String>>;

fn take_events<R: Value, I: Value>(nodes: u32) -> Events<R, I> {
    let mut events = Events::none(nodes);
    for _ in 0..take() {
        let (at, node) = (take(), NodeId::take());
        // The variants are those of the judge's `CrossingEvent`.
        let event = match take() {
            0 => Event::Request(Opaque::take()),
            1 => Event::Indication(Opaque::take()),
            2 => Event::Crash,
            _ => Event::Recovery,
        };
        events.push(at, node, event);
    }
    events
}
