//! The search in rounds: it chooses the order of events, and their times follow from that.
//!
//! It knows no algorithm, and checks only safety. `execution.rs` holds back all events, `round.rs` chooses among them,
//! `corpus.rs` keeps new states to continue from, `promises.rs` tests whether a node stands by what it has sent,
//! `gaps.rs` finds where it sends before it stores, `lapses.rs` follows up on what it has forgotten, `contests.rs` lets two
//! nodes compete for a third, and `script.rs` turns an execution into an ordinary run.
//!
//! Related: a partition for each round, as in Twins (Bano and others 2020), and testing by communication closure (Drăgoi
//! and others 2020).

mod contests;
mod corpus;
mod execution;
mod gaps;
mod lapses;
mod promises;
mod round;
mod script;

use crate::rng::Rng;
use contract::model::{Links, Nodes, Timing};
use contract::node::NodeId;
use contract::random::{Purpose, draws};
use corpus::{Branch, Corpus, SHALLOW, Summary};
use execution::{Execution, STEP};
use gaps::{Gap, Gaps};
use promises::Promise;
use round::{Odds, Round};
use scenarios::{AnyWorld, Heal, Run, RunVerdict, Scenario};
use simulator::erased::Erased;
use simulator::{Fault, FaultMenu, Network, Rate, Script, Synchrony, World};
use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;

/// The number of events after which no further round is added to a state.
const SHORT: usize = 35;
/// The number of events after which the search goes one round deeper.
const EVENTS_A_DEPTH: u64 = 50_000;

/// The number of events for which the search adds one contest.
const EVENTS_A_CONTEST: u64 = 4_000;

/// A search for an order of events that breaks a safety guarantee. The same seed gives the same runs.
pub struct Rounds<'a> {
    scenario: &'a Scenario,
    /// The runs whose workloads it uses, each with its number of nodes. The simplest comes first.
    bases: Vec<(u32, Run)>,
    allowed: Allowed,
    wanted: Option<Vec<&'a str>>,
    on_run: Option<&'a mut dyn FnMut(&Run)>,
    rng: Rng,
    corpus: Corpus,
    /// Any world of the scenario, for its guarantees, and the behaviours that it has judged.
    world: Option<Box<dyn AnyWorld>>,
    judged: BTreeSet<u64>,
    /// The number of events that went to tests of promises, and to nodes that were left alone.
    on_promises: u64,
    on_waiting: u64,
    contests: u64,
    gaps: Gaps,
    /// The number of events that it has played.
    pub events: u64,
    /// The number of runs that it has tried. Most of them share their beginning with others.
    pub runs: u64,
}

/// The faults that both the model and a menu allow.
#[derive(Clone, Copy, Default)]
struct Allowed {
    losses: bool,
    duplicates: bool,
    restarts: u32,
}

impl<'a> Rounds<'a> {
    /// Prepares a search with the workloads of these runs, and with the losses, duplicates and restarts of their menus.
    /// Packets, timers and requests may be late by any amount, so it tries nothing in a synchronous model. Runs with a script
    /// are ignored. Fails if a run does not fit the scenario.
    pub fn new(
        scenario: &'a Scenario,
        runs: impl IntoIterator<Item = Run>,
        seed: u64,
    ) -> Result<Self, String> {
        let (mut bases, mut allowed, model) =
            (Vec::<(u32, Run)>::new(), Allowed::default(), scenario.model);
        for run in runs {
            let FaultMenu { network, synchrony, crashes, recovery, .. } = run.faults;
            if run.script != Script::default()
                || [model.timing, synchrony.timing()].contains(&Timing::Synchronous)
            {
                continue;
            }
            if model.links >= Links::FairLoss {
                allowed.losses |= network.loss > Rate::NEVER;
                allowed.duplicates |= crate::guided::duplicates(&network);
            }
            if recovery && model.nodes >= Nodes::CrashRecovery {
                allowed.restarts = allowed.restarts.max(crashes);
            }
            if bases.iter().all(|(_, base)| base.parameters != run.parameters) {
                let nodes = scenario.parameters(&run.parameters)?.nodes();
                bases.push((nodes, without_faults(run, synchrony)));
            }
        }
        // A cluster that is smaller than usual may lack a role.
        let usual = scenario.parameters(&Default::default())?.nodes();
        bases.sort_by_key(|(nodes, run)| (usual.max(*nodes), run.parameters.len()));
        Ok(Rounds::with(scenario, bases, allowed, seed))
    }

    fn with(scenario: &'a Scenario, bases: Vec<(u32, Run)>, allowed: Allowed, seed: u64) -> Self {
        let (rng, corpus) = (Rng(draws(seed, Purpose::Swarm, 1, 0)), Corpus::default());
        Rounds {
            scenario,
            bases,
            allowed,
            wanted: None,
            on_run: None,
            rng,
            corpus,
            world: None,
            judged: BTreeSet::new(),
            on_promises: 0,
            on_waiting: 0,
            contests: 0,
            gaps: Gaps::default(),
            events: 0,
            runs: 0,
        }
    }

