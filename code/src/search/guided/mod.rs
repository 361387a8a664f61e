//! The guided search: it watches a run, and aims faults at the moments at which a node changes.
//!
//! It knows no algorithm. `observer.rs` classifies each event, `attack.rs` decides when to strike, `injection.rs` and `probe.rs`
//! how, and `live.rs` writes each decision into an ordinary run. `knowledge.rs` remembers the path to each new state, and most
//! runs continue from one of these. `paced.rs` makes the few runs whose requests wait for the nodes.
//!
//! Source: few kinds of faults in each run are from swarm testing (Groce and others 2012), and feedback from abstract
//! states is from Mallory (Meng and others 2023) and ModelFuzz (Gulcan and others 2025).

mod attack;
mod injection;
mod knowledge;
mod live;
mod observer;
mod paced;
mod plan;
mod probe;
mod tactics;
mod tried;

use crate::rng::Rng;
use attack::Attack;
use contract::model::Timing;
use contract::node::{SECONDS, Time};
use contract::random::{Purpose, draws};
use knowledge::Knowledge;
use live::Live;
use plan::Plan;
pub(crate) use plan::duplicates;
use scenarios::{AnyWorld, Run, Scenario};
use simulator::{FaultMenu, Script};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;
use tactics::Tactics;
pub use tried::Tried;

/// A search that learns from its runs where faults matter. The same seed gives the same runs.
pub struct Guided<'a> {
    scenario: &'a Scenario,
    /// The runs whose workloads and networks it uses, each with the weighted number of events spent on it.
    bases: Vec<(Run, u64)>,
    menu: FaultMenu,
    deadline: Time,
    wanted: Option<Vec<&'a str>>,
    rng: Rng,
    /// The choices for paced runs, if nodes may restart and requests may wait.
    pacing: Option<Rng>,
    knowledge: Knowledge,
    spent: Spent,
    /// The number of events in the longest new run, so that no fault waits until a short run is over.
    longest: u64,
    /// What it has tried so far.
    pub tried: Tried,
}

/// The number of events that were played for each purpose.
#[derive(Default)]
struct Spent {
    /// For paced runs, and for all others.
    paced: u64,
    all: u64,
    /// For runs with random faults, which include those that are never aimed, such as forgeries.
    random: u64,
    /// For runs with a fault that outlasts the timers.
    long_faults: u64,
    /// For playing runs to their end, which only liveness needs.
    endings: u64,
    /// For new runs of each length.
    lengths: [u64; 6],
}

/// The lengths of new runs in events, each with the factor by which its events count. Most bugs show early in a run.
const LENGTHS: [(u64, u64); 6] =
    [(30, 2), (60, 1), (120, 1), (240, 2), (480, 4), (tactics::WHOLE, 4)];

impl<'a> Guided<'a> {
    /// Prepares a search with the workloads of these runs. It may combine the faults of all their menus, but a run gets
    /// no more crashes, partitions or pauses than a menu has, and keeps its timing model. Runs with a script are ignored.
    pub fn new(scenario: &'a Scenario, runs: impl IntoIterator<Item = Run>, seed: u64) -> Self {
        let runs = runs.into_iter().filter(|run| run.script == Script::default());
        let bases: Vec<_> = runs.map(|run| (run, 0)).collect();
        let menu =
            bases.iter().fold(FaultMenu::default(), |all, it| plan::widest(all, &it.0.faults));
        let mut timings =
            bases.iter().map(|it| it.0.faults.synchrony.timing()).chain([scenario.model.timing]);
        let is_paced =
            menu.recovery && menu.crashes > 0 && timings.all(|it| it != Timing::Synchronous);
        Guided {
            scenario,
            bases,
            tried: Tried::new(scenario, &menu),
            menu,
            // Twice as much must still be a valid time in a run.
            deadline: 10 * 3_600 * SECONDS,
            wanted: None,
            rng: Rng(draws(seed, Purpose::Swarm, 0, 0)),
            pacing: is_paced.then(|| Rng(draws(seed, Purpose::Swarm, 2, 0))),
            knowledge: Knowledge::default(),
            spent: Spent::default(),
            longest: 0,
        }
    }

