//! Scenarios of the logical clocks of chapter 4.

use crate::{Definition, Parameter, Parameters, Property, Run, Scenario, definitions};
use algorithms::clock::logical::{ClockRequest, Timestamps};
use algorithms::clock::{DurableLamport, Lamport, Vector};
use contract::layer::{Layer, MILLIS, NodeId, SECONDS, Time, Value};
use contract::model::Nodes;
use figures::Style;
use figures::label::{label_by, short};
use properties::causality;
use simulator::printed::Printed;
use simulator::{Delay, FaultMenu, Network, Node, Script};

/// Message between the nodes.
pub type Word = String;

/// Returns the scenarios of the notebook's own clocks.
pub fn scenarios() -> Vec<Scenario> {
    vec![
        scenario(definitions::lamport_clock().called("lamport-clock"), |_| Lamport::new()),
        scenario(definitions::lamport_clock_on_disk().called("lamport-clock-on-disk"), |_| {
            DurableLamport::new()
        }),
        vector("vector-clock", Vector::new),
    ]
}

/// Builds the scenario of a clock whose timestamps are numbers.
pub fn lamport<N>(name: &'static str, title: &'static str, clock: fn(u32) -> N) -> Scenario
where
    N: Node + Layer<Implements = Timestamps<u64, Word>>,
{
    scenario(Definition { name, title, ..definitions::lamport_clock() }, clock)
}

/// Returns the guarantees of a Lamport clock.
pub(crate) fn lamport_guarantees() -> Vec<Property<Timestamps<u64, Word>>> {
    vec![every_event_stamped(), consistent(), total_order()]
}

/// Builds the scenario of a clock whose timestamps are vectors.
pub fn vector<N, T>(name: &'static str, clock: fn(u32) -> N) -> Scenario
where
    N: Node + Layer<Implements = Timestamps<T, Word>>,
    T: Value + PartialOrd,
{
    scenario(definitions::vector_clock().called(name), clock)
}

/// Returns the guarantees of a vector clock whose timestamps have the type `T`.
pub(crate) fn vector_guarantees<T: Value + PartialOrd>() -> Vec<Property<Timestamps<T, Word>>> {
    vec![every_event_stamped(), consistent(), characterises()]
}

pub(crate) fn scenario<N, T>(
    definition: Definition<Timestamps<T, Word>>,
    clock: fn(u32) -> N,
) -> Scenario
where
    N: Node + Layer<Implements = Timestamps<T, Word>>,
    T: Value,
{
    let build = move |p: &Parameters| vec![clock(p.nodes()); p.nodes() as usize];
    Scenario::of(definition, PARAMETERS, build, workload)
        .with_style(style())
        .with_hunts(scenes, hunts)
}

pub(crate) fn every_event_stamped<T: Value>() -> Property<Timestamps<T, Word>> {
    property!(Safety, causality::told, "every event gets a timestamp")
}
fn consistent<T: Value + PartialOrd>() -> Property<Timestamps<T, Word>> {
    property!(
        Safety,
        causality::consistent,
        "if one event happened before another, it has the smaller timestamp"
    )
}
fn total_order<T: Value + Ord>() -> Property<Timestamps<T, Word>> {
    let says = "timestamps, and then the names of the nodes, put all events in one causal order";
    property!(Safety, causality::total_order, says)
}
fn characterises<T: Value + PartialOrd>() -> Property<Timestamps<T, Word>> {
    let says =
        "one timestamp is less than another if and only if its event happened before the other";
    property!(Safety, causality::characterises, says)
}

/// Returns the style in which runs of clocks are drawn: packets and events are labelled with their
/// timestamps.
pub fn style() -> Style {
    Style { label: stamp_label, ..Style::default() }
}

/// Returns only the timestamp for an indication of the clock, and the usual label for anything
/// else.
fn stamp_label(text: &str) -> String {
    label_by(text, &|value: &Printed| match (value.name(), value.parts()) {
        ("Stamped", _) => Some(value.field("time")?.text().to_string()),
        ("Send", [to, msg]) => Some(format!("send {} to {}", short(msg), short(to))),
        _ => None,
    })
}

/// Parameters of a run of a logical clock.
pub const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 3 in 2..=26, "how many nodes"),
    parameter!(messages = 4 in 1..=100, "how many steps each node takes; most steps send a message"),
    parameter!(pattern = 1 in 0..=1_000_000, "which steps are local and which send to whom: each number gives a different pattern"),
];

/// Lets each node take a step every 7 ms, which the pattern chooses.
fn workload(parameters: &Parameters) -> Result<Vec<(Time, NodeId, ClockRequest<Word>)>, String> {
    let n = parameters.nodes();
    let mut workload = Vec::new();
    for i in 0..parameters.get("messages") {
        for node in NodeId::all(n) {
            // A simple hash, which is the same on every machine.
            let mixed =
                (parameters.get("pattern") + i * 31 + u64::from(node.0) * 7) * 2_654_435_761;
            let choice = (mixed >> 7) % 3;
            let other = (node.0 + 1 + ((mixed >> 13) % (u64::from(n) - 1)) as u32) % n;
            let step = match choice {
                0 => ClockRequest::Local,
                _ => ClockRequest::Send { to: NodeId(other), msg: format!("{node}{}", i + 1) },
            };
            workload.push(((1 + 7 * i + u64::from(node.0)) * MILLIS, node, step));
        }
    }
    Ok(workload)
}

/// Returns short runs without faults, of which every small variation can be tried.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with("nodes", 2).with_script(Script::calm());
    (0..6).map(|pattern| run.clone().with("messages", 2).with("pattern", pattern)).collect()
}

/// Returns runs that reveal bugs.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let network = Network { delay: Delay::Uniform(MILLIS, 30 * MILLIS), ..Network::fair_loss() };
    let menu = FaultMenu::of_network(network);
    let run = Run::new(scenario, 0).with_faults(menu.clone());
    let mut hunts = vec![
        run.clone().with("nodes", 2).with("messages", 2),
        run.clone().with("pattern", 2),
        run.clone().with("nodes", 4).with("pattern", 3),
        run.clone().with("messages", 8).with("pattern", 4),
    ];
    if scenario.model.nodes == Nodes::CrashRecovery {
        let crashes = FaultMenu { crashes: 4, recovery: true, until: SECONDS / 20, ..menu };
        hunts.push(run.clone().with("messages", 8).with_faults(crashes.clone()));
        hunts.push(run.with("nodes", 2).with("messages", 12).with_faults(crashes));
    }
    hunts
}
