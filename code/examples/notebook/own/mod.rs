//! An algorithm of one's own, in one file: its nodes, a workload and guarantees.

mod below;
mod command;
mod course;
mod lab;
mod labels;
mod names;
mod picture;
mod search;

use distsys::layer::{Links, MILLIS, Model, Service, Timing, Value};
use distsys::scenarios::{Check, Guarantee, Parameter, Parameters, Run, Scenario};
use distsys::sim::{FaultMenu, Node, Synchrony};
use distsys::spec::Kind;
use std::any::type_name_of_val;
use std::process::ExitCode;
use std::sync::Arc;

pub use below::{
    causal_broadcast, fifo_broadcast, fifo_links, network, raft_broadcast, reliable_broadcast,
    reliable_links, total_order_broadcast,
};
pub use course::show_scenario;
pub use distsys::harness::{Event, Events, Interface, Workload};
use search::{Budget, Subject, Whole};

/// A function that returns `Err` with an explanation if the events break a guarantee.
type Holds<R, I> = Arc<dyn Fn(&Events<R, I>) -> Result<(), String> + Send + Sync>;

/// Makes the scenario from these guarantees. With a [`Whole`], it is the scenario in which that run is shrunk.
type Make<R, I> = dyn Fn(&[(Guarantee, Holds<R, I>)], u32, Option<Whole>) -> Scenario + Send + Sync;

/// A run with more records than this ends in an error, so that nodes that send more and more cannot fill the memory.
const MOST_RECORDS: usize = 200_000;

