//! Problem 4: three housing associations take part in a two-phase commit, whose broker is given.

use crate::given::{Given, Role, fact};
use crate::problem::{Problem, Traced};
use crate::runs::{self, SCENE, hunt};
use distsys::harness::{Event, Events, Workload};
use distsys::layer::{Fact, Links, MILLIS, Model, NodeId, Nodes, SECONDS, Stable, Timing};
use distsys::scenarios::{Definition, Parameter, Parameters, Run, Scenario};
use distsys::sim::What;
use distsys::spec::{Kind, Verdict, Violation};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;

/// The names of the broker and the associations.
pub const NAMES: &[&str] = &["broker", "Hull", "Leeds", "York"];
/// All other nodes are housing associations.
pub const BROKER: NodeId = NodeId(0);
/// The fact with the number of the association whose tenant refuses, or 0.
const REFUSING: &str = "refusing tenant";

/// The request to the broker.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Swap;

/// A node's progress, which it indicates whenever it changes, and again after a crash.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Deserialize)]
pub enum State {
    /// It has neither voted nor decided.
    #[default]
    Open,
    /// It has voted yes, and does not know the outcome.
    InDoubt,
    /// It has decided that the swap takes place.
    Committed,
    /// It has decided against the swap.
    Aborted,
}

impl Stable for State {
    type Change = State;
    fn apply(&mut self, state: State) {
        *self = state;
    }
}

fn name(node: NodeId) -> &'static str {
    if node == BROKER { "the broker" } else { NAMES[node.0 as usize] }
}

fn first_in(events: &Events<Swap, State>, state: State) -> Option<NodeId> {
    events.indications().find(|(_, it)| **it == state).map(|(node, _)| node)
}

/// Checks that no node commits if another aborts.
pub fn agreement(events: &Events<Swap, State>) -> Result<(), String> {
    match (first_in(events, State::Committed), first_in(events, State::Aborted)) {
        (Some(one), Some(other)) if one == other => {
            Err(format!("{} both commits and aborts the swap", name(one)))
        }
        (Some(one), Some(other)) => {
            Err(format!("{} commits the swap, and {} aborts it", name(one), name(other)))
        }
        _ => Ok(()),
    }
}

/// Checks that the swap commits only if each association has been in doubt. A crash may keep one from saying so.
pub fn validity(events: &Events<Swap, State>) -> Result<(), String> {
    let Some(committed) = first_in(events, State::Committed) else { return Ok(()) };
    let has_not_voted =
        |it: &NodeId| *it != BROKER && !events.indications_at(*it).contains(&State::InDoubt);
    match events.correct_nodes().into_iter().find(has_not_voted) {
        Some(node) => Err(format!(
            "{} commits the swap, although {} has never been in doubt",
            name(committed),
            name(node)
        )),
        None => Ok(()),
    }
}

/// Checks that an association stays in doubt only if all nodes that are up do, and none of them has ever decided.
pub fn termination(events: &Events<Swap, State>) -> Result<(), String> {
    let mut up: BTreeMap<_, _> = events.nodes().into_iter().map(|it| (it, State::Open)).collect();
    for (_, node, event) in events.all() {
        match event {
            Event::Indication(state) => up.insert(node, *state),
            Event::Recovery => up.insert(node, State::Open),
            Event::Crash => up.remove(&node),
            Event::Request(_) => None,
        };
    }
    let has_decided = |node: NodeId| {
        events.indications_at(node).iter().any(|it| matches!(it, State::Committed | State::Aborted))
    };
    let mut in_doubt =
        up.iter().filter(|(_, state)| **state == State::InDoubt).map(|(node, _)| *node);
    if let Some(forgetful) = in_doubt.clone().find(|&node| has_decided(node)) {
        return Err(format!(
            "{} has decided, but is in doubt again, and stays so",
            name(forgetful)
        ));
    }
    let other = up.iter().find(|(_, state)| **state != State::InDoubt);
    let Some((waiting, (&other, _))) = in_doubt.next().zip(other) else { return Ok(()) };
    let has = if has_decided(other) { "has decided" } else { "has not voted" };
    Err(format!("{} stays in doubt, although {} is up and {has}", name(waiting), name(other)))
}

