//! Generated runs of scenarios. Each is an ordinary [`Run`], whose script has the generator's decisions.

use super::{Generator, HOUR};
use crate::rng::Rng;
use contract::layer::Time;
use contract::random::{Purpose, draws};
use scenarios::{AnyWorld, GENERATED, Heal, Run, Scenario, drawn};
use simulator::erased::Erased;
use simulator::{Allowed, Clocks, EventId, Fate, Fault, FaultMenu, Move, PacketId, Script, World};
use std::collections::BTreeMap;

/// The generator stops at this many records even if its last events have not happened, because time may stand still.
const FLOOD: usize = 60_000;

/// Draws a run: its size, its workload, and any faults that the scenario's model allows. This plays the nodes.
///
/// ```
/// use distsys::{scenarios::links, search::drawn_run};
///
/// let fifo = links::scenarios().into_iter().find(|it| it.name == "fifo-link").unwrap();
/// for seed in 0..5 {
///     let run = drawn_run(&fifo, seed).unwrap();
///     assert_eq!(run.verdict(&fifo).unwrap().blamed(), None);
/// }
/// ```
pub fn drawn_run(scenario: &Scenario, seed: u64) -> Result<Run, String> {
    let run = drawn_workload(scenario, &scenario.hunts(), seed);
    with_drawn_faults(scenario, &run, scenario.allowed_in(&run).for_seed(seed), &mut |_| {})
}

/// Returns one of the runs that are not calm, with this seed. It usually gets the scenario's drawn workload, and a drawn
/// number of nodes.
pub fn drawn_workload(scenario: &Scenario, runs: &[Run], seed: u64) -> Run {
    let mut rng = Rng(draws(seed, Purpose::Swarm, 2, 0));
    let random: Vec<_> = runs.iter().filter(|run| !run.script.calm).collect();
    let run = rng.pick(&random).map_or_else(|| Run::new(scenario, seed), |run| run.with_seed(seed));
    match scenario.parameters.iter().find(|it| it.name == "nodes") {
        Some(nodes) if scenario.has_drawn_workload() && !rng.one_in(5) => {
            let nodes = nodes.most.min(drawn::nodes(nodes.least as u32, seed).into());
            run.with("nodes", nodes).with(drawn::SEED, seed)
        }
        _ => run,
    }
}

/// Like [`drawn_workload`], for an [adversarial](drawn::ADVERSARIAL) run. Its faults should be those of
/// [`Scenario::allowed_in`], with [`Allowed::is_adversarial`].
pub fn adversarial_workload(scenario: &Scenario, runs: &[Run], seed: u64) -> Run {
    let mut rng = Rng(draws(seed, Purpose::Swarm, 3, 0));
    let random: Vec<_> = runs.iter().filter(|run| !run.script.calm).collect();
    let mut run =
        rng.pick(&random).map_or_else(|| Run::new(scenario, seed), |run| run.with_seed(seed));
    let setting = scenario.setting();
    // An owner's workload is a function of the number of nodes, unless that number is given by hand.
    let is_sized_freely = match setting.named {
        Some(_) => !run.parameters.contains_key("nodes"),
        None => scenario.has_drawn_workload(),
    };
    if is_sized_freely && let Some(range) = scenario.parameters.iter().find(|it| it.name == "nodes")
    {
        let fewest = setting.fewest.max(range.least as u32);
        let nodes = drawn::adversarial::nodes(fewest, seed).min(setting.most.max(fewest));
        run = run.with("nodes", range.most.min(nodes.into())).without_defaults(scenario);
    }
    if scenario.has_drawn_workload() {
        run = run.with(drawn::SEED, seed).with(drawn::ADVERSARIAL, 1);
    }
    run
}

