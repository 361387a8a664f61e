//! Type-erased worlds, in which every value is text.

use crate::{
    ActiveMutant, Definition, Guarantee, Obligation, Outcomes, Property, Run, Scenario, Workload,
};
use contract::facts::Fact;
use contract::layer::{Service, Value};
use contract::node::{NodeId, Time};
use properties::{Kind, Verdict, Violation};
use simulator::erased::{AnyValue, Erased};
use simulator::fault::in_order;
use simulator::hand::{Hand, Move, PendingEvent};
use simulator::trace::{Text, Trace};
use simulator::{EventId, Fault, Script, TraceOf, World};
use std::any::TypeId;
use std::rc::Rc;
use std::sync::Arc;

/// Run that is controlled step by step, for any algorithm.
pub trait AnyWorld {
    /// Returns the pending events, in order of time.
    fn pending(&self) -> Vec<PendingEvent>;
    /// Makes a move. An invalid move returns an error and changes nothing.
    fn play(&mut self, action: Move) -> Result<(), String>;
    /// Takes back the last move. Returns `false` if there is none.
    fn step_back(&mut self) -> bool;
    /// Returns the moves made so far.
    fn moves(&self) -> &[Move];
    /// Executes all pending events until this time.
    fn finish(&mut self, until: Time) -> Result<(), String>;
    /// Makes `finish` fail once the trace has more records than this.
    fn limit(&mut self, records: usize);
    /// Returns the number of records in the trace.
    fn records(&self) -> usize;
    /// Returns the true time.
    fn now(&self) -> Time;
    /// Returns the trace so far.
    fn trace(&self) -> Trace<Text>;
    /// Returns at most this many records from the beginning of the trace. Converting a whole trace
    /// to text takes longer than the run.
    fn beginning(&self, records: usize) -> Trace<Text>;
    /// Returns the observable facts of a node.
    fn facts(&self, node: NodeId) -> Vec<Fact>;
    /// Returns the whole state of a node as text, or `None` while it is down.
    fn state(&self, node: NodeId) -> Option<String>;
    /// Returns the outcome of each guarantee. Liveness is checked only if the run is `over`. No guarantee is excused
    /// here: see [`Run::verdict`].
    fn outcomes(&self, over: bool) -> Outcomes;
    /// Returns the violation of the guarantee with this name, as in `outcomes`.
    fn breaks(&self, guarantee: &str, over: bool) -> Option<Violation>;
    /// Returns the guarantees of `judge` with their outcomes, as in `outcomes`.
    fn judged_by(&self, judge: &Judge, over: bool) -> Outcomes;
    /// Returns the number of requests in the workload, including those that the script leaves out.
    fn requests(&self) -> u32;
    /// Returns the time of the last planned request or fault.
    fn planned(&self) -> Time;
    /// Returns the number of indications so far.
    fn delivered(&self) -> u64;
    /// Plans a further request or fault. Fails if it does not fit the nodes.
    fn plan_further(&mut self, _at: Time, _event: Further) -> Result<(), String> {
        Err("nothing can be added to this run".to_string())
    }
    /// Returns at most this many records from the end of the trace.
    fn ending(&self, records: usize) -> Trace<Text> {
        self.trace().excerpt(|index, _| index + records >= self.records())
    }
    /// Returns a copy that has forgotten the packets, timers and choices so far, if this world can be copied.
    fn abridged(&self) -> Option<Box<dyn AnyWorld>> {
        None
    }
    /// Returns the simulator behind this world, if there is one. The guided search reads and changes it between events.
    fn simulator(&mut self) -> Option<&mut World<Erased>> {
        None
    }
}

/// An event that is added to a run after it has begun.
#[derive(Clone, Debug)]
pub enum Further {
    /// A request to this node.
    Request(NodeId, AnyValue),
    /// A fault.
    Fault(Fault),
}

/// Function that checks selected guarantees of a trace, and returns each with its outcome.
pub struct Judge(Box<Judging>);

