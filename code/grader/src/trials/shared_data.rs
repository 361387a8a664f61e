//! The runs for the eventually consistent store, CRDTs and operational transformation.

mod situations;
mod workloads;
mod world;

use super::{Trials, extremes};
use distsys::layer::{MILLIS, NodeId, SECONDS, Time};
use distsys::node::names::{A, B, C};
use distsys::scenarios::{Run, Scenario};
use distsys::service::{Edit, MapRequest, SharedMap, SharedText};
use distsys::sim::{Clocks, Fault, FaultMenu, Network, Partitions, Script};
use workloads::{Entries, letter};

/// Returns the runs of the template with this name, if it is one of these.
pub(super) fn trials(template: &str) -> Option<Trials> {
    let usual = Trials::USUAL;
    Some(match template {
        "eventual-consistency" => Trials {
            graded: graded_store,
            scenes: map_scenes,
            once: of_the_store,
            situations: situations::ALL,
            ..usual
        },
        "operation-map" | "state-map" | "multi-value-map" => {
            Trials { graded: graded_map, scenes: map_scenes, once: of_maps, ..usual }
        }
        "text-crdt" | "operational-transformation" => {
            Trials { graded: graded_text, once: of_texts, ..usual }
        }
        _ => return None,
    })
}

fn graded_store(scenario: Scenario) -> Scenario {
    if !scenario.takes::<MapRequest<char, Option<u64>>>() {
        return scenario;
    }
    let entries = Entries { key: letter, value: Some };
    let scenario = extremes::added(workloads::of_map(scenario, entries), extremes::of_store);
    world::with_guarantees::<SharedMap<char, Option<u64>>>(scenario)
}

fn graded_map(scenario: Scenario) -> Scenario {
    if !scenario.takes::<MapRequest<String, String>>() {
        return scenario;
    }
    let entries = Entries { key: |key| format!("k{key}"), value: |value| format!("v{value}") };
    world::with_guarantees::<SharedMap<String, String>>(workloads::of_map(scenario, entries))
}

fn graded_text(scenario: Scenario) -> Scenario {
    if !scenario.takes::<Edit>() {
        return scenario;
    }
    world::with_guarantees::<SharedText>(workloads::of_text(scenario))
}

/// Returns a run without faults in which the nodes get this number of random requests.
fn random(scenario: &Scenario, nodes: u64, requests: u64, seed: u64) -> Run {
    let run = Run::new(scenario, seed).with("nodes", nodes);
    run.with("random", requests).with("mix", seed)
}

/// Returns the scenes of the scenario, and one with reads.
fn map_scenes(scenario: &Scenario) -> Vec<Run> {
    let reads = random(scenario, 2, 1, 0).with("spread", 1).with_script(Script::calm());
    scenario.scenes().into_iter().chain([reads]).collect()
}

/// Returns the run with exactly these faults, at times in milliseconds.
fn with(run: Run, faults: Vec<(Time, Fault)>) -> Run {
    let faults = Some(faults.into_iter().map(|(at, fault)| (at * MILLIS, fault)).collect());
    run.with_script(Script { faults, ..Script::default() })
}

/// Returns the faults that cut a node off from the others between two times.
fn away(node: NodeId, others: &[NodeId], from: Time, to: Time) -> Vec<(Time, Fault)> {
    let ways = [(vec![node], others.to_vec()), (others.to_vec(), vec![node])];
    let cut = |(a, b): (Vec<_>, Vec<_>)| {
        [(from, Fault::Cut(a.clone(), b.clone())), (to, Fault::Heal(a, b))]
    };
    ways.into_iter().flat_map(cut).collect()
}

/// Returns runs of one to five nodes with a dozen random requests: on lossy links, with wrong clocks, with partitions and
/// with crashes. In every third run, values repeat.
fn mixed(scenario: &Scenario, runs: u64, gap: u64, crashes: u32) -> Vec<Run> {
    const REQUESTS: u64 = 12;
    let until = REQUESTS * gap * MILLIS;
    let lossy = FaultMenu { until, ..FaultMenu::of_network(Network::fair_loss()) };
    let clocks = Clocks { offset: 60 * SECONDS, steps: 2, step: 60 * SECONDS, ..Clocks::default() };
    let partitions = Partitions { symmetric: 1, one_way: 1, ..Partitions::default() };
    let menus = [
        lossy.clone(),
        FaultMenu { clocks, ..lossy.clone() },
        FaultMenu { partitions, ..lossy.clone() },
        FaultMenu { crashes, recovery: crashes > 1, ..lossy },
    ];
    let run = |seed: u64| {
        let nodes = [3, 2, 4, 3, 1, 2, 5][seed as usize % 7];
        let menu = &menus[if nodes == 1 { seed % 2 * 3 } else { seed % 4 } as usize];
        let run = random(scenario, nodes, REQUESTS, seed).with_faults(menu.clone());
        run.with("gap", gap).with("values", if seed % 3 == 2 { 2 } else { 0 })
    };
    (0..runs).map(run).collect()
}

/// Returns mixed runs with few crashes, because the links below a broadcast retransmit to a dead node until the run ends.
fn over_broadcast(scenario: &Scenario, gap: u64) -> Vec<Run> {
    let mut runs = mixed(scenario, 84, gap, 1);
    runs.retain(|run| run.faults.crashes == 0 || run.seed < 28);
    for run in &mut runs {
        // A run whose faults are fixed gets no second ending, in which a minority crashes.
        run.script.faults = Some(run.plan(run.parameters["nodes"] as u32));
    }
    runs
}

fn of_the_store(scenario: &Scenario) -> Vec<Run> {
    let large = |nodes, requests, keys| {
        random(scenario, nodes, requests, 0).with("spread", keys).with("gap", 1)
    };
    let restart = vec![(450, Fault::Crash(C)), (460, Fault::Recover(C))];
    let mut runs = mixed(scenario, 56, 60, 4);
    runs.extend([
        // The replicas differ in every key: in few enough for a picture, and in hundreds.
        with(large(2, 120, 120), away(A, &[B], 0, 200)),
        with(large(2, 450, 400), away(A, &[B], 0, 600)),
        // They differ in a few keys among many.
        with(large(3, 230, 200), [away(C, &[A, B], 200, 400), restart].concat()),
        // One key is written hundreds of times.
        with(large(2, 400, 1), away(A, &[B], 380, 600)),
        // All nodes but one are down for ever.
        with(random(scenario, 3, 8, 0), vec![(0, Fault::Crash(A)), (0, Fault::Crash(C))]),
    ]);
    runs.extend(extremes::run(scenario).map(|run| with(run, away(C, &[A, B], 0, 50))));
    runs
}

fn of_maps(scenario: &Scenario) -> Vec<Run> {
    let large = |requests, keys| random(scenario, 2, requests, 0).with("spread", keys);
    let mut runs = over_broadcast(scenario, 15);
    runs.push(with(large(120, 100).with("gap", 1), away(A, &[B], 60, 200)));
    runs.push(with(large(350, 1), Vec::new()));
    runs
}

fn of_texts(scenario: &Scenario) -> Vec<Run> {
    let mut runs = over_broadcast(scenario, 10);
    // Positions of a fixed size run out when a node keeps typing at one place.
    let typing = |place| random(scenario, 2, 80, 0).with("typing", place);
    runs.extend((1..=4).map(|place| with(typing(place), Vec::new())));
    runs.push(with(random(scenario, 3, 60, 1), away(C, &[A, B], 200, 600)));
    runs.push(with(random(scenario, 2, 300, 2), Vec::new()));
    runs
}
