//! The runs for two-phase commit and commit wait.

use super::{Trials, extremes};
use distsys::layer::MILLIS;
use distsys::scenarios::{Run, Scenario};
use distsys::sim::{FaultMenu, Network, Rate};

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
                // A transaction stores several records, and each recovery repeats all outcomes.
                longevity: 200,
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
