//! Scenarios whose guarantees and workload are closures, for algorithms that are put together at
//! run time.

use crate::world::Opened;
use crate::{Guarantee, Judge, Parameter, Parameters, Scenario, Workload, erased};
use contract::layer::{NodeId, Time, Value};
use properties::Verdict;
use simulator::Node;
use simulator::erased::{Erased, ServiceTerms};
use simulator::trace::Trace;
use std::any::TypeId;
use std::sync::Arc;

/// Closure that checks a guarantee of the service `S` in a trace.
pub type Check<S> = Arc<dyn Fn(&Trace<ServiceTerms<S>>) -> Verdict + Send + Sync>;

impl Scenario {
    /// Like [`Scenario::new`], but the guarantees and the workload may capture values.
    pub fn from_closures<N: Node>(
        name: &'static str,
        title: &'static str,
        parameters: &'static [Parameter],
        guarantees: Vec<(Guarantee, Check<N::Implements>)>,
        build: impl Fn(&Parameters) -> Vec<N> + Send + Sync + 'static,
        workload: impl Fn(&Parameters) -> Result<Workload<N>, String> + Send + Sync + 'static,
    ) -> Self {
        let no_nodes = |_: &Parameters| Vec::<N>::new();
        Scenario {
            promises: guarantees.iter().map(|(guarantee, _)| *guarantee).collect(),
            requests: Box::new(move |parameters| Ok(erased(workload(parameters)?))),
            open: Box::new(move |scenario, run, parameters, workload| {
                let nodes = build(parameters).into_iter().map(Erased::new).collect();
                let judge = Judge::of_checks(guarantees.clone());
                Ok(Box::new(Opened::new(scenario, run, nodes, workload, judge)))
            }),
            ..Scenario::new(name, title, parameters, Vec::new, no_nodes, |_| Ok(Vec::new()))
        }
    }

    /// Returns whether `R` is the type of the nodes' requests.
    pub fn takes<R: Value>(&self) -> bool {
        TypeId::of::<R>() == self.request
    }

    /// Replaces the parameters, and the workload of those runs for which `workload` returns one.
    ///
    /// Panics unless the scenario [takes](Scenario::takes) requests of the type `R`.
    pub fn with_workload<R: Value>(
        self,
        parameters: &'static [Parameter],
        workload: impl Fn(&Parameters) -> Option<Vec<(Time, NodeId, R)>> + Send + Sync + 'static,
    ) -> Self {
        assert!(self.takes::<R>(), "{} takes requests of another type", self.name);
        let usual = self.requests;
        let requests =
            move |p: &Parameters| workload(p).map_or_else(|| usual(p), |it| Ok(erased(it)));
        Scenario { parameters, requests: Box::new(requests), ..self }
    }
}
