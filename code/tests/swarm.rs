//! The swarm test: each seed draws the parameters of one run of a scenario, and the fault generator draws its faults.

mod large;

pub use large::RAFT_FOR_A_SERVICE;

use crate::failure::{explained, is_only_slow};
use distsys::layer::{SECONDS, names::C};
use distsys::scenarios::{AnyWorld, Outcome, Outcomes, Parameter, Premise, Run, Scenario, drawn};
use distsys::search::with_drawn_faults;
use distsys::sim::erased::Erased;
use distsys::sim::menu::Clocks;
use distsys::sim::random::{Draws, Purpose, below, draws};
use distsys::sim::trace::{Record, Trace};
use distsys::sim::{Allowed, Fault, What};
use distsys::spec::Kind;
use distsys::spec::fair_loss_link::AGAIN_AND_AGAIN;
use std::collections::BTreeMap;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

const REMEMBERED: &str = "atomic_commit::remembered";
/// Parameters that are the seeds of workloads.
const SEEDS: [&str; 3] = ["workload", "plan", "pattern"];
/// Numbers of nodes for the scenarios that allow a whole alphabet of them, which would take too long.
const SIZES: [u64; 10] = [1, 2, 2, 3, 3, 3, 3, 4, 5, 6];
/// A run counts as at least this many records, because drawing and judging it takes time too.
const OVERHEAD: usize = 2_000;
/// Stands for a guarantee in [`Counts::broken`] if a node or a property panics.
pub const PANIC: &str = "no panic";
/// Stands for a guarantee in [`Counts::broken`] if the simulator cannot finish a run.
pub const ENDLESS: &str = "the run ends";

/// Lets the scenario have a single node, if its workload allows that. The catalogue asks for more nodes, so that the
/// smallest runs that pages and graders show have some communication.
pub fn from_one_node(mut scenario: Scenario) -> Scenario {
    if scenario.setting().fewest == 1 {
        let parameters = scenario.parameters.to_vec().leak();
        parameters.iter_mut().filter(|it| it.name == "nodes").for_each(|it| it.least = 1);
        scenario.parameters = parameters;
    }
    scenario
}

/// The runs of a scenario, one for each seed.
pub struct Swarm<'a> {
    scenario: &'a Scenario,
    /// The hunts that are not calm.
    hunts: Vec<Run>,
}

/// The results of some runs.
#[derive(Debug, Default)]
pub struct Counts {
    /// Number of runs.
    pub runs: u64,
    /// Number of these runs on which a checker gave up.
    pub undecided: u64,
    /// For each broken guarantee, the number of runs that break it and the first seed.
    pub broken: BTreeMap<&'static str, (u64, u64)>,
    /// For each liveness property, the number of runs in which it obliged no node.
    pub excused: BTreeMap<&'static str, u64>,
}

impl<'a> Swarm<'a> {
    /// Creates the swarm of a scenario.
    pub fn of(scenario: &'a Scenario) -> Self {
        let mut hunts = scenario.hunts();
        hunts.retain(|hunt| !hunt.script.calm);
        assert!(!hunts.is_empty(), "{} needs a hunt that is not calm", scenario.name);
        Swarm { scenario, hunts }
    }

    /// Returns the run of this seed. Its parameters are the first ones drawn that fit the scenario and give it work to do.
    pub fn run(&self, seed: u64) -> Run {
        let (run, allowed) = self.workload(seed);
        let mut run =
            with_drawn_faults(self.scenario, &run, allowed, &mut |_| {}).expect("the run fits");
        // This guarantee obliges only a participant that restarts after its transactions have ended.
        if self.scenario.promises.iter().any(|it| it.name == REMEMBERED) && !seed.is_multiple_of(4)
        {
            let at = run.faults.until + 10 * SECONDS;
            run.script
                .faults
                .get_or_insert_default()
                .extend([(at, Fault::Crash(C)), (at + 1, Fault::Recover(C))]);
        }
        run
    }

