//! Scenarios: algorithms with their parameters, workloads and guarantees. Worlds of all algorithms
//! have one type.
//!
//! Exercises, commands, graders and labs use algorithms only through this module.
//!
//! A [`Run`] of a [`Scenario`] is plain data, and its [verdict](Run::verdict) has the outcome of each guarantee:
//!
//! ```
//! use distsys::scenarios::{Run, links};
//!
//! let fifo = links::scenarios().into_iter().find(|it| it.name == "fifo-link").unwrap();
//! let verdict = Run::new(&fifo, 7).with("messages", 3).verdict(&fifo).unwrap();
//! assert!(!verdict.outcomes().is_empty() && verdict.blamed().is_none());
//! ```

#![cfg_attr(no_sources, doc(html_no_source))]
#![cfg_attr(
    not(feature = "all"),
    allow(unused, reason = "one topic does not need what others share")
)]

/// Builds a [`Property`] from its kind, the function that checks it, and a sentence.
macro_rules! property {
    ($kind:ident, $module:ident::$name:ident, $says:expr) => {
        $crate::Property {
            promise: $crate::Guarantee {
                name: concat!(stringify!($module), "::", stringify!($name)),
                says: $says,
                kind: properties::Kind::$kind,
            },
            check: |trace| $crate::Outcome::from($module::$name(trace)),
        }
    };
}

/// Builds a [`Parameter`] from its name, default, range and description.
macro_rules! parameter {
    ($name:ident = $default:literal in $least:literal..=$most:literal, $about:literal) => {
        $crate::Parameter {
            name: stringify!($name),
            about: $about,
            default: $default,
            least: $least,
            most: $most,
        }
    };
}

mod active_mutant;
#[cfg(feature = "all")]
mod adapters;
mod allowed;
mod assumptions;
#[cfg(feature = "auth")]
pub mod authenticated;
#[cfg(feature = "broadcast")]
pub mod broadcasts;
mod catalogue;
#[cfg(feature = "clock")]
pub mod clocks;
mod closures;
#[cfg(feature = "commit")]
pub mod commit;
#[cfg(feature = "consensus")]
pub mod consensus;
mod definition;
pub mod definitions;
#[cfg(feature = "detector")]
pub mod detectors;
pub mod drawn;
#[cfg(feature = "generals")]
pub mod generals;
pub mod graded;
mod judge;
mod letters;
#[cfg(feature = "link")]
pub mod links;
#[cfg(feature = "clock")]
pub mod logical;
#[cfg(feature = "raft")]
mod object;
mod parameters;
#[doc(hidden)]
pub mod plain;
mod premise;
#[cfg(feature = "quorum")]
pub mod quorums;
#[cfg(feature = "raft_alone")]
pub mod raft;
#[cfg(feature = "quorum")]
mod register_labels;
#[cfg(feature = "quorum")]
pub mod registers;
#[cfg(feature = "replication")]
pub mod replicated;
#[cfg(feature = "rpc")]
pub mod rpc;
mod run;
mod run_verdict;
mod seeds;
mod settling;
#[cfg(feature = "crdt")]
pub mod shared_data;
#[cfg(feature = "crdt")]
pub mod shared_guarantees;
#[cfg(feature = "spanner")]
pub mod spanner;
#[cfg(feature = "replication")]
pub mod stores;
#[cfg(feature = "spanner")]
pub mod transactions;
#[cfg(feature = "spanner")]
pub mod true_time;
mod validate;
mod verdicts;
mod waiting;
#[cfg(any(feature = "quorum", feature = "spanner"))]
mod workloads;
mod world;

use contract::layer::{RequestOf, Service, Value};
use contract::model::Model;
use contract::node::{NodeId, Time};
use figures::Style;
use properties::Kind;
use serde::Serialize;
use simulator::erased::{AnyValue, Erased, ServiceTerms};
use simulator::random::Draws;
use simulator::trace::Trace;
use simulator::{Mutator, Node};
use std::any::TypeId;
use std::collections::BTreeMap;

pub use active_mutant::ActiveMutant;
pub use catalogue::scenarios;
pub use closures::Check;
pub use definition::{Definition, Draw, NamedFaults, Obligation, Setting};
pub use judge::Outcomes;
pub use parameters::{Parameter, Parameters};
pub use premise::{Circumstances, Premise};
pub use properties::outcome::Outcome;
pub use run::{GENERATED, Heal, Report, Run, VERSION, WITH_LATE_TIMERS};
pub use run_verdict::{RunVerdict, moment};
pub use seeds::{search, with_either_end};
#[doc(hidden)]
pub use waiting::{SLOW, Waiting};
use world::erased;
pub use world::{AnyWorld, Further, Judge};

