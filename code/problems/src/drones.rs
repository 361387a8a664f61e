//! Problem 3: drones agree on which of them flies.

use crate::given::Given;
use crate::problem::{Problem, Traced};
use crate::runs::{self, Drawing, SCENE, hunt};
use crate::trouble::Trouble;
use distsys::harness::{Events, Workload};
use distsys::layer::{Links, MILLIS, Model, NodeId, Nodes, Time, Timing};
use distsys::scenarios::{Definition, Parameter, Parameters, Run, Scenario};
use distsys::sim::What;
use serde::{Deserialize, Serialize};
use serde_json::json;

const NAMES: &[&str] = &["A", "B", "C", "D", "E"];
/// The known time within which messages eventually arrive.
const BOUND: Time = 30 * MILLIS;

/// A drone has spotted the climber.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Volunteer;

/// A drone decides that this one flies.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Deserialize)]
pub struct Decide(pub NodeId);

/// Checks that no two drones decide differently.
pub fn agreement(events: &Events<Volunteer, Decide>) -> Result<(), String> {
    let mut decisions = events.indications();
    let Some((one, Decide(first))) = decisions.next() else { return Ok(()) };
    match decisions.find(|(_, Decide(drone))| drone != first) {
        Some((other, Decide(second))) => {
            Err(format!("{one} decides that {first} flies, and {other} that {second} does"))
        }
        None => Ok(()),
    }
}

/// Checks that the chosen drone has volunteered.
pub fn validity(events: &Events<Volunteer, Decide>) -> Result<(), String> {
    let has_volunteered = |drone| events.requests().any(|(node, _)| node == drone);
    match events.indications().find(|(_, Decide(drone))| !has_volunteered(*drone)) {
        Some((node, Decide(drone))) => {
            Err(format!("{node} decides on {drone}, which has not volunteered"))
        }
        None => Ok(()),
    }
}

/// Checks that no drone decides twice.
pub fn integrity(events: &Events<Volunteer, Decide>) -> Result<(), String> {
    match events.nodes().into_iter().find(|&node| events.indications_at(node).len() > 1) {
        Some(node) => Err(format!("{node} decides twice")),
        None => Ok(()),
    }
}

/// Checks that each volunteer that never crashes decides.
pub fn termination(events: &Events<Volunteer, Decide>) -> Result<(), String> {
    let is_waiting =
        |node| events.correct_nodes().contains(&node) && events.indications_at(node).is_empty();
    match events.requests().find(|&(node, _)| is_waiting(node)) {
        Some((node, _)) => Err(format!("{node} volunteers, and never decides")),
        None => Ok(()),
    }
}

/// Returns whether the run gives a volunteer the time to reach the term of the others.
///
/// It may climb one term with each timeout, after all n - 1 others have driven the term up during an outage. So the trouble
/// and the requests must lie in the first n-th of the run, unless nothing more can happen.
fn has_time_to_catch_up(trace: &Traced<Volunteer, Decide>) -> bool {
    let trouble = Trouble::of(trace, BOUND);
    let from = trouble.end / Time::from(trace.nodes);
    let is_asked_later =
        trace.records.iter().any(|it| it.at > from && matches!(it.what, What::Request { .. }));
    trouble.is_still || trouble.is_calm(from, trouble.end) && !is_asked_later
}

const PARAMETERS: &[Parameter] = &[runs::nodes(3, 5), runs::one_of(SCENE, "the volunteers", 4)];

fn workload(parameters: &Parameters) -> Workload<Volunteer> {
    let (volunteers, gap) = match parameters.get(SCENE) {
        0 => (1, 0),
        1 => (2, 15),
        2 => (parameters.nodes(), 15),
        _ => (parameters.nodes(), 300),
    };
    let volunteer = |drone: NodeId| ((1 + gap * u64::from(drone.0)) * MILLIS, drone, Volunteer);
    NodeId::all(volunteers).map(volunteer).collect()
}

fn drawn(nodes: u32, seed: u64) -> Workload<Volunteer> {
    let mut it = Drawing::new(seed);
    let mut drones: Vec<_> = NodeId::all(nodes).collect();
    let volunteer = |_| {
        let drone = drones.remove(it.below(drones.len() as u32) as usize);
        (it.next_time(&[(0, 10), (10, 80), (80, 500)]), drone, Volunteer)
    };
    (0..nodes - u32::from(seed.is_multiple_of(4))).map(volunteer).collect()
}

fn hunts(scenario: &Scenario) -> Vec<Run> {
    let lossy = "timing=partial:30ms@1s loss=20% duplicate=10% late-duplicate=20% reorder=20%";
    let crashing = format!("{lossy} partitions=1 pauses=1 crashes=2 recovery");
    let mut hunts = Vec::new();
    for scene in [2, 3] {
        hunts.extend([lossy, &crashing].map(|faults| hunt(scenario, scene, faults)));
    }
    hunts.extend([4, 5].map(|nodes| hunt(scenario, 2, lossy).with("nodes", nodes)));
    hunts
}

fn given(parameters: &Parameters, _: NodeId) -> Given {
    Given {
        requests: &["Volunteer()"],
        answers: &["Decide(drone: node)"],
        constants: json!({}),
        ..Given::of(NAMES, parameters)
    }
}

/// Returns the problem.
pub fn problem() -> Problem<Volunteer, Decide> {
    let definition = Definition::new("drones", "Rescue drones")
        .drawing(drawn)
        .allowing(|it| it.lasting_cuts = false);
    let timing = Timing::PartiallySynchronous;
    let model = Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing };
    let scenes = |scenario: &_| runs::scenes(scenario, 0..4);
    Problem { definition, model, parameters: PARAMETERS, workload, scenes, hunts, given }
        .safety(
            "agreement",
            "no two drones decide differently, even if one of them crashes later",
            agreement,
        )
        .safety("validity", "the chosen drone has volunteered", validity)
        .safety("integrity", "a drone decides at most once", integrity)
        .eventually(
            "termination",
            "a volunteer that never crashes eventually decides, provided that more than half of the drones stay up",
            BOUND,
            |trace| {
                let events = Events::of(trace);
                let has_majority = 2 * events.correct_nodes().len() > events.nodes().len();
                match termination(&events) {
Err(why) if has_majority && has_time_to_catch_up(trace) => Err(why),
_ => Ok(()),
}
            },
        )
}
