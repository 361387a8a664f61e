//! The runs from which each method of a search starts.

use contract::model::Timing;
use scenarios::{NamedFaults, Run, Scenario, drawn};
use simulator::{FaultMenu, Network, Partitions, Rate, Script, Synchrony};
use std::collections::BTreeMap;

/// A run with more requests is too long for the aimed searches.
const MOST_REQUESTS: u32 = 50;

/// The number of drawn workloads at which faults are aimed, besides the usual one.
const DRAWN_WORKLOADS: u64 = 3;

#[derive(Default)]
pub(super) struct Targets {
    /// Runs that no seed changes.
    pub(super) scripts: Vec<Run>,
    pub(super) seeded: Vec<Run>,
    pub(super) scenes: Vec<Run>,
    /// For the guided search whose faults end in time. It has at most one run.
    pub(super) timely: Vec<Run>,
    /// For the guided search without a deadline, and whether that may judge progress.
    pub(super) aimed: Vec<Run>,
    pub(super) aims_at_progress: bool,
    pub(super) reordered: Vec<Run>,
    pub(super) drawing: Drawing,
}

/// Where the generator takes its parameters and clocks from.
#[derive(Default)]
pub(super) enum Drawing {
    /// The menu names times, which the generator would not keep.
    #[default]
    Never,
    FromHunts(Vec<Run>),
    Around {
        run: Box<Run>,
        /// Whether only the kinds of faults in its menu are allowed, and not all of the model.
        keeps_to_menu: bool,
    },
}

impl Targets {
    /// Takes the scenes and hunts of a scenario. Their scripts count on the course's timers, so these are made fair.
    pub(super) fn of_hunts(scenario: &Scenario) -> Result<Self, String> {
        let fair = |runs: Vec<Run>| runs.into_iter().map(Run::with_fair_timers).collect();
        let hunts = Targets::among(scenario, scenario.hunts())?;
        let aimed = short_runs(scenario, hunts.seeded.iter().cloned())?;
        Ok(Targets {
            scripts: fair(hunts.scripts),
            seeded: fair(hunts.seeded),
            scenes: fair(scenario.scenes()),
            reordered: aimed.clone(),
            aimed,
            // An aimed outage can outlast the requests by which a scenario measures progress.
            aims_at_progress: false,
            ..hunts
        })
    }

    pub(super) fn among(scenario: &Scenario, runs: Vec<Run>) -> Result<Self, String> {
        let (scripts, random): (Vec<_>, Vec<_>) =
            runs.iter().cloned().partition(|it| it.script.calm);
        let mut seeded = Vec::new();
        for run in random {
            seeded.extend(run.endings(scenario.parameters(&run.parameters)?.nodes()));
        }
        Ok(Targets {
            scripts,
            seeded,
            scenes: runs.clone(),
            timely: Vec::new(),
            aimed: runs.clone(),
            aims_at_progress: true,
            reordered: runs.clone(),
            drawing: Drawing::FromHunts(runs),
        })
    }

    /// Liveness may count on the end of the faults, but safety may do so only if that time was named.
    pub(super) fn around(scenario: &Scenario, run: &Run, has_deadline: bool) -> Self {
        let unnamed = NamedFaults::default();
        let named = scenario.setting().named.as_ref().unwrap_or(&unnamed);
        let is_usual = run.faults == named.menu;
        let follows_model = is_usual && named.includes_model;
        let names_end = named.has_deadline || run.faults.until != FaultMenu::default().until;
        let has_deadline = has_deadline || names_end && !follows_model;
        let stabilises = is_usual && named.stabilises;
        // The delays of a menu promise nothing if the faults of the model count as well.
        let is_unbounded = follows_model && scenario.model.timing != Timing::Synchronous;
        let untimed = untimed(run, stabilises, is_unbounded);
        let mut targets = Targets {
            seeded: vec![run.clone()],
            timely: vec![with_its_delays(run)],
            ..Targets::default()
        };
        if follows_model || untimed.is_some() && !has_deadline {
            targets.drawing =
                Drawing::Around { run: Box::new(run.clone()), keeps_to_menu: !follows_model };
        }
        if !has_deadline {
            targets.aimed.push(with_its_delays(run));
            if follows_model && let Some(untimed) = &untimed {
                let widened = with_faults_of_model(scenario, untimed);
                let seeds = (0..DRAWN_WORKLOADS).filter(|_| scenario.has_drawn_workload());
                targets.reordered.push(widened.clone());
                targets.reordered.extend(seeds.map(|seed| widened.clone().with(drawn::SEED, seed)));
                targets.aimed.extend(targets.reordered.clone());
            } else {
                targets.reordered.extend(untimed);
            }
        }
        targets
    }
}

