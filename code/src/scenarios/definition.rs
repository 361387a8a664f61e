//! The one description of an algorithm that every judge reads.
//!
//! The Rust Playground compiles it for every quick run, so it names no figure, no serde and no [`Scenario`](crate::Scenario).

use crate::drawn::{Requests, SHORTEST_GAP};
use crate::{Check, Guarantee, Outcome, Premise, Property};
use contract::layer::Service;
use simulator::TraceOf;
use simulator::{Allowed, FaultMenu};
use std::sync::Arc;

/// Function that draws the requests of a run from the number of nodes and a seed.
pub type Draw<R> = Arc<dyn Fn(u32, u64) -> Requests<R> + Send + Sync>;

/// What an algorithm with the service `S` guarantees, and in which runs. It says nothing about how the nodes are built.
///
/// [`definitions`](crate::definitions) has those of the course. [`Scenario::of`](crate::Scenario::of) and `Harness::of`
/// put nodes into one.
#[non_exhaustive]
pub struct Definition<S: Service> {
    /// Name in commands and addresses.
    pub name: &'static str,
    /// Title for people.
    pub title: &'static str,
    /// The guarantees.
    pub obligations: Vec<Obligation<S>>,
    /// The workload of drawn runs.
    pub workload: Option<Draw<S::Request>>,
    /// The workload of [adversarial](crate::drawn::ADVERSARIAL) runs, if it is another one.
    pub adversary: Option<Draw<S::Request>>,
    /// The nodes and the faults.
    pub setting: Setting,
}

/// A guarantee with its check and its conditions.
#[non_exhaustive]
pub struct Obligation<S: Service> {
    /// Name and description.
    pub guarantee: Guarantee,
    /// Function that checks a trace.
    pub check: Check<S>,
    /// What it assumes of a run, beyond the model of the nodes.
    pub premise: Option<Premise>,
    /// Whether only the course's design owes it. A builder's own design does not.
    pub is_of_the_course: bool,
}

/// The nodes and the faults of an algorithm's runs.
#[derive(Clone)]
#[non_exhaustive]
pub struct Setting {
    /// The names of the first nodes in pictures. The others keep their letters.
    pub names: &'static [&'static str],
    /// The least number of nodes for which the workload makes sense.
    pub fewest: u32,
    /// The greatest number of nodes in adversarial runs.
    pub most: u32,
    /// Whether the guarantees may take it for granted that all nodes and requests of a run are there.
    pub needs_everything: bool,
    /// Adapts the faults that follow from the model, for assumptions that a model cannot express.
    pub allows: fn(&mut Allowed),
    /// The faults of an algorithm that has a single menu in place of hunts.
    pub named: Option<NamedFaults>,
}

/// A menu of faults, and how far a search may go beyond it.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct NamedFaults {
    /// The menu.
    pub menu: FaultMenu,
    /// Whether the menu was given with `until=`. Even safety may then rely on that time.
    pub has_deadline: bool,
    /// Whether its bound on delays only stands in for partial synchrony, so that safety may not rely on it.
    pub stabilises: bool,
    /// Whether the generator may draw all that the model allows, and not only the kinds of faults in the menu.
    pub includes_model: bool,
}

impl Setting {
    /// Returns the faults of a model that the generator may add to a drawn workload.
    pub fn allowed(&self, mut of_model: Allowed) -> Allowed {
        of_model.widens_gaps_from = Some(SHORTEST_GAP);
        if let Some(named) = &self.named {
            of_model.clock_steps |= named.menu.clocks.steps > 0;
        }
        (self.allows)(&mut of_model);
        of_model
    }
}

impl<S: Service> Definition<S> {
    /// Creates a definition without guarantees or workload, for two nodes or more.
    pub fn new(name: &'static str, title: &'static str) -> Self {
        let setting = Setting {
            names: &[],
            fewest: 2,
            most: 5,
            needs_everything: false,
            allows: |_| {},
            named: None,
        };
        Definition {
            name,
            title,
            obligations: Vec::new(),
            workload: None,
            adversary: None,
            setting,
        }
    }