/// Name and description of a guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Guarantee {
    /// Path of the function that checks it, such as `raft::fifo`.
    pub name: &'static str,
    /// Description in a sentence.
    pub says: &'static str,
    /// Kind, which decides when the guarantee can be checked.
    pub kind: Kind,
}

/// Guarantee of the service `S`, with the function that checks it.
pub struct Property<S: Service> {
    /// Name and description.
    pub promise: Guarantee,
    /// Function that checks a trace.
    pub check: fn(&Trace<ServiceTerms<S>>) -> Outcome,
}

/// Requests of a run: the time, the node, and the request.
pub type Workload<N> = Vec<(Time, NodeId, RequestOf<N>)>;

/// Function that builds the world of a run with this workload.
type Open = dyn Fn(&Scenario, &Run, &Parameters, Workload<Erased>) -> Result<Box<dyn AnyWorld>, String>
    + Send
    + Sync;

/// Function that opens a world, or explains why that is impossible.
pub type OpenWorld<'a> = dyn Fn() -> Result<Box<dyn AnyWorld>, String> + 'a;

/// Function that returns the requests of a run, with their types erased.
type Requests = dyn Fn(&Parameters) -> Result<Workload<Erased>, String> + Send + Sync;

/// Function that returns runs of a scenario.
type Runs = fn(&Scenario) -> Vec<Run>;

/// A [`Definition`] with nodes, parameters and chosen runs, whose types are erased.
pub struct Scenario {
    /// Name in commands and addresses.
    pub name: &'static str,
    /// Title for people.
    pub title: &'static str,
    /// Model in which the guarantees hold.
    pub model: Model,
    /// Parameters of a run.
    pub parameters: &'static [Parameter],
    /// Guarantees.
    pub promises: Vec<Guarantee>,
    /// Style in which runs are drawn.
    pub style: Style,
    requests: Box<Requests>,
    /// Type of the nodes' requests.
    request: TypeId,
    /// Type of the nodes' packets.
    packet: TypeId,
    /// Function by which adversaries change packets, if there is one.
    mutator: Option<Mutator<AnyValue>>,
    mutant: ActiveMutant,
    scenes: Runs,
    hunts: Runs,
    setting: Setting,
    /// The premises of the guarantees that have one.
    premises: Vec<(&'static str, Premise)>,
    /// The guarantees that only the course's design owes, and whether they are left out.
    of_the_course: Vec<Guarantee>,
    is_for_any_design: bool,
    /// Whether a verdict checks safety again after it has waited for liveness.
    owes_safety_in_waits: bool,
    /// The workload of runs with the parameter [`drawn::SEED`].
    drawn: Option<Box<Requests>>,
    open: Box<Open>,
}

impl Scenario {
    /// Creates a scenario from nodes, their guarantees and a workload.
    pub fn new<N: Node>(
        name: &'static str,
        title: &'static str,
        parameters: &'static [Parameter],
        guarantees: fn() -> Vec<Property<N::Implements>>,
        build: impl Fn(&Parameters) -> Vec<N> + Send + Sync + 'static,
        workload: fn(&Parameters) -> Result<Workload<N>, String>,
    ) -> Self {
        Scenario::of(Definition::new(name, title).owing(guarantees()), parameters, build, workload)
    }

    /// Puts nodes into a definition. `workload` gives the requests of the runs that are not drawn.
    pub fn of<N: Node>(
        definition: Definition<N::Implements>,
        parameters: &'static [Parameter],
        build: impl Fn(&Parameters) -> Vec<N> + Send + Sync + 'static,
        workload: impl Fn(&Parameters) -> Result<Workload<N>, String> + Send + Sync + 'static,
    ) -> Self {
        let build = move |p: &Parameters| build(p).into_iter().map(Erased::new).collect();
        let scenario = Scenario::defined(definition, parameters, Box::new(build), workload);
        Scenario { model: N::MODEL, packet: TypeId::of::<N::Packet>(), ..scenario }
    }

    /// Returns the nodes and the faults of its definition.
    pub fn setting(&self) -> &Setting {
        &self.setting
    }

    /// Sets the style in which runs are drawn. Without names of its own, it takes those of the definition.
    pub fn with_style(self, mut style: Style) -> Self {
        if style.names.is_empty() {
            style.names = self.setting.names.iter().map(ToString::to_string).collect();
        }
        Scenario { style, ..self }
    }

    /// Sets the mutant that the scenario runs.
    pub fn with_mutant(self, mutant: ActiveMutant) -> Self {
        Scenario { mutant, ..self }
    }