    /// Returns the run of this seed before the generator has added faults, and the faults that it may add.
    pub fn workload(&self, seed: u64) -> (Run, Allowed) {
        let mut draws = draws(seed, Purpose::Swarm, 0, 0);
        let is_idle = |run: &Run| self.scenario.requests_of(run) == Ok(0);
        let fits = |(run, _): &(Run, Allowed)| {
            (!is_idle(run) || is_idle(&self.hunts[0]))
                && self.scenario.open(run).is_ok()
                && large::can_end(run, self.scenario)
                && run.stays_within(self.scenario) == Ok(true)
        };
        (0..1_000).filter_map(|_| self.draw(seed, &mut draws)).find(fits).expect("some run fits")
    }

    fn draw(&self, seed: u64, draws: &mut Draws) -> Option<(Run, Allowed)> {
        let hunt = &self.hunts[below(draws, self.hunts.len() as u64) as usize];
        let mut run = hunt.with_seed(seed);
        for parameter in self.scenario.parameters {
            let usual = hunt.parameters.get(parameter.name).unwrap_or(&parameter.default);
            run = run.with(parameter.name, value(parameter, *usual, draws));
        }
        if large::is_drawn_by(seed) {
            run = large::enlarged(run, self.scenario, draws)?;
        } else if self.scenario.has_drawn_workload() && below(draws, 2) == 0 {
            run = run.with(drawn::SEED, seed);
        }
        let mut allowed = self.scenario.allowed_in(&run).for_seed(seed);
        let mut names = self.scenario.promises.iter().map(|guarantee| guarantee.name);
        if below(draws, 5) > 0 {
            run = names.clone().fold(run, |run, name| {
                with_premise(run, &mut allowed, name, self.scenario.premise(name))
            });
        }
        // These two properties are defined only for messages that differ.
        let differ =
            names.any(|it| matches!(it, "fifo_link::at_most_once" | "fifo_link::at_least_once"));
        Some((if differ { run.with("words", 0) } else { run }, allowed))
    }

    /// Plays the runs of these seeds.
    pub fn count(&self, seeds: impl IntoIterator<Item = u64>) -> Counts {
        let mut counts = Counts::default();
        for seed in seeds {
            let play = AssertUnwindSafe(|| self.play(&self.run(seed), &mut counts));
            for name in catch_unwind(play).unwrap_or_else(|_| vec![PANIC]) {
                counts.broken.entry(name).or_insert((0, seed)).0 += 1;
            }
            counts.runs += 1;
        }
        counts
    }

    /// Plays one seed after another until the traces have this many records together, and panics at the first run that
    /// breaks a guarantee. A scenario with short runs therefore gets many seeds.
    pub fn assert_kept_for(&self, records: usize) {
        let (mut seed, mut played) = (0, 0);
        while played < records {
            let run = self.run(seed);
            let mut world = self.scenario.open(&run).expect("the run fits");
            let is_over = run.finish(&mut *world).is_ok();
            let outcomes = self.verdict(&run, &mut *world, is_over);
            let is_broken = outcomes.iter().any(|(_, outcome)| outcome.is_broken());
            if !is_over || is_broken && !is_only_slow(self.scenario, &run) {
                self.assert_kept(&self.count([seed]));
            } else if outcomes.iter().any(|(_, it)| it.is_undecided()) {
                println!("{}: seed {seed} is skipped, because it is undecided", self.scenario.name);
            }
            (seed, played) = (seed + 1, played + world.records().max(OVERHEAD));
        }
        println!("{}: {seed} runs", self.scenario.name);
    }