fn respects_tenants(trace: &Traced<Swap, State>) -> Verdict {
    let refusing = NodeId(fact(trace, REFUSING).unwrap_or(0) as u32);
    Events::of(trace).verdict(Kind::Safety, &|events| match first_in(events, State::Committed) {
        Some(node) if refusing != BROKER => Err(format!(
            "{} commits the swap, although the tenant in {} refuses",
            name(node),
            name(refusing)
        )),
        _ => validity(events),
    })
}

/// Checks the part of a run before anything is lost, any node crashes or any timer expires. If no packet is in flight by
/// then, nothing but a timer could still bring about the commit.
fn commits_if_all_is_well(trace: &Traced<Swap, State>) -> Verdict {
    let (mut is_asked, mut in_flight) = (false, 0);
    if fact(trace, REFUSING) != Some(0) {
        return Ok(());
    }
    for record in &trace.records {
        match &record.what {
            What::Request { .. } => is_asked = true,
            What::Send { .. } => in_flight += 1,
            What::Receive { id, .. } if id.copy == 0 => in_flight -= 1,
            What::Deliver { indication: State::Committed }
            | What::Lose { .. }
            | What::Crash { .. } => return Ok(()),
            What::Timeout { .. } => break,
            _ => {}
        }
    }
    if !is_asked || in_flight > 0 {
        return Ok(());
    }
    let explanation =
        "all tenants agree and every packet arrives in time, but the swap does not commit";
    Err(Violation { explanation: explanation.into(), records: Vec::new() })
}

const PARAMETERS: &[Parameter] =
    &[runs::nodes(4, 4), runs::one_of(SCENE, "the association whose tenant refuses, or 0", 4)];

fn workload(_: &Parameters) -> Workload<Swap> {
    vec![(MILLIS, BROKER, Swap)]
}

fn hunts(scenario: &Scenario) -> Vec<Run> {
    let lossy = "loss=20% duplicate=10% late-duplicate=20% reorder=30% spikes=10%";
    let crashing = "loss=10% late-duplicate=20% reorder=30% crashes=3 recovery until=300ms";
    let stopping = "loss=20% reorder=20% crashes=1 until=100ms";
    vec![
        // No timer of a design expires before this run is over.
        hunt(scenario, 0, "delay=100us"),
        hunt(scenario, 0, lossy),
        hunt(scenario, 0, crashing),
        hunt(scenario, 0, stopping),
        hunt(scenario, 3, crashing),
    ]
}

fn given(parameters: &Parameters, me: NodeId) -> Given {
    let refusing = parameters.get(SCENE);
    let mut constants = json!({ "associations": NAMES[1..] });
    if me != BROKER {
        constants["tenant_agrees"] = json!(refusing != u64::from(me.0));
    }
    Given {
        requests: &["Swap()"],
        answers: &["Open()", "InDoubt()", "Committed()", "Aborted()"],
        constants,
        first_status: Some("Open"),
        role: if me == BROKER { Role::Broker } else { Role::Design },
        facts: vec![Fact::number(REFUSING, refusing)],
        ..Given::of(NAMES, parameters)
    }
}

/// Returns the problem.
pub fn problem() -> Problem<Swap, State> {
    let definition = Definition::new("flat-swap", "A three-way swap of flats")
        .named(NAMES)
        .allowing(|it| it.lasting_cuts = false);
    let model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };
    let scenes = |scenario: &_| runs::scenes(scenario, [0, 3]);
    Problem { definition, model, parameters: PARAMETERS, workload, scenes, hunts, given }
        .safety("agreement", "none of the four nodes commits if another aborts", agreement)
        .guarantee(
            Kind::Safety,
            "validity",
            "an association votes yes only if its tenant agrees, and is then in doubt",
            respects_tenants,
        )
        .guarantee(
            Kind::Liveness,
            "commit",
            "the swap commits if all tenants agree, nothing is lost, no node crashes and no timer expires",
            commits_if_all_is_well,
        )
        .eventually(
            "termination",
            "an association in doubt eventually decides if the broker stays up, or an association that has decided or never receives Prepare",
            SECONDS,
            |trace| termination(&Events::of(trace)),
        )
}