    /// Ends all aimed faults by this time, and moves no request. Otherwise the faults may outlast the `until` of the menus.
    #[must_use]
    pub fn until(self, deadline: Time) -> Self {
        Guided { deadline: deadline.min(self.deadline), pacing: None, ..self }
    }

    /// Looks only for violations of the guarantees with these names.
    #[must_use]
    pub fn only(self, guarantees: impl IntoIterator<Item = &'a str>) -> Self {
        Guided { wanted: Some(guarantees.into_iter().collect()), ..self }
    }

    /// Plays runs until they have had this many more events, and an eighth as many in runs whose requests wait. Returns the
    /// first run that breaks a guarantee, or in which a node panics or its layers loop. Fails if a run does not fit the
    /// scenario.
    pub fn search(&mut self, events: u64) -> Result<Option<Run>, String> {
        self.search_aloud(events, &mut |_| {})
    }

    /// Like [`search`](Guided::search), but reports each version of a run before it is played, in case it never ends.
    pub(crate) fn search_aloud(
        &mut self,
        events: u64,
        on_run: &mut dyn FnMut(&Run),
    ) -> Result<Option<Run>, String> {
        let budget = self.spent.all.saturating_add(events);
        while self.spent.all < budget && !self.bases.is_empty() {
            // One event in twenty goes to random runs, because some fault kinds are never aimed.
            let is_random = self.spent.random * 20 <= self.spent.all;
            let found = if let Some(run) = self.next_paced()? {
                let before = self.spent.all;
                let found = self.play(run, on_run)?;
                self.spent.paced += std::mem::replace(&mut self.spent.all, before) - before;
                found
            } else if is_random {
                self.random(on_run)?
            } else {
                self.aimed(on_run)?
            };
            if found.is_some() {
                return Ok(found);
            }
        }
        Ok(None)
    }

    fn random(&mut self, on_run: &mut dyn FnMut(&Run)) -> Result<Option<Run>, String> {
        let run = self.bases[self.rng.index(self.bases.len())].0.with_seed(self.rng.seed());
        let before = self.spent.all;
        let found = self.play(run, on_run);
        self.spent.random += self.spent.all - before;
        found
    }

    /// Returns a paced run if one is due. They get an eighth as many events as the others, once the timers are known.
    fn next_paced(&mut self) -> Result<Option<Run>, String> {
        let is_due = self.spent.paced * 8 + 2_000 < self.spent.all;
        let Some(rng) = self.pacing.as_mut().filter(|_| is_due) else { return Ok(None) };
        let run = self.bases[rng.index(self.bases.len())].0.with_seed(rng.seed());
        let nodes = self.scenario.parameters(&run.parameters)?.nodes();
        let plan = Plan::new(run, nodes, &self.menu, self.deadline, false);
        paced::paced(self.scenario, plan, self.knowledge.few_timeouts(), rng).map(Some)
    }

    fn play(&mut self, run: Run, on_run: &mut dyn FnMut(&Run)) -> Result<Option<Run>, String> {
        on_run(&run);
        let mut world = self.scenario.open(&run)?;
        self.judge(run, &mut *world, true)
    }

    fn aimed(&mut self, on_run: &mut dyn FnMut(&Run)) -> Result<Option<Run>, String> {
        let before = self.spent.all;
        let known =
            if self.rng.below(10) < 7 { self.knowledge.next_state(&mut self.rng) } else { None };
        let share = if self.knowledge.has_long_timer() { 3 } else { 10 };
        let is_long_fault = known.is_some() && self.spent.long_faults * share < before;
        let mut live = match known {
            Some(state) => {
                let tactics = if is_long_fault {
                    Tactics::long_fault(&mut self.rng)
                } else {
                    Tactics::continuing(&mut self.rng, state.visits)
                };
                self.attack(state.plan, state.events, tactics, on_run)?
            }
            None => self.new_run(on_run)?,
        };
        let run = live.close();
        if live.has_failed {
            return Ok(Some(run));
        }
        on_run(&run);
        let is_at_rest = live.simulator().agenda.peek().is_none();
        let attacked = self.spent.all;
        // Only liveness needs the end of a run, so endings get about a seventh of the budget.
        let to_the_end = is_long_fault || is_at_rest || self.spent.endings * 7 <= attacked;
        let found = self.judge(run, &mut *live.world, to_the_end);
        if is_long_fault {
            self.spent.long_faults += self.spent.all - before;
        } else {
            self.spent.endings += self.spent.all - attacked;
        }
        found
    }