    /// Returns the outcomes without any wait, because the course's algorithms must make progress in the usual time.
    fn verdict(&self, run: &Run, world: &mut dyn AnyWorld, is_over: bool) -> Outcomes {
        let circumstances =
            run.circumstances(self.scenario).expect("the run fits").as_played(world);
        let excused = |(guarantee, outcome)| {
            (
                guarantee,
                self.scenario.excuse(&guarantee, circumstances).map_or(outcome, Outcome::Excused),
            )
        };
        world.outcomes(is_over).into_iter().map(excused).collect()
    }

    /// Counts the properties that excuse the run, and returns those that it breaks.
    fn play(&self, run: &Run, counts: &mut Counts) -> Vec<&'static str> {
        let mut world = self.scenario.open(run).expect("the run fits");
        let over = run.finish(&mut *world).is_ok();
        let mut broken = if over { Vec::new() } else { vec![ENDLESS] };
        let mut is_skipped = false;
        for (guarantee, outcome) in self.verdict(run, &mut *world, over) {
            if outcome.is_undecided() {
                is_skipped = true;
            } else if outcome.is_broken() {
                broken.push(guarantee.name);
            } else if guarantee.kind == Kind::Liveness
                // The generator draws no run without faults.
                && (outcome == Outcome::Holds
                    || self.scenario.premise(guarantee.name) != Some(Premise::NoFaults))
            {
                let is_excused = outcome != Outcome::Holds || !obliges(&mut *world, guarantee.name);
                *counts.excused.entry(guarantee.name).or_default() += u64::from(is_excused);
            }
        }
        if is_skipped {
            println!("skipped seed {} of {}: it is undecided", run.seed, self.scenario.name);
            counts.undecided += 1;
        }
        broken
    }

    /// Panics if a run broke a guarantee, or if most runs show nothing because they are undecided or excused.
    pub fn assert_kept(&self, counts: &Counts) {
        let name = self.scenario.name;
        if let Some((&guarantee, &(_, seed))) = counts.broken.first_key_value() {
            let run = self.run(seed);
            println!("The run: {}", serde_json::to_string(&run).expect("a run is plain data"));
            if ![PANIC, ENDLESS].contains(&guarantee) {
                println!("{}", explained(self.scenario, &run, guarantee));
            }
            panic!("{name} breaks a guarantee: {counts}");
        }
        assert!(2 * counts.undecided <= counts.runs, "{name} is undecided in most runs: {counts}");
        assert!(!counts.is_mostly_excused(), "{name} is excused in most runs: {counts}");
    }
}

/// Adapts the run to a property that needs more than a majority that is up: all nodes, or a certain workload.
fn with_premise(
    mut run: Run,
    allowed: &mut Allowed,
    property: &str,
    premise: Option<Premise>,
) -> Run {
    match property {
        "fair_loss_link::fair_loss" => {
            // These attempts stand for infinitely many, which no cut could outlast.
            allowed.cuts = false;
            // A drawn workload would replace them.
            run.parameters.remove(drawn::SEED);
            return run.with("words", 1).with("messages", AGAIN_AND_AGAIN as u64);
        }
        "quorums::repaired" => {
            *allowed = allowed.without_outages();
            (allowed.loss, allowed.delays, allowed.widens_gaps_from) = (false, false, None);
            run.parameters.remove(drawn::SEED);
            return run.with("keys", 1).with("operations", 2).with("gap", 1_000);
        }
        // Most edits of an empty text miss it.
        "shared_text::nothing_lost" | "shared_text::nothing_lost_without_crash" => {
            let changes = run.parameters["changes"].max(5);
            return run.with("changes", changes);
        }
        "clock_sync::corrected_in_the_end" => {
            (*allowed, run.faults.clocks) = (allowed.without_crashes(), Clocks::default());
        }
        "sale::settlement" if run.seed.is_multiple_of(2) => *allowed = allowed.without_crashes(),
        // An outage that lasts until the final reads excuses them.
        "registers::convergence_without_crash" if run.seed.is_multiple_of(2) => {
            *allowed = allowed.without_outages();
        }
        // A crash excuses all earlier messages of its node.
        "replicated_log::no_backlog" if run.seed.is_multiple_of(4) => {}
        "replicated_log::no_backlog" => *allowed = allowed.without_crashes(),
        _ if premise == Some(Premise::NoCrash) => *allowed = allowed.without_crashes(),
        _ => {}
    }
    run
}