/// Returns one of each kind of the short random runs. Tiny clusters are left out, because the aimed searches prefer cheap
/// runs.
#[doc(hidden)]
pub fn short_runs(
    scenario: &Scenario,
    runs: impl IntoIterator<Item = Run>,
) -> Result<Vec<Run>, String> {
    let fewest = scenario.parameters(&BTreeMap::new())?.nodes().min(3);
    let mut short = Vec::new();
    for run in runs.into_iter().filter(|run| run.script == Script::default()) {
        let run = run.with_seed(0);
        let is_large_enough = scenario.parameters(&run.parameters)?.nodes() >= fewest;
        if is_large_enough && scenario.requests_of(&run)? <= MOST_REQUESTS && !short.contains(&run)
        {
            short.push(run);
        }
    }
    Ok(short)
}

/// Returns the run in which packets may be late by any amount, unless the model or the menu has promised otherwise.
fn untimed(run: &Run, stabilises: bool, is_unbounded: bool) -> Option<Run> {
    let (mut free, mut timing) = (run.clone(), Synchrony::Asynchronous);
    if stabilises
        && let Synchrony::Synchronous { bound } | Synchrony::PartiallySynchronous { bound, .. } =
            run.faults.synchrony
    {
        free.faults.synchrony = Synchrony::Asynchronous;
        timing = Synchrony::PartiallySynchronous { bound, stable_from: run.faults.until };
    }
    let promised = if is_unbounded { free.clone() } else { with_its_delays(&free) };
    let is_free = promised.faults.synchrony == Synchrony::Asynchronous;
    free.faults.synchrony = timing;
    is_free.then_some(free)
}

/// Makes the delay of a run a bound for aimed faults, if its menu allows no faults at all, or has chosen that delay and
/// allows nothing to be later.
fn with_its_delays(run: &Run) -> Run {
    let (mut run, usual) = (run.clone(), FaultMenu::default());
    let FaultMenu { network, synchrony, pauses, slow_nodes, .. } = run.faults;
    let late =
        [network.reordering, network.spikes, network.late_duplication, network.stale_duplication];
    let is_punctual = late == [Rate::NEVER; 4] && pauses == 0 && slow_nodes == 0;
    let is_chosen = network.delay != usual.network.delay || run.faults == usual;
    if is_punctual && is_chosen && synchrony == usual.synchrony {
        run.faults.synchrony = Synchrony::Synchronous { bound: network.delay.longest() };
    }
    run
}

/// Adds each kind of fault that the model allows to the menu of a run, because the aimed searches stay within their menus.
fn with_faults_of_model(scenario: &Scenario, run: &Run) -> Run {
    const CRASHES: u32 = 3;
    let (allowed, menu) = (scenario.allowed_in(run), &run.faults);
    let at_least =
        |rate: Rate, is_allowed: bool| rate.max(Rate::percent(if is_allowed { 10 } else { 0 }));
    let network = Network {
        loss: at_least(menu.network.loss, allowed.loss),
        late_duplication: at_least(menu.network.late_duplication, allowed.duplicates),
        ..menu.network
    };
    run.clone().with_faults(FaultMenu {
        network,
        partitions: Partitions::symmetric(allowed.cuts.into()),
        pauses: menu.pauses.max(allowed.pauses.into()),
        crashes: menu.crashes.max(allowed.crashes.min(CRASHES)),
        recovery: menu.recovery || allowed.recovery,
        ..menu.clone()
    })
}