/// An algorithm with its workload and guarantees. `R` is the type of its requests, and `I` that of its indications.
pub struct Algorithm<R, I> {
    make: Box<Make<R, I>>,
    guarantees: Vec<(Guarantee, Holds<R, I>)>,
    nodes: u32,
    names: &'static [&'static str],
    faults: &'static str,
    draws_stores: bool,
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
        let make = move |guarantees: &[(Guarantee, Holds<R, I>)], nodes, whole: Option<Whole>| {
            let check = |(guarantee, holds): &(Guarantee, Holds<R, I>)| {
                let (kind, holds) = (guarantee.kind, Arc::clone(holds));
                let check: Check<N::Implements> = Arc::new(move |trace| match whole {
                    Some(whole) if !whole.is_in(trace) => Ok(()),
                    _ => Events::of(trace).verdict(kind, &*holds),
                });
                (*guarantee, check)
            };
            let checks = guarantees.iter().map(check).collect();
            let build = move |p: &Parameters| vec![node(p.nodes()); p.nodes() as usize];
            let requests = move |p: &Parameters| checked(workload(p.nodes()), p.nodes());
            let parameters = parameters(nodes, whole.is_some());
            Scenario::from_closures(name, title, parameters, checks, build, requests)
        };
        let faults = usual_faults(N::MODEL);
        Algorithm {
            make: Box::new(make),
            guarantees: Vec::new(),
            nodes: 3,
            names: &[],
            faults,
            draws_stores: true,
        }
    }

    /// Sets the number of nodes, which is 3 otherwise.
    #[must_use]
    pub fn nodes(self, nodes: u32) -> Self {
        Algorithm { nodes, ..self }
    }

    /// Names the nodes A, B and so on in pictures, labels, states and explanations, and makes as many nodes as there are
    /// names. A capital letter that stands alone is taken for a node, unless it is in quotes or is the article "A".
    #[must_use]
    pub fn names(self, names: &'static [&'static str]) -> Self {
        Algorithm { names, nodes: names.len() as u32, ..self }
    }

    /// Sets the faults of every run, as in `"loss=20% crashes=1"`; `--faults list` explains them. Otherwise no node
    /// crashes, and the network loses and duplicates packets if the model of the nodes allows it. If the model
    /// assumes timing and the faults name none, packets take at most 20 ms.
    #[must_use]
    pub fn faults(self, faults: &'static str) -> Self {
        Algorithm { faults, ..self }
    }

    /// Leaves the writes to stable storage out of the pictures, which makes room for the messages.
    #[must_use]
    pub fn hide_stores(self) -> Self {
        Algorithm { draws_stores: false, ..self }
    }

    /// Adds a guarantee that nothing bad ever happens. `says` states it in a sentence. `holds` gets all events of a run, or
    /// of its beginning, and must find a violation anywhere among them.
    #[must_use]
    pub fn safety(
        self,
        says: &'static str,
        holds: impl Fn(&Events<R, I>) -> Result<(), String> + Send + Sync + 'static,
    ) -> Self {
        self.guarantee(Kind::Safety, says, type_name_of_val(&holds), Arc::new(holds))
    }

    /// Adds a guarantee that must hold when a run has ended. `says` states it in a sentence.
    #[must_use]
    pub fn liveness(
        self,
        says: &'static str,
        holds: impl Fn(&Events<R, I>) -> Result<(), String> + Send + Sync + 'static,
    ) -> Self {
        self.guarantee(Kind::Liveness, says, type_name_of_val(&holds), Arc::new(holds))
    }

    /// Adds a guarantee under the name of its function, or under a number if that is no name of its own.
    fn guarantee(
        mut self,
        kind: Kind,
        says: &'static str,
        function: &'static str,
        holds: Holds<R, I>,
    ) -> Self {
        let mut name = function.rsplit("::").next().unwrap_or(function);
        let is_taken = self.guarantees.iter().any(|(other, _)| other.name == name);
        if is_taken || !name.chars().all(|c| c.is_alphanumeric() || c == '_') {
            name = format!("guarantee_{}", self.guarantees.len() + 1).leak();
        }
        self.guarantees.push((Guarantee { name, says, kind }, holds));
        self
    }

    /// Runs the program of the example: shows a run, and searches for one that breaks a guarantee. `--help` lists the
    /// options.
    pub fn main(self) -> ExitCode {
        shell::end_when_output_closes();
        crate::end(self.subject().and_then(command::run))
    }

    /// Checks the guarantees in runs with random and with aimed faults, for a test, and prints what it has tried. The
    /// environment variable `DISTSYS_EVENTS` sets the length of the search.
    ///
    /// # Panics
    ///
    /// If a run breaks a guarantee or ends in an error; the message shows the smallest such run found. Also if there is
    /// no guarantee, because such a test would check nothing.
    #[track_caller]
    pub fn assert_correct(self) {
        assert!(!self.guarantees.is_empty(), "{}", search::NO_GUARANTEES);
        match self.search(None) {
            Ok((None, tried)) => print!("{tried}"),
            Ok((Some(found), _)) => panic!("{}", found.text),
            Err(error) => panic!("{error}"),
        }
    }

    /// Checks that some run breaks the guarantee whose function has this name, for the test of a flawed design.
    ///
    /// # Panics
    ///
    /// If no such run is found.
    #[track_caller]
    pub fn assert_breaks(self, guarantee: &str) {
        let names: Vec<_> = self.guarantees.iter().map(|(it, _)| it.name).collect();
        assert!(names.contains(&guarantee), "there is no guarantee {guarantee:?} among {names:?}");
        match self.search(Some(guarantee)) {
            Ok((Some(found), _)) => assert!(found.report.broken().is_some(), "{}", found.text),
            Ok((None, tried)) => panic!(
                "no run breaks {guarantee}.\n{}",
                tried.split_once('\n').unwrap_or_default().1
            ),
            Err(error) => panic!("{error}"),
        }
    }

    /// Returns the run that a test finds, and what to say if there is none.
    fn search(self, guarantee: Option<&str>) -> Result<(Option<search::Found>, String), String> {
        let (subject, budget) = (self.subject()?, Budget::usual()?);
        let (found, tried) = subject.search(&subject.usual, budget, guarantee)?;
        Ok((found, budget.in_vain(&tried, "the environment variable DISTSYS_EVENTS=")))
    }

    fn subject(self) -> Result<Subject, String> {
        let Algorithm { make, guarantees, nodes, names, faults, draws_stores } = self;
        let mut menu: FaultMenu =
            faults.parse().map_err(|error| format!("faults({faults:?}): {error}"))?;
        let with_names = |(guarantee, holds): (Guarantee, Holds<R, I>)| {
            let holds: Holds<R, I> = Arc::new(move |events| {
                holds(events).map_err(|why| {
                    let values =
                        (Vec::from_iter(events.requests()), Vec::from_iter(events.indications()));
                    labels::mind(&values);
                    if names::has_other_letters(&values, names) {
                        why
                    } else {
                        names::named(&why, names)
                    }
                })
            });
            (guarantee, holds)
        };
        let guarantees: Vec<_> = guarantees.into_iter().map(with_names).collect();
        let scenario = move |whole: Option<Whole>| {
            let nodes = whole.map_or(nodes, |whole| whole.nodes);
            let mut style = labels::style(names);
            style.show.stores = draws_stores;
            make(&guarantees, nodes, whole).with_style(style).with_worlds(&[], |open| {
                let mut world = open()?;
                world.limit(MOST_RECORDS);
                Ok(world)
            })
        };
        let plain = scenario(None);
        if plain.model.timing != Timing::Asynchronous && !faults.contains("timing=") {
            menu.synchrony = Synchrony::Synchronous { bound: 20 * MILLIS };
        }
        let usual = Run::new(&plain, 1).with_faults(menu);
        Ok(Subject { scenario: Box::new(scenario), usual, has_deadline: faults.contains("until=") })
    }
}

/// Returns the only parameter, the number of nodes. It is fixed while a run is shrunk, because workloads and guarantees
/// are often written for one number.
fn parameters(nodes: u32, is_fixed: bool) -> &'static [Parameter] {
    let default = u64::from(nodes);
    let (least, most) = if is_fixed { (default, default) } else { (1, 26) };
    vec![Parameter { name: "nodes", about: "how many nodes", default, least, most }].leak()
}

/// Refuses a workload that asks a node that does not exist.
fn checked<R: Value>(workload: Workload<R>, nodes: u32) -> Result<Workload<R>, String> {
    labels::mind(&workload);
    match workload.iter().find(|(_, node, _)| node.0 >= nodes) {
        Some((_, node, _)) => Err(format!(
            "the workload has a request for node {node}, but the run has {nodes} nodes"
        )),
        None => Ok(workload),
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