/// Draws a value: any of a small range, and otherwise the least, the usual one, or one up to three times that.
fn value(&Parameter { name, least, most, .. }: &Parameter, usual: u64, draws: &mut Draws) -> u64 {
    if name == "nodes" && most > 10 {
        return least.max(SIZES[below(draws, SIZES.len() as u64) as usize]);
    }
    if most - least <= 10 || SEEDS.contains(&name) {
        return least + below(draws, (most - least).saturating_add(1));
    }
    let most = if usual == 0 { most } else { most.min(3 * usual) };
    let spread = below(draws, most - least + 1);
    match below(draws, 6) {
        0 => least,
        1 | 2 => usual,
        _ => least + below(draws, spread + 1),
    }
}

/// Returns whether a property that holds would fail if all nodes had done nothing, or one node, or if one node had left out
/// its last step.
fn obliges(world: &mut dyn AnyWorld, property: &str) -> bool {
    let swap = |world: &mut dyn AnyWorld, trace| {
        std::mem::replace(&mut world.simulator().expect("it is simulated").trace, trace)
    };
    let whole = swap(world, None).expect("it is traced");
    let (mut all, mut by_node) = (Vec::new(), BTreeMap::<_, Vec<_>>::new());
    for (index, record) in whole.records.iter().enumerate() {
        if fulfils(&whole, record, property) {
            all.push(index);
            by_node.entry(record.node).or_default().push(index);
        }
    }
    let of_one = by_node.values().flat_map(|steps| [steps, &steps[steps.len() - 1..]]);
    let fails = [&all[..]].into_iter().chain(of_one).any(|left_out| {
        swap(world, Some(whole.excerpt(|index, _| left_out.binary_search(&index).is_err())));
        world.breaks(property, true).is_some()
    });
    swap(world, Some(whole));
    fails
}

/// Returns whether the record is of the kind that makes the property hold. Usually that is an indication.
fn fulfils(trace: &Trace<Erased>, record: &Record<Erased>, property: &str) -> bool {
    let cause = || record.cause.map(|cause| &trace.records[cause as usize].what);
    match (&record.what, property) {
        // The broadcaster's own delivery is what obliges it to send.
        (What::Deliver { .. }, "gossip::relay") => matches!(cause(), Some(What::Receive { .. })),
        (What::Deliver { indication }, REMEMBERED) => {
            format!("{indication:?}").starts_with("WasOver")
        }
        // A participant's yes vote is what obliges it to end the transaction.
        (What::Deliver { indication }, _) if property.starts_with("atomic_commit::") => {
            !format!("{indication:?}").starts_with("Ready")
        }
        (What::Deliver { .. }, _) => property != "quorums::repaired",
        (What::Send { .. }, "gossip::relay")
        | (What::Facts { .. }, "quorums::repaired")
        | (What::Crash { .. }, "failure_detector::eventual_strong_accuracy") => true,
        _ => false,
    }
}

impl Counts {
    /// Returns whether some liveness property obliged no node in most runs.
    pub fn is_mostly_excused(&self) -> bool {
        self.excused.values().any(|excused| 2 * excused > self.runs)
    }
}

impl fmt::Display for Counts {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{} runs", self.runs - self.undecided)?;
        if self.undecided > 0 {
            write!(f, ", and {} undecided", self.undecided)?;
        }
        for (name, (runs, seed)) in &self.broken {
            write!(f, "\n  BROKEN {name}: in {runs}, first with seed {seed}")?;
        }
        self.excused.iter().try_for_each(|(name, runs)| write!(f, "\n  {name} excuses {runs}"))
    }
}
