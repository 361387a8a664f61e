//! Harnesses that take their guarantees, their workload and their faults from a definition.

use crate::{Harness, Setup};
use scenarios::drawn::{self, adversarial};
use scenarios::{Definition, Obligation};
use simulator::Node;
use std::rc::Rc;

/// Drawn runs are followed by one adversarial run for every so many of them.
const RUNS_PER_ADVERSARIAL: u64 = 4;

/// The numbers of the usual runs without faults, and with them.
const CALM_RUNS: u64 = 20;
const DRAWN_RUNS: u64 = 200;

impl<N: Node> Harness<N> {
    /// Creates a harness with all guarantees of a definition, and no runs yet. A page draws the runs with the labels of the
    /// scenario of that name, and `cargo book serve` judges an edit in it.
    pub fn of(mut definition: Definition<N::Implements>) -> Self {
        let mut harness = Harness::new(definition.title).scenario(definition.name);
        for Obligation { guarantee, check, premise, .. } in
            std::mem::take(&mut definition.obligations)
        {
            harness.known.push(guarantee);
            let place = harness.checks.len();
            harness =
                harness.guarantee(guarantee.kind, guarantee.says, Box::new(move |it| check(it)));
            harness.report.findings[place].premise = premise;
        }
        Harness { definition: Some(definition), ..harness }
    }

    /// Says that the definition is no scenario of the course.
    #[doc(hidden)]
    pub fn without_scenario(mut self) -> Self {
        self.report.scenario = None;
        self
    }

    /// Adds all the runs that follow from the definition: a few of its workload on the fewest nodes without faults, and then
    /// [drawn ones](Harness::drawn_runs). Most algorithms need no others. `nodes` gets the number of nodes and the seed.
    ///
    /// # Panics
    ///
    /// Unless [`Harness::of`] has made the harness.
    #[track_caller]
    pub fn usual_runs(self, nodes: impl Fn(u32, u64) -> Setup<N> + Clone + 'static) -> Self {
        let definition = self.definition.as_ref().expect("the usual runs need `Harness::of`");
        let (workload, calm) = (definition.workload.clone(), nodes.clone());
        // A single node would send nothing.
        let size = definition.setting.fewest.max(2);
        let about = match workload {
            Some(_) => "random requests, and nothing goes wrong",
            None => "nothing goes wrong",
        };
        let setup = move |seed| match &workload {
            Some(draw) => calm(size, seed).with_requests(draw(size, seed)),
            None => calm(size, seed),
        };
        self.runs(CALM_RUNS, about, setup).drawn_runs(DRAWN_RUNS, nodes)
    }

    /// Adds `count` runs in which the generator draws any faults that the definition allows, and a quarter as many with
    /// adversarial requests. They get the definition's workload, if it has one. `nodes` gets a drawn number of nodes, and
    /// the seed.
    ///
    /// # Panics
    ///
    /// Unless [`Harness::of`] has made the harness.
    #[track_caller]
    pub fn drawn_runs(self, count: u64, nodes: impl Fn(u32, u64) -> Setup<N> + 'static) -> Self {
        let definition = self.definition.clone().expect("drawn runs need `Harness::of`");
        let Definition { workload, adversary, setting, .. } = definition;
        let adversary = adversary.or_else(|| workload.clone());
        let setup = Rc::new(move |is_adversarial: bool, seed| {
            let size = if is_adversarial { adversarial::nodes } else { drawn::nodes };
            let mut setup =
                nodes(size(setting.fewest, seed).min(setting.most.max(setting.fewest)), seed);
            let mut allowed = setting.allowed(setup.allowed);
            allowed.is_adversarial = is_adversarial;
            match if is_adversarial { &adversary } else { &workload } {
                Some(draw) => {
                    let requests = draw(setup.trace().nodes, seed);
                    setup = setup.with_requests(requests);
                }
                // A workload that the harness brings may rely on its times.
                None if setting.named.is_none() => allowed.widens_gaps_from = None,
                None => {}
            }
            setup.allowed = allowed;
            setup
        });
        let plain = Rc::clone(&setup);
        let about = "requests that meet timers, restarts and outages";
        self.runs_with_any_faults(count, move |seed| plain(false, seed)).runs(
            count / RUNS_PER_ADVERSARIAL,
            about,
            move |seed| setup(true, seed).with_any_faults(),
        )
    }
}