    /// Looks only for violations of the guarantees with these names.
    #[must_use]
    pub fn only(self, guarantees: impl IntoIterator<Item = &'a str>) -> Self {
        Rounds { wanted: Some(guarantees.into_iter().collect()), ..self }
    }

    /// Reports the run before each event, in case that never ends. This makes the search much slower.
    #[must_use]
    pub fn reporting(self, on_run: &'a mut dyn FnMut(&Run)) -> Self {
        Rounds { on_run: Some(on_run), ..self }
    }

    /// Plays this many more events. Returns the first run that breaks a safety guarantee when the simulator replays it, or
    /// in which a node panics or its layers loop.
    pub fn search(&mut self, events: u64) -> Result<Option<Run>, String> {
        let budget = self.events.saturating_add(events);
        while self.events < budget && !self.bases.is_empty() {
            self.corpus.deepest = (5 + self.events / EVENTS_A_DEPTH).min(16);
            if let Some(run) = self.leave_alone()? {
                return Ok(Some(run));
            }
            if let Some(run) = self.contest()? {
                return Ok(Some(run));
            }
            // Tests of promises get a quarter of the events.
            let is_test = self.on_promises * 4 < self.events;
            let (promise, start) = match is_test.then(|| self.corpus.promises.pick()).flatten() {
                Some((promise, branch)) => (Some(promise), branch),
                None => (None, self.next_branch()?),
            };
            let (draws, mut branch) = (self.rng.0.clone(), Branch::clone(&start));
            let gaps = self.extend(&mut branch, promise.clone(), None);
            let mut found = self.judge_if_new(branch)?;
            if let (None, Some(gap)) = (&found, self.gaps.choose(&gaps)) {
                // The same draws lead to the same event, in which the node now crashes.
                let (later, mut branch) =
                    (std::mem::replace(&mut self.rng.0, draws), Branch::clone(&start));
                self.extend(&mut branch, promise, Some(gap));
                self.rng.0 = later;
                found = self.judge_if_new(branch)?;
            }
            if found.is_some() {
                return Ok(found);
            }
        }
        Ok(None)
    }

    /// Tests what timers make a node forget, if that is due. These tests come on top of the budget, and add an eighth at most.
    fn leave_alone(&mut self) -> Result<Option<Run>, String> {
        let is_due = self.on_waiting * 8 < self.events && self.allowed.restarts > 0;
        let picked = is_due.then(|| self.corpus.promises.pick_contested()).flatten();
        let Some((promise, start)) = picked else { return Ok(None) };
        let rng = Rng(draws(start.base.seed, Purpose::Swarm, 6, self.on_waiting));
        let branch = self.aside(Branch::clone(&start), rng, |round| round.leave_alone(promise));
        self.on_waiting += 1 + (branch.execution.log.len() - start.execution.log.len()) as u64;
        self.judge(branch)
    }

    /// Lets two of three nodes compete for the third, if that is due. Only timeouts can settle such a contest.
    fn contest(&mut self) -> Result<Option<Run>, String> {
        let (nodes, base) = &self.bases[0];
        let may_elect = *nodes == 3 && self.scenario.model.timing == Timing::PartiallySynchronous;
        if !may_elect || (self.contests + 1) * EVENTS_A_CONTEST > self.events {
            return Ok(None);
        }
        self.contests += 1;
        let mut rng = Rng(draws(self.events, Purpose::Swarm, 7, self.contests));
        let base = base.with_seed(rng.seed());
        let world = simulator(&mut *self.scenario.open(&base)?)?.clone();
        let branch = self.aside(begin(Rc::new(base), world), rng, contests::play);
        self.judge(branch)
    }

    /// Adds a test to a branch. It has random numbers of its own, and adds no state to the corpus.
    fn aside(&mut self, mut branch: Branch, mut rng: Rng, test: impl FnOnce(&mut Round)) -> Branch {
        let (base, allowed, on_run) = (Rc::clone(&branch.base), self.allowed, &mut self.on_run);
        let before_event = &mut |execution: &Execution| report(on_run, execution, &base, allowed);
        let rng = &mut rng;
        let (odds, gaps) = (&Odds::draw(rng), Vec::new());
        test(&mut Round {
            branch: &mut branch,
            corpus: None,
            rng,
            odds,
            allowed,
            before_event,
            gaps,
            crash: None,
        });
        branch
    }

    /// Judging costs more than playing. Few guarantees read anything but the behaviour, so they get only a sample.
    fn judge_if_new(&mut self, branch: Branch) -> Result<Option<Run>, String> {
        let is_new = self.judged.insert(branch.execution.behaviour) || self.rng.one_in(16);
        if is_new || branch.execution.has_failed { self.judge(branch) } else { Ok(None) }
    }

