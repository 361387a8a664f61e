//! The test, the search and the picture of an algorithm, for which its description becomes a scenario.

use crate::subject::{self, Searched, Subject};
use crate::{Algorithm, labels, names};
use contract::layer::Value;
use harness::{Events, Interface, Workload};
use scenarios::{Check, Definition, Outcome, Parameter, Parameters, Run, Scenario};
use std::cell::Cell;
use std::sync::Arc;

/// A run with more records than this ends in an error, so that nodes that send more and more cannot fill the memory.
const MOST_RECORDS: usize = 200_000;

thread_local! {
    /// Whether [`scenario_of`] waits for a scenario, and that scenario.
    static IS_WANTED: Cell<bool> = const { Cell::new(false) };
    static HANDED_OVER: Cell<Option<Scenario>> = const { Cell::new(None) };
}

/// Returns the scenario, called "own", of the algorithm whose `main` this function calls. That call then plays nothing. This is how the
/// thorough judge of a page gets at an algorithm, whatever the rest of the reader's program looks like.
pub fn scenario_of(main: fn()) -> Option<Scenario> {
    IS_WANTED.set(true);
    main();
    IS_WANTED.set(false);
    HANDED_OVER.take()
}

/// Gives the algorithm to [`scenario_of`] if that waits for one, and otherwise back to the caller.
pub fn hand_over<R: Value, I: Value>(algorithm: Algorithm<R, I>) -> Option<Algorithm<R, I>> {
    // Only the first algorithm of a program is taken. Faults that cannot be read are reported by the usual `main`.
    if !IS_WANTED.get() || algorithm.defined().is_err() {
        return Some(algorithm);
    }
    HANDED_OVER.set(HANDED_OVER.take().or_else(|| algorithm.own_scenario().ok()));
    None
}

impl<R: Value, I: Value> Algorithm<R, I> {
    /// Checks the guarantees in runs with random and with aimed faults, for a test, and prints what it has tried. The
    /// environment variable `DISTSYS_EVENTS` sets the length of the search.
    ///
    /// # Panics
    ///
    /// If a run breaks a guarantee or ends in an error; the message shows the smallest such run found. Also if there is
    /// no guarantee, or if most runs are too hard to check, because such a test would show nothing.
    #[track_caller]
    pub fn assert_correct(self) {
        assert!(!self.definition.obligations.is_empty(), "{}", subject::NO_GUARANTEES);
        match self.search(None) {
            Ok((Searched { found: Some(found), .. }, _)) => panic!("{}", found.text),
            Ok((searched, tried)) if searched.is_undecided() => panic!("{tried}"),
            Ok((_, tried)) => print!("{tried}"),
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
        let names: Vec<_> =
            self.definition.obligations.iter().map(|it| it.guarantee.name).collect();
        assert!(names.contains(&guarantee), "there is no guarantee {guarantee:?} among {names:?}");
        match self.search(Some(guarantee)) {
            Ok((Searched { found: Some(found), .. }, _)) => {
                assert!(found.report.broken().is_some(), "{}", found.text);
            }
            Ok((_, tried)) => panic!(
                "no run breaks {guarantee}.\n{}",
                tried.split_once('\n').unwrap_or_default().1
            ),
            Err(error) => panic!("{error}"),
        }
    }

    /// Returns the run that a test finds, and what to say if there is none.
    fn search(self, guarantee: Option<&str>) -> Result<(Searched, String), String> {
        let (subject, budget) = (self.subject()?, subject::usual_budget()?);
        let searched = match guarantee {
            Some(guarantee) => subject.search_for_flaw(budget, guarantee)?,
            None => subject.search(&subject.usual, budget, None)?,
        };
        let tried = searched.in_vain(&subject, budget, "the environment variable DISTSYS_EVENTS=");
        Ok((searched, tried))
    }

    /// Searches as a test does, and draws the smallest run found that goes wrong, as SVG. If there is none, it draws an
    /// ordinary run.
    pub fn svg(self) -> Result<String, String> {
        let subject = self.subject()?;
        let scenario = (subject.scenario)();
        let report = match subject.search(&subject.usual, subject::usual_budget()?, None)?.found {
            Some(found) => found.report,
            None => subject::verdict(&scenario, &subject.usual)?.report(&scenario),
        };
        let marked = report.broken().map_or_default(|(_, it)| it.records.clone());
        Ok(figures::svg(
            &report.trace,
            &figures::Style {
                marked: marked.into_iter().map(|it| it as usize).collect(),
                ..scenario.style
            },
        ))
    }

    /// Erases the types.
    #[doc(hidden)]
    pub fn subject(self) -> Result<Subject, String> {
        let definition = self.defined()?;
        Ok(Subject {
            usual: Run::new(&self.scenario(definition.clone()), 1).with_faults(self.menu()?),
            has_deadline: false,
            scenario: Box::new(move || self.scenario(definition.clone())),
        })
    }

    /// Returns the scenario for the judge of a page. The error says that the faults cannot be read.
    #[doc(hidden)]
    pub fn own_scenario(&self) -> Result<Scenario, String> {
        let mut definition = self.defined()?;
        // The judge and the lab compile the program under different names.
        definition.name = "own";
        Ok(self.scenario(definition))
    }

    fn scenario(&self, mut definition: Definition<Interface<R, I>>) -> Scenario {
        let names = definition.setting.names;
        let mut style = labels::style(names);
        style.show.stores = self.draws_stores;
        for it in &mut definition.obligations {
            it.check = with_names(Arc::clone(&it.check), names);
        }
        let (node, workload) = (Arc::clone(&self.node), Arc::clone(&self.workload));
        let parameters = parameters(definition.setting.fewest);
        let mut scenario = Scenario::defined(
            definition,
            parameters,
            Box::new(move |p: &Parameters| vec![node(p.nodes()); p.nodes() as usize]),
            move |p: &Parameters| checked(workload(p.nodes()), p.nodes()),
        );
        scenario.model = self.model;
        scenario.with_style(style).with_worlds(&[], |open| {
            let mut world = open()?;
            world.limit(MOST_RECORDS);
            Ok(world)
        })
    }
}

/// Lets a check call the nodes by their names.
fn with_names<R: Value, I: Value>(
    check: Check<Interface<R, I>>,
    names: &'static [&'static str],
) -> Check<Interface<R, I>> {
    Arc::new(move |trace| {
        let mut outcome = check(trace);
        if let Outcome::Broken(violation) = &mut outcome {
            let events = Events::of(trace);
            let values =
                (events.requests().collect::<Vec<_>>(), events.indications().collect::<Vec<_>>());
            labels::mind(&values);
            if !names::has_other_letters(&values, names) {
                violation.explanation = names::named(&violation.explanation, names);
            }
        }
        outcome
    })
}

/// Returns the only parameter, the number of nodes.
fn parameters(nodes: u32) -> &'static [Parameter] {
    vec![Parameter {
        name: "nodes",
        about: "how many nodes",
        default: nodes.into(),
        least: 1,
        most: 26,
    }]
    .leak()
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