/// Replaces the faults of a run by drawn ones. It keeps what a model does not determine: the clocks, the traitors and the
/// bound on delays. `on_run` gets the run so far before each new decision takes effect, in case a handler never returns.
pub fn with_drawn_faults(
    scenario: &Scenario,
    run: &Run,
    allowed: Allowed,
    on_run: &mut dyn FnMut(&dyn Fn() -> Run),
) -> Result<Run, String> {
    let base = without_faults(scenario, run, allowed)?;
    on_run(&|| base.clone());
    let mut world = scenario.open(&base)?;
    let mut generator = Generator::new(allowed, run.seed, simulator(&mut *world)?);
    generator.decided.has_news = true;
    while generator.prepare(simulator(&mut *world)?) {
        if std::mem::take(&mut generator.decided.has_news) {
            on_run(&|| generator.decided_run(&base, HOUR));
        }
        if world.play(Move::Next).is_err() || world.records() > FLOOD {
            generator.cut_short(simulator(&mut *world)?);
            generator.close(simulator(&mut *world)?);
            break;
        }
    }
    let world = simulator(&mut *world)?;
    let until = generator.finish(world);
    let mut run = generator.decided_run(&base, until);
    (run.faults.until, run.faults.synchrony) = (until, world.synchrony);
    Ok(run)
}

fn simulator(world: &mut dyn AnyWorld) -> Result<&mut World<Erased>, String> {
    world.simulator().ok_or_else(|| "the generator needs a world with a simulator".to_string())
}

/// Returns a run with what [`with_drawn_faults`] keeps.
pub(crate) fn without_faults(
    scenario: &Scenario,
    run: &Run,
    allowed: Allowed,
) -> Result<Run, String> {
    let nodes = scenario.parameters(&run.parameters)?.nodes();
    let (mut kept, mut absent) = (run.plan(nodes), run.script.absent.clone());
    kept.retain(|it| matches!(it.1, Fault::Clock(node, _) | Fault::Step(node, _) | Fault::Betray(node) if node.0 < nodes));
    if allowed.is_adversarial && run.script.faults.is_none() {
        push_clocks_to_their_limits(&mut kept, run.faults.clocks);
    }
    absent.retain(|node| allowed.crashes > 0 && node.0 < nodes);
    let FaultMenu { network, forging, synchrony, .. } = run.menu();
    Ok(Run {
        version: GENERATED,
        faults: FaultMenu { network, forging, synchrony, ..FaultMenu::default() },
        heal: Heal::All,
        script: Script { faults: Some(kept), absent, ..Script::default() },
        ..run.clone()
    })
}

/// Makes each clock as wrong as the menu allows, in the direction that was drawn.
fn push_clocks_to_their_limits(faults: &mut [(Time, Fault)], limits: Clocks) {
    for (_, fault) in faults {
        if let Fault::Clock(_, clock) = fault {
            clock.offset = clock.offset.signum() * limits.offset as i64;
            clock.drift_ppm = clock.drift_ppm.signum() * limits.drift_ppm as i32;
        }
    }
}

impl Generator<Erased> {
    /// Returns the run with the decisions so far. What is still held up comes this `late`.
    fn decided_run(&self, base: &Run, late: Time) -> Run {
        let mut run = base.clone();
        run.faults.network = self.temper.network;
        run.faults.synchrony = self.temper.synchrony(self.planned + late);
        run.script.faults.get_or_insert_default().extend(self.decided.faults.iter().cloned());
        run.script.timers.extend(self.decided.times.iter().cloned());
        for (planned, request) in self.requests.iter() {
            let shift = self.shift + if self.widening > 0 { self.planned + late } else { 0 };
            if let (id @ EventId::Request(_), 1..) = (request.id(), shift) {
                run.script.timers.insert(id, planned + shift);
            }
        }
        let fates = &mut run.script.fates;
        fates.extend(self.decided.packets.iter().map(|&id| (id, Fate::After(Vec::new()))));
        // A copy arrives once more when its node resumes after a pause.
        let arrivals = self
            .decided
            .arrivals
            .iter()
            .filter(|it| fates.contains_key(&PacketId { copy: 0, ..it.0 }));
        for (id, delay) in &arrivals.copied().collect::<BTreeMap<_, _>>() {
            if let Some(Fate::After(delays)) = fates.get_mut(&PacketId { copy: 0, ..*id }) {
                delays.push(*delay);
            }
        }
        for (id, fate) in fates.iter_mut().filter(|it| *it.1 == Fate::After(Vec::new())) {
            *fate =
                if self.decided.lost.contains(id) { Fate::Lost } else { Fate::After(vec![late]) };
        }
        run
    }
}