    /// Returns a known state to continue from, or the beginning of a run.
    fn next_branch(&mut self) -> Result<Rc<Branch>, String> {
        // In a larger cluster or with more keys, more events have to coincide.
        let base = if self.rng.one_in(8) { self.rng.index(self.bases.len()) } else { 0 };
        let (nodes, base) = &self.bases[base];
        if let Some(branch) = self.corpus.pick(*nodes, &mut self.rng) {
            return Ok(branch);
        }
        let base = base.with_seed(self.rng.seed());
        let world = self.world.insert(self.scenario.open(&base)?);
        Ok(Rc::new(begin(Rc::new(base), simulator(&mut **world)?.clone())))
    }

    /// Adds the test of a promise, a probe or a few rounds to a branch. Returns the gaps of the new events.
    fn extend(
        &mut self,
        branch: &mut Branch,
        promise: Option<Promise>,
        crash: Option<Gap>,
    ) -> Vec<Gap> {
        let (base, allowed, before) =
            (Rc::clone(&branch.base), self.allowed, branch.execution.log.len());
        let Rounds { rng, corpus, on_run, .. } = self;
        let before_event = &mut |execution: &Execution| report(on_run, execution, &base, allowed);
        let rounds = if branch.depth < SHALLOW { 1 } else { 1 + rng.below(9) };
        let wants_probe =
            branch.depth >= SHALLOW && rng.below(10) < if branch.depth == SHALLOW { 8 } else { 3 };
        let odds = &Odds::draw(rng);
        // What follows a test is no simple way to a state.
        let corpus = promise.is_none().then_some(corpus);
        let mut round =
            Round { branch, corpus, rng, odds, allowed, before_event, gaps: Vec::new(), crash };
        round.branch.depth += 1;
        if let Some(promise) = promise {
            round.test(promise);
            self.on_promises += 1 + (round.branch.execution.log.len() - before) as u64;
        } else if wants_probe {
            round.probe();
        } else {
            for _ in 0..rounds {
                round.play();
                // A round that has changed nothing does not count.
                round.branch.depth += u64::from(!round.branch.changed.is_empty());
                if round.branch.execution.log.len() > before + SHORT {
                    break;
                }
            }
        }
        let gaps = round.gaps;
        self.events += 1 + (branch.execution.log.len() - before) as u64;
        self.runs += 1;
        gaps
    }

    /// Returns the run of a branch if it goes wrong, both here and in a replay.
    #[expect(clippy::disallowed_methods, reason = "the inner loop of a search")]
    fn judge(&mut self, mut branch: Branch) -> Result<Option<Run>, String> {
        let Some(world) = self.world.as_deref_mut() else { return Ok(None) };
        simulator(world)?.trace = branch.execution.world.trace.take();
        let mut broken = world.outcomes(false);
        broken.retain(|(it, outcome)| {
            outcome.is_broken() && self.wanted.as_ref().is_none_or(|all| all.contains(&it.name))
        });
        if broken.is_empty() && !branch.execution.has_failed {
            return Ok(None);
        }
        branch.execution.world.trace = simulator(world)?.trace.take();
        let run = script::to_run(&branch.execution, &branch.base, self.allowed.losses);
        // Timers of many hours make a run longer than the simulator allows.
        let Ok(mut replay) = self.scenario.open(&run) else { return Ok(None) };
        let end = catch_unwind(AssertUnwindSafe(|| run.finish(&mut *replay)));
        self.events += replay.moves().len() as u64;
        let has_failed = branch.execution.has_failed && !matches!(end, Ok(Ok(())));
        let (circumstances, cut) = (run.circumstances(self.scenario)?, "only safety is judged");
        let verdict = RunVerdict::of(self.scenario, run, replay, Some(cut.into()), circumstances);
        let is_confirmed = broken.iter().any(|(it, _)| verdict.violation(it.name).is_some());
        Ok((has_failed || is_confirmed).then_some(verdict.run))
    }
}

/// Passes the run of an execution to the caller, if that has asked for it.
fn report(
    on_run: &mut Option<&mut dyn FnMut(&Run)>,
    execution: &Execution,
    base: &Run,
    allowed: Allowed,
) {
    if let Some(on_run) = on_run {
        on_run(&script::to_run(execution, base, allowed.losses));
    }
}

fn without_faults(run: Run, synchrony: Synchrony) -> Run {
    let faults = FaultMenu { synchrony, until: 0, ..FaultMenu::of_network(Network::calm()) };
    Run { faults, heal: Heal::All, ..run }
}

fn simulator(world: &mut dyn AnyWorld) -> Result<&mut World<Erased>, &'static str> {
    world.simulator().ok_or("this scenario hides its simulator from the search")
}

fn begin(base: Rc<Run>, world: World<Erased>) -> Branch {
    let mut execution = Execution::new(world);
    // Only a slow node has late timers, and guarantees about calm runs must see that it is slow.
    for node in execution.world.nodes() {
        let slow = execution.fault(Fault::Slow(node, STEP));
        execution.play(slow, &mut |_| {});
    }
    let summaries = vec![Summary::default(); execution.inboxes.len()];
    Branch {
        base,
        execution,
        depth: 0,
        restarts: 0,
        actor: NodeId(0),
        changed: Vec::new(),
        summaries,
    }
}
