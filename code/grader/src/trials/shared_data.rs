//! The runs for the eventually consistent store, CRDTs and operational transformation.

mod situations;
mod workloads;
mod world;

use super::{Trials, extremes};
use distsys::layer::{MILLIS, NodeId, SECONDS, Time};
use distsys::node::names::{A, B, C};
use distsys::scenarios::{Run, Scenario};
use distsys::service::{Edit, MapRequest};
use distsys::sim::{Fault, Script};
use workloads::{Entries, letter};

/// Returns the runs of the template with this name, if it is one of these.
pub(super) fn trials(template: &str) -> Option<Trials> {
    let usual = Trials { hunts, outlasts_cuts: true, ..Trials::USUAL };
    Some(match template {
        "eventual-consistency" => Trials {
            graded: graded_store,
            scenes: map_scenes,
            once: of_the_store,
            situations: situations::ALL,
            // They have only a few requests each.
            adversarial: 2,
            backlog: 400,
            ..usual
        },
        "operation-map" | "state-map" | "multi-value-map" => {
            Trials { graded: graded_map, scenes: map_scenes, once: of_maps, backlog: 100, ..usual }
        }
        "text-crdt" | "operational-transformation" => {
            Trials { graded: graded_text, once: of_texts, backlog: 300, ..usual }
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
    world::lenient(scenario)
}

fn graded_map(scenario: Scenario) -> Scenario {
    if !scenario.takes::<MapRequest<String, String>>() {
        return scenario;
    }
    let entries = Entries { key: |key| format!("k{key}"), value: |value| format!("v{value}") };
    world::lenient(workloads::of_map(scenario, entries))
}

fn graded_text(scenario: Scenario) -> Scenario {
    if !scenario.takes::<Edit>() {
        return scenario;
    }
    world::lenient(workloads::of_text(scenario))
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

/// Adds runs with a dozen random requests, in every third of which values repeat.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let usual = scenario.hunts();
    let mixed = (0..21).zip(usual.iter().rev().cycle()).map(|(seed, run): (u64, _)| {
        let random = random(scenario, [3, 2, 4, 3, 1, 2, 5][seed as usize % 7], 12, seed);
        random.with_faults(run.faults.clone()).with("values", if seed % 3 == 2 { 2 } else { 0 })
    });
    mixed.chain(usual.clone()).collect()
}

fn of_the_store(scenario: &Scenario) -> Vec<Run> {
    let large = |nodes, requests, keys| {
        random(scenario, nodes, requests, 0).with("spread", keys).with("gap", 1)
    };
    let restart = vec![(450, Fault::Crash(C)), (460, Fault::Recover(C))];
    vec![
        // The replicas differ in every key: in few enough for a picture, and in hundreds.
        with(large(2, 120, 120), away(A, &[B], 0, 200)),
        with(large(2, 450, 400), away(A, &[B], 0, 600)),
        // They differ in a few keys among many.
        with(large(3, 230, 200), [away(C, &[A, B], 200, 400), restart].concat()),
        // They differ in some keys among many, which all have the same value.
        with(large(2, 120, 120).with("values", 1), away(A, &[B], 60, 200)),
        // One key is written hundreds of times.
        with(large(2, 400, 1), away(A, &[B], 380, 600)),
        // Two nodes overwrite each other's values, and their clocks are minutes apart.
        with(large(2, 30, 10).with("gap", 500), vec![(1, Fault::Step(A, 600 * SECONDS as i64))]),
    ]
}

fn of_maps(scenario: &Scenario) -> Vec<Run> {
    let large = |requests, keys| random(scenario, 2, requests, 0).with("spread", keys);
    vec![
        with(large(120, 100).with("gap", 1), away(A, &[B], 60, 200)),
        with(large(350, 1), Vec::new()),
        // Many keys get the same value, on both sides of a cut.
        with(large(24, 16).with("values", 1), away(A, &[B], 0, 300)),
    ]
}

fn of_texts(scenario: &Scenario) -> Vec<Run> {
    // Positions of a fixed size run out when a node keeps typing at one place.
    let typing = |place| random(scenario, 2, 80, 0).with("typing", place);
    let mut runs: Vec<_> = (1..=4).map(|place| with(typing(place), Vec::new())).collect();
    runs.push(with(random(scenario, 3, 60, 1), away(C, &[A, B], 200, 600)));
    runs.push(with(random(scenario, 2, 300, 2), Vec::new()));
    // Only its position tells a character from its neighbours.
    let one_letter = random(scenario, 3, 24, 3).with("values", 1);
    runs.push(with(one_letter.clone(), Vec::new()));
    runs.push(with(one_letter, away(C, &[A, B], 50, 300)));
    runs
}