type Judging = dyn Fn(&Trace<Erased>, &dyn Fn(&Guarantee) -> bool) -> Outcomes;

impl Judge {
    /// Creates a judge from properties of the service that the nodes implement.
    pub fn of<S: Service>(properties: Vec<Property<S>>) -> Self {
        Judge::of_all(Definition::new("", "").owing(properties).obligations)
    }

    /// Creates a judge of one guarantee.
    pub fn of_one<S: Service>(guarantee: Guarantee, check: fn(&TraceOf<S>) -> Verdict) -> Self {
        let mut definition = Definition::<S>::new("", "");
        definition.oblige(guarantee, Arc::new(move |trace| check(trace).into()));
        Judge::of_all(definition.obligations)
    }

    /// Creates a judge of those obligations that the scenario's nodes owe.
    pub(crate) fn of_obligations<S: Service>(all: &[Obligation<S>], scenario: &Scenario) -> Self {
        let is_owed = |it: &&Obligation<S>| !(it.is_of_the_course && scenario.is_for_any_design);
        Judge::of_all(all.iter().filter(is_owed).cloned().collect())
    }

    fn of_all<S: Service>(obligations: Vec<Obligation<S>>) -> Self {
        Judge(Box::new(move |trace, is_judged| {
            let judged: Vec<_> = obligations.iter().filter(|it| is_judged(&it.guarantee)).collect();
            if judged.is_empty() {
                return Vec::new();
            }
            let trace = trace.of_service();
            judged.iter().map(|it| (it.guarantee, (it.check)(&trace))).collect()
        }))
    }
}

/// Erases the types of the requests.
pub(crate) fn erased<R: Value>(requests: Vec<(Time, NodeId, R)>) -> Workload<Erased> {
    requests.into_iter().map(|(at, node, request)| (at, node, AnyValue::new(request))).collect()
}

pub(crate) struct Opened {
    hand: Hand<Erased>,
    judge: Rc<Judge>,
    /// Type of the nodes' requests.
    request: TypeId,
    part: ActiveMutant,
    requests: u32,
    planned: Time,
}

impl Opened {
    pub(crate) fn new(
        scenario: &Scenario,
        run: &Run,
        nodes: Vec<Erased>,
        workload: Workload<Erased>,
        judge: Judge,
    ) -> Result<Self, String> {
        let (name, built, named) =
            (scenario.name, nodes.len(), scenario.parameters(&run.parameters)?.nodes());
        if built != named as usize {
            return Err(format!(
                "{name} builds {built} nodes, but its parameter \"nodes\" is {named}"
            ));
        }
        let plan = run.plan(nodes.len() as u32);
        let requests = workload.len() as u32;
        let last_fault = in_order(&plan).last().map(|(at, _)| *at);
        let moved = (0..requests).filter_map(|it| run.script.timers.get(&EventId::Request(it)));
        let asked = workload.iter().map(|(at, ..)| at).chain(moved);
        let planned = asked.copied().chain(last_fault).max().unwrap_or(0);
        // Added last, so that faults come after requests of the same time.
        let script = Script { faults: None, ..run.script.clone() };
        let mut world =
            World::new(run.seed, nodes).with_network_of(&run.menu()).with_script(script);
        world.mutator.clone_from(&scenario.mutator);
        world.stores_at_once = run.version == 1;
        for (at, node, request) in workload {
            world.request_at(at, node, request);
        }
        for (at, fault) in plan {
            if let (crate::WITH_LATE_TIMERS.., &simulator::Fault::Slow(node, 1..)) =
                (run.version, &fault)
            {
                world.late_timers.push(node);
            }
            world.fault_at(at, fault);
        }
        let (hand, judge, request) = (Hand::new(world), Rc::new(judge), scenario.request);
        Ok(Opened { hand, judge, request, part: scenario.mutant, requests, planned })
    }
}