    /// Adds guarantees that every design owes. Those that the definition already has are left out.
    #[must_use]
    pub fn owing(self, properties: Vec<Property<S>>) -> Self {
        self.adding(properties, false)
    }

    /// Like [`Definition::owing`], for guarantees that only the course's design owes.
    #[must_use]
    pub fn of_the_course(self, properties: Vec<Property<S>>) -> Self {
        self.adding(properties, true)
    }

    fn adding(mut self, properties: Vec<Property<S>>, is_of_the_course: bool) -> Self {
        let known = self.obligations.len();
        for Property { promise, check } in properties {
            if !self.obligations[..known].iter().any(|it| it.guarantee == promise) {
                self.oblige(promise, Arc::new(check)).is_of_the_course = is_of_the_course;
            }
        }
        self
    }

    /// Adds a guarantee whose check is a closure, and returns it, so that the caller can add a premise.
    pub fn oblige(&mut self, guarantee: Guarantee, check: Check<S>) -> &mut Obligation<S> {
        let place = self.obligations.len();
        self.obligations.push(Obligation {
            guarantee,
            check,
            premise: None,
            is_of_the_course: false,
        });
        &mut self.obligations[place]
    }

    fn obligation(&mut self, name: &str) -> &mut Obligation<S> {
        let found = self.obligations.iter_mut().find(|it| it.guarantee.name == name);
        found.unwrap_or_else(|| panic!("{} has no guarantee {name}", self.name))
    }

    /// Gives the guarantees with these names a premise.
    ///
    /// # Panics
    ///
    /// If the definition lacks one of them.
    #[must_use]
    pub fn given(mut self, premise: Premise, names: &[&str]) -> Self {
        for name in names {
            self.obligation(name).premise = Some(premise);
        }
        self
    }

    /// Replaces the check of the guarantee with this name.
    ///
    /// # Panics
    ///
    /// If the definition lacks it.
    #[must_use]
    pub fn checking<T: Into<Outcome>>(
        mut self,
        name: &str,
        check: impl Fn(&TraceOf<S>) -> T + Send + Sync + 'static,
    ) -> Self {
        self.obligation(name).check = Arc::new(move |trace| check(trace).into());
        self
    }

    /// Sets the workload of drawn runs, such as one of [`drawn`](crate::drawn).
    #[must_use]
    pub fn drawing(self, workload: fn(u32, u64) -> Requests<S::Request>) -> Self {
        Definition { workload: Some(Arc::new(workload)), ..self }
    }

    /// Sets the workload of adversarial runs.
    #[must_use]
    pub fn against(self, adversary: fn(u32, u64) -> Requests<S::Request>) -> Self {
        Definition { adversary: Some(Arc::new(adversary)), ..self }
    }

    /// Sets [`Setting::allows`].
    #[must_use]
    pub fn allowing(mut self, allows: fn(&mut Allowed)) -> Self {
        self.setting.allows = allows;
        self
    }

    /// Sets [`Setting::names`].
    #[must_use]
    pub fn named(mut self, names: &'static [&'static str]) -> Self {
        self.setting.names = names;
        self
    }

    /// Sets [`Setting::fewest`].
    #[must_use]
    pub fn at_least(mut self, nodes: u32) -> Self {
        self.setting.fewest = nodes;
        self
    }

    /// Gives it the name of a mutant or of a builder's project. The course's scenarios repeat their own names, because the map
    /// of the sources finds a scenario's algorithm from where its name stands as a string.
    pub(crate) fn called(self, name: &'static str) -> Self {
        Definition { name, ..self }
    }
}

impl<S: Service> Clone for Obligation<S> {
    fn clone(&self) -> Self {
        Obligation { check: Arc::clone(&self.check), ..*self }
    }
}

impl<S: Service> Clone for Definition<S> {
    fn clone(&self) -> Self {
        Definition {
            obligations: self.obligations.clone(),
            workload: self.workload.clone(),
            adversary: self.adversary.clone(),
            setting: self.setting.clone(),
            ..*self
        }
    }
}