    /// Plays a new run, of the workload and the length that have had the least attention.
    fn new_run(&mut self, on_run: &mut dyn FnMut(&Run)) -> Result<Live, String> {
        let base = (0..self.bases.len()).min_by_key(|it| self.bases[*it].1).unwrap_or(0);
        let weighted = |it: &usize| (self.spent.lengths[*it] + LENGTHS[*it].0) * LENGTHS[*it].1;
        let length = (0..LENGTHS.len()).min_by_key(weighted).unwrap_or(0);
        let run = self.bases[base].0.with_seed(self.rng.seed());
        let nodes = self.scenario.parameters(&run.parameters)?.nodes();
        let plan = Plan::new(run, nodes, &self.menu, self.deadline, self.rng.one_in(4));
        let mut tactics = Tactics::opening(&mut self.rng, LENGTHS[length].0);
        tactics.warm_up %= 1 + self.longest / 2;
        let live = self.attack(Rc::new(plan), 0, tactics, on_run)?;
        self.longest = self.longest.max(live.events);
        // In a larger cluster, more faults have to coincide.
        self.bases[base].1 += (live.events + 1) * u64::from(nodes.max(3)).pow(3);
        self.spent.lengths[length] += live.events + 1;
        Ok(live)
    }

    /// Replays the first events of a plan, and goes on from there with faults.
    fn attack(
        &mut self,
        plan: Rc<Plan>,
        events: u64,
        tactics: Tactics,
        on_run: &mut dyn FnMut(&Run),
    ) -> Result<Live, String> {
        on_run(&plan.run);
        let most = self.longest_run();
        let Guided { scenario, rng, knowledge, .. } = self;
        let live = Live::new(scenario, plan, events)?;
        let mut attack =
            Attack { scenario, rng, knowledge, live, tactics, overhead: 0, indications: 0 };
        attack.play(most, on_run)?;
        self.spent.all += attack.live.events + attack.overhead;
        Ok(attack.live)
    }

    /// Returns the number of events after which a run is given up. No single run may use up a small budget.
    fn longest_run(&self) -> u64 {
        (2_000 + self.spent.all / 8).min(20_000)
    }

    /// Returns the run if it goes wrong, both in this world and when it is replayed. Unless the world is played
    /// `to_the_end`, only safety is checked.
    #[expect(clippy::disallowed_methods, reason = "the inner loop of a search")]
    fn judge(
        &mut self,
        run: Run,
        world: &mut dyn AnyWorld,
        to_the_end: bool,
    ) -> Result<Option<Run>, String> {
        let is_wanted = |name: &str| self.wanted.as_ref().is_none_or(|all| all.contains(&name));
        let before = world.moves().len();
        world.limit(world.records() + 4 * self.longest_run() as usize);
        let is_suspect = catch_unwind(AssertUnwindSafe(|| {
            let is_over = to_the_end && run.finish(world).is_ok();
            world
                .outcomes(is_over)
                .iter()
                .any(|(it, outcome)| outcome.is_broken() && is_wanted(it.name))
        }));
        self.spent.all += (1 + world.moves().len() - before) as u64;
        self.tried.add(world);
        if matches!(is_suspect, Ok(false)) {
            return Ok(None);
        }
        self.spent.all += world.moves().len() as u64;
        match catch_unwind(AssertUnwindSafe(|| run.verdict(self.scenario))) {
            Ok(verdict) => {
                Ok(verdict?.blame().iter().any(|(it, _)| is_wanted(it.name)).then_some(run))
            }
            Err(_) => Ok(Some(run)),
        }
    }
}