impl Opened {
    /// Returns the run, after selecting its mutant.
    fn hand(&mut self) -> &mut Hand<Erased> {
        self.part.play();
        &mut self.hand
    }

    /// Checks the selected guarantees that can be checked at this time.
    fn judged(&self, judge: &Judge, over: bool, which: impl Fn(&Guarantee) -> bool) -> Outcomes {
        self.part.play();
        let Some(trace) = &self.hand.world().trace else { return Vec::new() };
        let is_time = |guarantee: &Guarantee| over || guarantee.kind == Kind::Safety;
        (judge.0)(trace, &|guarantee| is_time(guarantee) && which(guarantee))
    }
}

impl AnyWorld for Opened {
    fn pending(&self) -> Vec<PendingEvent> {
        self.hand.pending()
    }
    fn play(&mut self, action: Move) -> Result<(), String> {
        self.hand().play(action)
    }
    fn step_back(&mut self) -> bool {
        self.hand().step_back()
    }
    fn moves(&self) -> &[Move] {
        self.hand.moves()
    }
    fn finish(&mut self, until: Time) -> Result<(), String> {
        self.hand().finish(until)
    }
    fn limit(&mut self, records: usize) {
        self.hand.limit(records);
    }
    fn records(&self) -> usize {
        self.hand.world().trace.as_ref().map_or(0, |trace| trace.records.len())
    }
    fn now(&self) -> Time {
        self.hand.world().now()
    }
    fn trace(&self) -> Trace<Text> {
        self.beginning(usize::MAX)
    }
    fn beginning(&self, records: usize) -> Trace<Text> {
        self.hand.world().trace.as_ref().expect("an opened world is traced").beginning(records)
    }
    fn facts(&self, node: NodeId) -> Vec<Fact> {
        self.part.play();
        self.hand.facts(node)
    }
    fn state(&self, node: NodeId) -> Option<String> {
        self.hand.world().node(node).map(|state| format!("{state:#?}"))
    }
    fn outcomes(&self, over: bool) -> Outcomes {
        self.judged(&self.judge, over, |_| true)
    }
    fn breaks(&self, guarantee: &str, over: bool) -> Option<Violation> {
        let judged = self.judged(&self.judge, over, |it| it.name == guarantee);
        judged.into_iter().find_map(|(_, outcome)| outcome.violation())
    }
    fn judged_by(&self, judge: &Judge, over: bool) -> Outcomes {
        self.judged(judge, over, |_| true)
    }
    fn requests(&self) -> u32 {
        self.requests
    }
    fn planned(&self) -> Time {
        self.planned
    }
    fn delivered(&self) -> u64 {
        self.hand.world().delivered()
    }
    fn plan_further(&mut self, at: Time, event: Further) -> Result<(), String> {
        let exists = |node: &NodeId| self.hand.world().nodes().any(|it| it == *node);
        match event {
            Further::Request(node, request) if exists(&node) && request.has_type(self.request) => {
                self.hand.plan_further(|world| _ = world.request_at(at, node, request.clone()));
                self.requests += 1;
            }
            Further::Fault(fault) if fault.nodes().iter().all(exists) => {
                self.hand.plan_further(|world| world.fault_at(at, fault.clone()));
            }
            _ => return Err("this does not fit the nodes of the run".to_string()),
        }
        self.planned = self.planned.max(at);
        Ok(())
    }
    fn ending(&self, records: usize) -> Trace<Text> {
        let trace = self.hand.world().trace.as_ref().expect("an opened world is traced");
        trace.excerpt(|index, _| index + records >= trace.records.len()).text()
    }
    fn abridged(&self) -> Option<Box<dyn AnyWorld>> {
        Some(Box::new(Opened {
            hand: self.hand.abridged(),
            judge: Rc::clone(&self.judge),
            ..*self
        }))
    }
    fn simulator(&mut self) -> Option<&mut World<Erased>> {
        Some(self.hand().world_mut())
    }
}
