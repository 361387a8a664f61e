//! The description of an algorithm.

use contract::layer::{Links, MILLIS, Model, NodeId, Service, Timing, Value};
use contract::service::{Invoke, Object, Return};
use harness::{Events, Interface, Workload};
use properties::Kind;
use properties::outcome::Outcome;
use scenarios::drawn::adversarial;
use scenarios::{Check, Definition, Guarantee, NamedFaults, Premise};
use simulator::erased::Erased;
use simulator::{FaultMenu, Node, Synchrony, TraceOf};
use std::any::type_name_of_val;
use std::sync::Arc;

const USUAL_NODES: u32 = 3;

/// An algorithm with its workload and guarantees. `R` is the type of its requests, and `I` that of its indications.
///
/// Its faults follow from the `MODEL` of its nodes, unless it [names others](Algorithm::faults). A stack of layers
/// tolerates only what each of them does. For example, no node recovers over `fifo_links`, which is made for crash-stop.
pub struct Algorithm<R: Value, I: Value> {
    /// What has been said so far. [`Algorithm::defined`] adds what depends on the faults.
    pub(crate) definition: Definition<Interface<R, I>>,
    pub(crate) model: Model,
    pub(crate) node: Arc<dyn Fn(u32) -> Erased + Send + Sync>,
    pub(crate) workload: Arc<dyn Fn(u32) -> Workload<R> + Send + Sync>,
    pub(crate) faults: Option<&'static str>,
    /// Whether the faults of the model count as well as those that are named.
    pub(crate) includes_model: bool,
    pub(crate) draws_stores: bool,
    pub(crate) quick_runs: u64,
}

impl<R: Value, I: Value> Algorithm<R, I> {
    /// Creates an algorithm without guarantees. `node` builds one node, and `workload` lists the requests; both get the
    /// number of nodes.
    pub fn new<N: Node<Implements: Service<Request = R, Indication = I>>>(
        title: &'static str,
        node: impl Fn(u32) -> N + Copy + Send + Sync + 'static,
        workload: impl Fn(u32) -> Workload<R> + Copy + Send + Sync + 'static,
    ) -> Self {
        // The path of a function begins with its crate, which has the name of the example.
        let name = type_name_of_val(&workload).split("::").next().unwrap_or_default();
        let mut definition = Definition::new(name, title).at_least(USUAL_NODES);
        definition.setting.most = 0;
        definition.setting.needs_everything = true;
        // Where nodes may pause for any time, requests may as well come later than planned.
        definition.setting.allows =
            |it| it.widens_gaps_from = (it.timing != Timing::Synchronous).then_some(1);
        Algorithm {
            definition,
            model: N::MODEL,
            node: Arc::new(move |nodes| Erased::new(node(nodes))),
            workload: Arc::new(workload),
            faults: None,
            includes_model: true,
            draws_stores: true,
            // Algorithms that rely on timing tend to have timers that never stop, which makes their runs long.
            quick_runs: if N::MODEL.timing == Timing::Asynchronous { 100 } else { 25 },
        }
    }

    /// Sets the number of nodes, which is 3 otherwise.
    #[must_use]
    pub fn nodes(self, nodes: u32) -> Self {
        Algorithm { definition: self.definition.at_least(nodes), ..self }
    }

    /// Lets the search also try more nodes, up to this number and at most five. The workload and the guarantees must not
    /// rely on one number then.
    #[must_use]
    pub fn up_to_nodes(mut self, most: u32) -> Self {
        self.definition.setting.most = most;
        self
    }

    /// Lets the search also make workloads of its own from these requests: a few of them, in any order, at any time, and
    /// the same one more than once. `requests` gets the number of nodes, and lists each request with its node.
    #[must_use]
    pub fn any_of(
        mut self,
        requests: impl Fn(u32) -> Vec<(NodeId, R)> + Send + Sync + 'static,
    ) -> Self {
        let draw = move |nodes, seed| adversarial::any_of(&requests(nodes), seed);
        self.definition.workload = Some(Arc::new(draw));
        self
    }

