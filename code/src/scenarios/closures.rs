//! Scenarios whose guarantees and workload are closures, for algorithms that are put together at
//! run time.

use crate::world::Opened;
use crate::{
    ActiveMutant, Definition, Guarantee, Judge, Parameter, Parameters, Requests, Run, Scenario,
    Workload, allowed, drawn, erased,
};
use contract::layer::{Layer, NodeId, Service, Time, Value};
use figures::Style;
use properties::outcome::Outcome;
use simulator::erased::{Erased, ServiceTerms};
use simulator::trace::Trace;
use simulator::{Node, Script};
use std::any::TypeId;
use std::sync::Arc;

/// Closure that checks a guarantee of the service `S` in a trace.
pub type Check<S> = Arc<dyn Fn(&Trace<ServiceTerms<S>>) -> Outcome + Send + Sync>;

/// Function that builds the nodes of a run.
type Build = dyn Fn(&Parameters) -> Vec<Erased> + Send + Sync;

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
        Scenario::of(definition_of(name, title, guarantees), parameters, build, workload)
    }

    /// Like [`Scenario::of`], for nodes that have lost their type. The caller sets the model.
    #[doc(hidden)]
    pub fn defined<S: Service>(
        definition: Definition<S>,
        parameters: &'static [Parameter],
        build: Box<Build>,
        workload: impl Fn(&Parameters) -> Result<Vec<(Time, NodeId, S::Request)>, String>
        + Send
        + Sync
        + 'static,
    ) -> Self {
        let drawn = drawn_requests(&definition);
        let Definition { name, title, obligations, setting, .. } = definition;
        let of_the_course = obligations.iter().filter(|it| it.is_of_the_course);
        let premises = obligations.iter().filter_map(|it| Some((it.guarantee.name, it.premise?)));
        let scenario = Scenario {
            name,
            title,
            model: Erased::MODEL,
            parameters,
            promises: obligations.iter().map(|it| it.guarantee).collect(),
            style: Style::default(),
            requests: Box::new(move |parameters| Ok(erased(workload(parameters)?))),
            request: TypeId::of::<S::Request>(),
            packet: TypeId::of::<<Erased as Node>::Packet>(),
            mutator: None,
            mutant: ActiveMutant::default(),
            scenes: |scenario| vec![Run::new(scenario, 0).with_script(Script::calm())],
            hunts: allowed::hunts_of_model,
            setting,
            premises: premises.collect(),
            of_the_course: of_the_course.map(|it| it.guarantee).collect(),
            is_for_any_design: false,
            owes_safety_in_waits: true,
            drawn,
            open: Box::new(move |scenario, run, parameters, workload| {
                let judge = Judge::of_obligations(&obligations, scenario);
                Ok(Box::new(Opened::new(scenario, run, build(parameters), workload, judge)?))
            }),
        };
        scenario.with_style(Style::default())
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

fn definition_of<S: Service>(
    name: &'static str,
    title: &'static str,
    guarantees: Vec<(Guarantee, Check<S>)>,
) -> Definition<S> {
    let mut definition = Definition::new(name, title);
    for (guarantee, check) in guarantees {
        definition.oblige(guarantee, check);
    }
    definition
}

/// Returns the function that draws the requests of a run, if the definition has a workload.
fn drawn_requests<S: Service>(definition: &Definition<S>) -> Option<Box<Requests>> {
    let usual = definition.workload.clone()?;
    let adversary = definition.adversary.clone().unwrap_or_else(|| Arc::clone(&usual));
    Some(Box::new(move |p| {
        let workload = if p.get(drawn::ADVERSARIAL) == 1 { &adversary } else { &usual };
        Ok(erased(workload(p.nodes(), p.get(drawn::SEED))))
    }))
}
