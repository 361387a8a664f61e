//! The runs for two-phase commit and commit wait.

use super::{Situation, Trials, extremes};
use crate::trials::director::{Director, Steered};
use distsys::layer::{MILLIS, NodeId, SECONDS};
use distsys::node::names::{A, B, C, D};
use distsys::scenarios::{Run, Scenario};
use distsys::sim::printed::satisfies;
use distsys::sim::{FaultMenu, Network, Rate};
use templates::Runs;

/// Returns the runs of the template with this name, if it is one of these.
pub(super) fn trials(template: &str) -> Option<Trials> {
    match template {
        "two-phase-commit" => {
            let graded = |scenario| extremes::added(scenario, extremes::of_commits);
            Some(Trials {
                graded,
                scenes,
                hunts,
                once,
                situations: SITUATIONS,
                events: 120_000,
                reordered: 50_000,
                ..Trials::USUAL
            })
        }
        "commit-wait" => Some(Trials {
            hunts: waiting,
            once: |it| {
                Vec::from_iter(
                    it.hunts().first().map(|run| run.clone().with("operations", 50).with("gap", 6)),
                )
            },
            ..Trials::USUAL
        }),
        _ => None,
    }
}

/// Returns runs of commit wait with several keys at each node and snapshots of the past, and
/// with clocks that are as far apart as they may be.
fn waiting(scenario: &Scenario) -> Vec<Run> {
    let (drawn, apart): (Vec<_>, Vec<_>) =
        scenario.hunts().into_iter().partition(|run| run.script.faults.is_none());
    let mut runs = Vec::new();
    for (seed, run) in (1..=42).zip(drawn.iter().cycle()) {
        let run = run.with_seed(seed).with("mixed", seed).with("snapshots", 2);
        runs.push(run.with("nodes", 2 + seed % 2));
    }
    for (seed, run) in (0..24).zip(apart.iter().cycle()) {
        let run = run.with_seed(seed).with("snapshots", 2 + seed / 12 * 2).with("operations", 8);
        runs.push(run.with("apart", seed % 12).with("gap", 10 + seed));
    }
    runs.extend(scenario.hunts());
    runs
}

/// Adds a run in which every node is a client and a participant.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let mut scenes = scenario.scenes();
    let mixed = scenes.first().map(|run| run.clone().with("transactions", 3).with("mixed", 1));
    scenes.extend(mixed.map(|run| run.with("nodes", 3).with("gap", 100)));
    scenes
}

/// Adds runs with mixed transactions, whose second half begins when most faults are long over.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let network = Network {
        late_duplication: Rate::percent(50),
        loss: Rate::percent(5),
        ..Network::fair_loss()
    };
    let menu = FaultMenu {
        crashes: 5,
        recovery: true,
        until: 600 * MILLIS,
        ..FaultMenu::of_network(network)
    };
    let mixed = (1..=12).map(|seed| {
        let (gap, keys) = [(150, 2), (40, 4), (10, 26)][seed as usize % 3];
        let run =
            Run::new(scenario, 0).with_faults(menu.clone()).with("mixed", seed).with("rest", 6_000);
        run.with("transactions", 8)
            .with("gap", gap)
            .with("keys", keys)
            .with("nodes", 3 + seed % 5 / 2)
    });
    scenario.hunts().into_iter().chain(mixed).collect()
}

/// Returns a long run.
fn once(scenario: &Scenario) -> Vec<Run> {
    Vec::from_iter(hunts(scenario).pop().map(|run| run.with("transactions", 100).with("keys", 26)))
}

/// A is the client and B the coordinator. Three transactions write the same key at C and at D.
const RIVALS: &[(&str, u64)] = &[("transactions", 3), ("keys", 1)];

const fn situation(
    name: &'static str,
    class: Runs,
    runs: u64,
    script: fn(&mut Director) -> Steered,
) -> Situation {
    Situation { name, unless: "", class, runs, parameters: RIVALS, script }
}

const SITUATIONS: &[Situation] = &[
    situation("a packet is lost, and a later transaction needs the locks", Runs::Lossy, 10, loss),
    situation("old packets overtake a late one after a restart", Runs::Crashes, 80, overtaken),
];

/// Returns whether a request is of this kind, and about the transaction.
fn is_about(text: &str, kind: &str, tx: u32) -> bool {
    satisfies(text, |it| {
        it.name() == kind
            && it.parts().first().is_some_and(|first| first.text() == format!("T{tx}"))
    })
}

/// Begins a transaction, and asks to commit it when its work has arrived. If it `is_doomed`, its work for D is lost.
fn transact(it: &mut Director, tx: u32, is_doomed: bool) -> Steered {
    it.ask_for(|_, request| is_about(request, "Begin", tx))?;
    it.wait(MILLIS)?;
    it.lose(|packet| is_doomed && packet.to == D);
    it.wait(30 * MILLIS)?;
    it.ask_for(|_, request| is_about(request, "Commit", tx))
}

/// Ends all faults. Much later, the last transaction needs the locks of the earlier ones.
fn lock_again(it: &mut Director) -> Steered {
    it.heal();
    it.wait(8 * SECONDS)?;
    transact(it, 3, false)
}

/// Returns one of the variants, and leaves the rest of the number for further choices.
fn pick<T: Copy>(number: &mut u64, variants: &[T]) -> T {
    let count = variants.len() as u64;
    let variant = variants[(*number % count) as usize];
    *number /= count;
    variant
}

/// Loses one round of the packets from and to C.
fn loss(it: &mut Director) -> Steered {
    let number = &mut it.seed();
    let (round, is_doomed) = (pick(number, &[1, 2, 3, 4, 0]), pick(number, &[false, true]));
    transact(it, 1, is_doomed)?;
    it.wait((10 * round + 5) * MILLIS)?;
    it.lose(|packet| round == 0 || packet.from == C || packet.to == C);
    it.reached();
    lock_again(it)
}

/// Restarts nodes after each round of packets, and lets them go on without D. Then all old packets arrive again, and
/// D's only after them. This finds answers that a node gives after a restart, and does not remember.
fn overtaken(it: &mut Director) -> Steered {
    let number = &mut it.seed();
    let round = pick(number, &[2, 1, 3, 4, 0]);
    let restarting = pick::<&[NodeId]>(number, &[&[B], &[C], &[D], &[A, B, C, D]]);
    let (restarts_again, delay) = (pick(number, &[false, true]), pick(number, &[45, 1_000]));
    transact(it, 1, false)?;
    it.wait((10 * round + 5) * MILLIS)?;
    it.hold(|packet| packet.from == D || packet.to == D);
    it.connect(|from, to| from != D && to != D);
    it.restart_each(restarting);
    it.reached();
    it.wait(delay * MILLIS)?;
    if restarts_again {
        it.restart_each(restarting);
    }
    it.connect(|_, _| true);
    it.wait(MILLIS)?;
    it.repeat(|_| true);
    it.wait(MILLIS)?;
    lock_again(it)
}