    /// Names the nodes A, B and so on in pictures, labels, states and explanations, and makes as many nodes as there are
    /// names. A capital letter that stands alone is taken for a node, unless it is in quotes or is the article "A".
    #[must_use]
    pub fn names(self, names: &'static [&'static str]) -> Self {
        Algorithm { definition: self.definition.named(names).at_least(names.len() as u32), ..self }
    }

    /// Replaces the faults that follow from the `MODEL` of the nodes by these, as in `"loss=20% crashes=2 recovery partitions=1"`;
    /// [`FaultMenu::knobs`] lists them. If the model assumes timing and the faults name none, packets take at most 20 ms.
    #[must_use]
    pub fn faults(self, faults: &'static str) -> Self {
        Algorithm { faults: Some(faults), includes_model: false, ..self }
    }

    /// Like [`faults`](Algorithm::faults), but safety must also hold with all faults that follow from the `MODEL`. Use it for
    /// what a model does not express, such as `"clock-drift=100ppm"`, or for the runs in which progress is owed.
    #[must_use]
    pub fn further_faults(self, faults: &'static str) -> Self {
        Algorithm { faults: Some(faults), includes_model: true, ..self }
    }

    /// Leaves the writes to stable storage out of the pictures, which makes room for the messages.
    #[must_use]
    pub fn hide_stores(self) -> Self {
        Algorithm { draws_stores: false, ..self }
    }

    /// Sets the number of quick runs, which *Edit and run* plays if it has no thorough judge. It is 100 otherwise, or 25 if the model assumes timing.
    #[must_use]
    pub fn quick_runs(self, quick_runs: u64) -> Self {
        Algorithm { quick_runs, ..self }
    }

    /// Adds a guarantee that nothing bad ever happens. `says` states it in a sentence. `holds` gets all events of a run, or
    /// of its beginning, and must find a violation anywhere among them. For a property of `distsys::spec`, use
    /// [`guarantee`](Algorithm::guarantee).
    #[must_use]
    pub fn safety(
        self,
        says: &'static str,
        holds: impl Fn(&Events<R, I>) -> Result<(), String> + Send + Sync + 'static,
    ) -> Self {
        self.with_check_of_events(Kind::Safety, [says, type_name_of_val(&holds)], holds)
    }

    /// Adds a guarantee that must hold when a run has ended. `says` states it in a sentence.
    ///
    /// A model does not say how many crashes progress survives. So this has to hold after a crash only if
    /// [`faults`](Algorithm::faults) names crashes.
    #[must_use]
    pub fn liveness(
        self,
        says: &'static str,
        holds: impl Fn(&Events<R, I>) -> Result<(), String> + Send + Sync + 'static,
    ) -> Self {
        self.with_check_of_events(Kind::Liveness, [says, type_name_of_val(&holds)], holds)
    }

    /// Adds one of these two kinds of guarantee. `function` is the path of the function that checks it.
    #[doc(hidden)]
    #[must_use]
    pub fn with_check_of_events(
        self,
        kind: Kind,
        [says, function]: [&'static str; 2],
        holds: impl Fn(&Events<R, I>) -> Result<(), String> + Send + Sync + 'static,
    ) -> Self {
        let check =
            Arc::new(move |trace: &TraceOf<_>| Events::of(trace).verdict(kind, &holds).into());
        let mut algorithm = self.with_check(kind, says, function, check);
        if let (Kind::Liveness, Some(last)) = (kind, algorithm.definition.obligations.last_mut()) {
            last.premise = Some(Premise::NoDrawnCrash);
        }
        algorithm
    }

    /// Replaces the `MODEL` of nodes that only stand for those of another program.
    #[doc(hidden)]
    #[must_use]
    pub fn with_model(self, model: Model) -> Self {
        Algorithm { model, ..self }
    }

    /// Adds a guarantee that is checked on the whole trace, such as `distsys::spec::registers::linearizable`. It has to
    /// hold in every run, so a property of liveness must itself excuse the crashes that it cannot survive.
    #[must_use]
    pub fn guarantee<T: Into<Outcome>>(
        self,
        kind: Kind,
        says: &'static str,
        check: impl Fn(&TraceOf<Interface<R, I>>) -> T + Send + Sync + 'static,
    ) -> Self {
        let function = type_name_of_val(&check).split('<').next().unwrap_or_default();
        self.with_check(kind, says, function, Arc::new(move |trace| check(trace).into()))
    }

    /// Adds a guarantee under the name of its function, or under a number if that is no name of its own.
    fn with_check(
        mut self,
        kind: Kind,
        says: &'static str,
        function: &'static str,
        check: Check<Interface<R, I>>,
    ) -> Self {
        let mut name = function.rsplit("::").next().unwrap_or(function);
        let is_taken = self.definition.obligations.iter().any(|it| it.guarantee.name == name);
        if is_taken || !name.chars().all(|c| c.is_alphanumeric() || c == '_') {
            name = format!("guarantee_{}", self.definition.obligations.len() + 1).leak();
        }
        self.definition.oblige(Guarantee { name, says, kind }, check);
        self
    }

    /// Returns its definition. The error says that the faults cannot be read.
    pub(crate) fn defined(&self) -> Result<Definition<Interface<R, I>>, String> {
        let mut definition = self.definition.clone();
        let names = |knob| self.faults.is_some_and(|it| it.contains(knob));
        let mut named = NamedFaults::default();
        named.menu = self.menu()?;
        named.has_deadline = names("until=");
        named.includes_model = self.includes_model;
        named.stabilises = self.model.timing == Timing::PartiallySynchronous
            && (self.includes_model || !names("timing="));
        definition.setting.named = Some(named);
        for it in &mut definition.obligations {
            if self.faults.is_some() && it.guarantee.kind == Kind::Liveness {
                it.premise = Some(Premise::NamedFaults);
            }
        }
        Ok(definition)
    }

    /// Returns the faults of a run that is given by its seed alone.
    pub(crate) fn menu(&self) -> Result<FaultMenu, String> {
        let faults = self.faults.unwrap_or(usual_faults(self.model));
        let mut menu: FaultMenu =
            faults.parse().map_err(|error| format!("faults({faults:?}): {error}"))?;
        if self.model.timing != Timing::Asynchronous && !faults.contains("timing=") {
            menu.synchrony = Synchrony::Synchronous { bound: 20 * MILLIS };
        }
        Ok(menu)
    }
}

impl<C: Value, T: Value> Algorithm<Invoke<C>, Return<T>> {
    /// Adds the guarantee that the nodes behave like one copy of the object `O`: `.linearizable::<Queue>()`.
    #[must_use]
    pub fn linearizable<O: Object<Change = C, Return = T>>(self) -> Self {
        let says =
            "every operation takes effect at a single instant, as if there were only one copy";
        self.guarantee(Kind::Safety, says, properties::objects::linearizable::<O, _>)
    }
}

/// Returns the faults of the network that nodes with this model must tolerate.
fn usual_faults(model: Model) -> &'static str {
    match model {
        Model {
            links: Links::FairLoss | Links::Arbitrary, timing: Timing::Asynchronous, ..
        } => "loss=20% duplicate=10%",
        _ => "none",
    }
}
