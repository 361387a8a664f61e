//! A definition with the runs in which a design is tried.

use crate::Given;
use crate::trouble::Trouble;
use distsys::harness::{Events, Interface, Workload};
use distsys::layer::{Model, NodeId, Time, Value};
use distsys::scenarios::{Definition, Guarantee, Outcome, Parameter, Parameters, Run, Scenario};
use distsys::sim::erased::Erased;
use distsys::sim::{TraceOf, What};
use distsys::spec::{Kind, Verdict, Violation};
use std::sync::Arc;

/// The trace of a problem with the requests `R` and the answers `I`.
pub(crate) type Traced<R, I> = TraceOf<Interface<R, I>>;
/// A check that reads only requests, answers and crashes.
type Holds<R, I> = fn(&Events<R, I>) -> Result<(), String>;

/// A practice problem with the requests `R` and the answers `I`.
pub struct Problem<R: Value, I: Value> {
    pub(crate) definition: Definition<Interface<R, I>>,
    pub(crate) model: Model,
    pub(crate) parameters: &'static [Parameter],
    /// The requests of the runs that are not drawn.
    pub(crate) workload: fn(&Parameters) -> Workload<R>,
    pub(crate) scenes: fn(&Scenario) -> Vec<Run>,
    pub(crate) hunts: fn(&Scenario) -> Vec<Run>,
    pub(crate) given: fn(&Parameters, NodeId) -> Given,
}

impl<R: Value, I: Value> Problem<R, I> {
    /// Puts a design into the problem. `node` builds one of its nodes.
    pub fn scenario(self, node: fn(Given) -> Erased) -> Scenario {
        let Problem { mut definition, model, parameters, workload, scenes, hunts, given } = self;
        // The nodes have names and roles, so a smaller run must not leave one out.
        definition.setting.needs_everything = true;
        let build =
            move |p: &Parameters| NodeId::all(p.nodes()).map(|me| node(given(p, me))).collect();
        let mut scenario =
            Scenario::defined(definition, parameters, Box::new(build), move |p| Ok(workload(p)));
        scenario.model = model;
        scenario.with_hunts(scenes, hunts)
    }

    /// Adds a guarantee that nothing bad ever happens.
    pub(crate) fn safety(self, name: &'static str, says: &'static str, holds: Holds<R, I>) -> Self {
        let check = move |trace: &_| Events::of(trace).verdict_with_evidence(&holds);
        self.guarantee(Kind::Safety, name, says, check)
    }

    /// Adds a guarantee that must hold in the end, if the nodes have had time. A packet that takes longer than `slow`
    /// robs them of it.
    pub(crate) fn eventually(
        self,
        name: &'static str,
        says: &'static str,
        slow: Time,
        holds: impl Fn(&Traced<R, I>) -> Result<(), String> + Send + Sync + 'static,
    ) -> Self {
        self.guarantee(Kind::Liveness, name, says, move |trace| match holds(trace) {
            Err(explanation) if Trouble::of(trace, slow).has_left_time() => {
                Err(Violation { explanation, records: Vec::new() })
            }
            _ => Ok(()),
        })
    }

    /// Adds a guarantee that is checked on the whole trace.
    pub(crate) fn guarantee<T: Into<Outcome>>(
        mut self,
        kind: Kind,
        name: &'static str,
        says: &'static str,
        check: impl Fn(&Traced<R, I>) -> T + Send + Sync + 'static,
    ) -> Self {
        // Nothing marks the point at which something fails to happen. A report then shows what the nodes were asked.
        let check = move |trace: &Traced<R, I>| {
            let mut outcome = check(trace).into();
            if let (Kind::Liveness, Outcome::Broken(violation)) = (kind, &mut outcome) {
                violation.records = requests_and(trace, &violation.records);
            }
            outcome
        };
        self.definition.oblige(Guarantee { name, says, kind }, Arc::new(check));
        self
    }

    /// Ends the explanation of every violation with the constants of its run.
    pub(crate) fn remarking(mut self, constants: fn(&Traced<R, I>) -> Option<String>) -> Self {
        for obligation in &mut self.definition.obligations {
            let check = Arc::clone(&obligation.check);
            obligation.check = Arc::new(move |trace| {
                let mut outcome = check(trace);
                if let Outcome::Broken(violation) = &mut outcome {
                    let remark = constants(trace).map(|it| format!(" (with {it})"));
                    violation.explanation.extend(remark);
                }
                outcome
            });
        }
        self
    }
}

/// Returns these records and those of all requests, in order.
fn requests_and<R: Value, I: Value>(trace: &Traced<R, I>, records: &[u64]) -> Vec<u64> {
    let all = (0..).zip(&trace.records);
    all.filter(|(index, it)| matches!(it.what, What::Request { .. }) || records.contains(index))
        .map(|(index, _)| index)
        .collect()
}

/// Returns the violation that the record with this index shows.
pub(crate) fn broken_at(record: usize, explanation: String) -> Verdict {
    Err(Violation { explanation, records: vec![record as u64] })
}

/// Returns the nodes that are down at the end of a run.
pub(crate) fn down_in_the_end<R: Value, I: Value>(events: &Events<R, I>) -> Vec<NodeId> {
    let mut down = Vec::new();
    for (_, node, event) in events.all() {
        match event {
            distsys::harness::Event::Crash => down.push(node),
            distsys::harness::Event::Recovery => down.retain(|it| *it != node),
            _ => {}
        }
    }
    down
}