    /// Sets the function by which adversaries and traitors change packets. `P` must be the type of
    /// the nodes' packets; otherwise packets cannot be changed.
    pub fn with_mutator<P: Value>(self, mutator: fn(&P, &mut Draws) -> P) -> Self {
        if TypeId::of::<P>() != self.packet {
            return Scenario { mutator: None, ..self };
        }
        let change = move |packet: &AnyValue, draws: &mut Draws| {
            let changed = packet.get().map(|packet| AnyValue::new(mutator(packet, draws)));
            changed.unwrap_or_else(|| packet.clone())
        };
        Scenario { mutator: Some(change.into()), ..self }
    }

    /// Replaces the requests of the workload. Returns `None` if `R` is not the type of the nodes'
    /// requests.
    pub fn asked_for<R: Value + Send + Sync>(
        self,
        requests: Vec<(Time, NodeId, R)>,
    ) -> Option<Self> {
        let requests: Box<Requests> = Box::new(move |_| Ok(erased(requests.clone())));
        (TypeId::of::<R>() == self.request).then_some(Scenario { requests, drawn: None, ..self })
    }

    /// Sets the runs that [`scenes`](Scenario::scenes) and [`hunts`](Scenario::hunts) return.
    pub fn with_hunts(self, scenes: Runs, hunts: Runs) -> Self {
        Scenario { scenes, hunts, ..self }
    }

    /// Replaces each world by the one that `watch` makes of it, and adds guarantees that only these
    /// worlds check.
    pub fn with_worlds(
        self,
        judged: &[Guarantee],
        watch: fn(&OpenWorld) -> Result<Box<dyn AnyWorld>, String>,
    ) -> Self {
        let Scenario { open, promises, .. } = self;
        Scenario {
            promises: promises.into_iter().chain(judged.iter().copied()).collect(),
            open: Box::new(move |scenario, run, parameters, workload| {
                watch(&|| open(scenario, run, parameters, workload.clone()))
            }),
            ..self
        }
    }

    /// Returns the number of requests in the workload of a run, including those that its script
    /// leaves out.
    pub fn requests_of(&self, run: &Run) -> Result<u32, String> {
        Ok(self.workload(&self.parameters(&run.parameters)?)?.len() as u32)
    }

    /// Returns the base runs: short runs without faults, of which a systematic search tries every small variation.
    pub fn scenes(&self) -> Vec<Run> {
        (self.scenes)(self)
    }

    /// Returns runs with typical parameters and menus of faults, all within the model. The fault generator takes their
    /// parameters, clocks and traitors, the searches stay within their menus, and a sweep repeats them with many seeds.
    pub fn hunts(&self) -> Vec<Run> {
        (self.hunts)(self)
    }

    /// Returns the parameters of a run: the given values, and the defaults of all others.
    ///
    /// Fails if a name is unknown or a value is out of range.
    pub fn parameters(&self, given: &BTreeMap<String, u64>) -> Result<Parameters, String> {
        let names = || self.parameters.iter().map(|p| p.name).collect::<Vec<_>>().join(", ");
        let is_of_drawn = |name: &str| self.drawn.is_some() && drawn::PARAMETERS.contains(&name);
        let mut values = BTreeMap::new();
        for (name, value) in given {
            if is_of_drawn(name) || [plain::PLAIN, drawn::BACKLOG].contains(&name.as_str()) {
                values.insert(name.clone(), *value);
            } else if self.parameters.iter().all(|p| p.name != name) {
                return Err(format!("{} has no parameter {name:?}; it has {}", self.name, names()));
            }
        }
        for &Parameter { name, default, least, most, .. } in self.parameters {
            let value = given.get(name).copied().unwrap_or(default);
            if value < least || value > most {
                return Err(format!("{name} must be from {least} to {most}, not {value}"));
            }
            values.insert(name.to_string(), value);
        }
        Ok(Parameters(values))
    }

    /// Returns the world of this run before its first event. The error describes what is wrong with
    /// the run.
    pub fn open(&self, run: &Run) -> Result<Box<dyn AnyWorld>, String> {
        let parameters = self.parameters(&run.parameters)?;
        self.mutant.play();
        if !parameters.0.contains_key("nodes") {
            return Err(format!(
                "{} needs a parameter called \"nodes\", with the number of its nodes",
                self.name
            ));
        }
        let mut requests = self.workload(&parameters)?;
        if let Some(&kinds) = run.parameters.get(plain::PLAIN) {
            plain::make_plain(&mut requests, kinds, &run.script.without);
        }
        run.check(self, parameters.nodes(), requests.len() as u32)?;
        if run.tampers() && self.mutator.is_none() {
            return Err(format!(
                "the messages of {} cannot be tampered with: leave out tamper and byzantine",
                self.name
            ));
        }
        (self.open)(self, run, &parameters, requests)
    }
}
