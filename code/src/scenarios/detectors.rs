//! Scenarios of the failure detectors of chapter 2.

use crate::{Definition, Parameter, Parameters, Property, Run, Scenario, definitions};
use algorithms::detector::Heartbeats;
use algorithms::link::Direct;
use contract::layer::{Layer, MILLIS, SECONDS, Time, Value};
use contract::model::{Model, Timing};
use contract::node::names::C;
use contract::service::{FailureDetector, ReliableLink};
use figures::Style;
use figures::label::label_by;
use properties::failure_detector;
use simulator::printed::Printed;
use simulator::{Delay, FaultMenu, Network, Script, Synchrony};

/// Returns the scenarios of the notebook's own algorithms.
pub fn scenarios() -> Vec<Scenario> {
    vec![
        perfect("failure-detector-perfect", Heartbeats::new),
        eventually_perfect("failure-detector", Heartbeats::new),
    ]
}

/// Period of the heartbeats.
pub const PERIOD: Time = SECONDS;
/// Maximum delay of packets while the system is synchronous.
pub const BOUND: Time = 200 * MILLIS;

/// Function that creates a detector, given the number of nodes, the period and the timeout.
type Build<D> = fn(u32, Time, Time) -> D;

/// Builds the scenario of a detector in a synchronous system, where no node that is up exceeds the
/// timeout.
pub fn perfect<D, M: Value>(name: &'static str, detector: Build<D>) -> Scenario
where
    D: Layer<Implements = FailureDetector, Uses = ReliableLink<M>>,
{
    let scenario =
        scenario(definitions::failure_detector_perfect().called(name), &[NODES], detector);
    let model = Model { timing: Timing::Synchronous, ..scenario.model };
    Scenario { model, ..scenario }
        .with_hunts(scenes, |scenario| hunts(scenario, Synchrony::Synchronous { bound: BOUND }))
}

/// Builds the scenario of a detector in a partially synchronous system.
pub fn eventually_perfect<D, M: Value>(name: &'static str, detector: Build<D>) -> Scenario
where
    D: Layer<Implements = FailureDetector, Uses = ReliableLink<M>>,
{
    scenario(definitions::failure_detector().called(name), EVENTUALLY_PERFECT, detector).with_hunts(
        scenes,
        |scenario| {
            let stable_from = 2 * SECONDS;
            hunts(scenario, Synchrony::PartiallySynchronous { bound: BOUND, stable_from })
        },
    )
}

fn scenario<D, M: Value>(
    definition: Definition<FailureDetector>,
    parameters: &'static [Parameter],
    detector: Build<D>,
) -> Scenario
where
    D: Layer<Implements = FailureDetector, Uses = ReliableLink<M>>,
{
    let build = move |parameters: &Parameters| {
        let n = parameters.nodes();
        let timeout = match parameters.get("timeout") {
            0 => Heartbeats::longest_silence(PERIOD, BOUND),
            millis => millis * MILLIS,
        };
        vec![detector(n, PERIOD, timeout).over(Direct::new()); n as usize]
    };
    Scenario::of(definition, parameters, build, |_| Ok(Vec::new())).with_style(style())
}

/// Returns the style in which runs of detectors are drawn: heartbeats are faint.
pub fn style() -> Style {
    fn beat(value: &Printed) -> Option<String> {
        if let Some((_, inner)) = value.layer() {
            return beat(inner);
        }
        match value.name() {
            "Beat" => Some("next beat".to_string()),
            "Heartbeat" => Some("heartbeat".to_string()),
            _ => None,
        }
    }
    let label = |text: &str| label_by(text, &beat);
    Style { label, quiet: |_| true, ..Style::default() }
}

/// Returns the guarantees of a perfect failure detector.
pub(crate) fn perfect_guarantees() -> Vec<Property<FailureDetector>> {
    vec![
        property!(
            Safety,
            failure_detector::strong_accuracy,
            "no node is suspected before it crashes"
        ),
        property!(Safety, failure_detector::turns, "a node is suspected and restored in turn"),
        property!(
            Liveness,
            failure_detector::strong_completeness,
            "every crashed node is eventually suspected by every correct node"
        ),
    ]
}

/// Returns the guarantees of an eventually perfect failure detector.
pub(crate) fn eventually_perfect_guarantees() -> Vec<Property<FailureDetector>> {
    vec![
        property!(Safety, failure_detector::turns, "a node is suspected and restored in turn"),
        property!(
            Liveness,
            failure_detector::eventual_strong_accuracy,
            "from some moment on, no node is suspected before it crashes"
        ),
        property!(
            Liveness,
            failure_detector::strong_completeness,
            "every crashed node is eventually suspected by every correct node"
        ),
    ]
}

const NODES: Parameter = parameter!(nodes = 2 in 2..=26, "how many nodes");

const EVENTUALLY_PERFECT: &[Parameter] = &[
    NODES,
    parameter!(timeout = 900 in 500..=60_000, "how long to wait for a heartbeat at first, in ms"),
];

/// Returns short runs without faults.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with_script(Script::calm());
    vec![run.clone(), run.with("nodes", 3)]
}

/// Returns runs that reveal bugs: nodes crash, pause and are slow, and packets take as long as they
/// may.
fn hunts(scenario: &Scenario, synchrony: Synchrony) -> Vec<Run> {
    let delay = Delay::Uniform(MILLIS, SECONDS);
    let menu = FaultMenu {
        network: Network { delay, ..Network::reliable() },
        synchrony,
        pauses: 2,
        slow_nodes: 2,
        until: 2 * SECONDS,
        ..FaultMenu::default()
    };
    let crashes = FaultMenu { crashes: 2, ..menu.clone() };
    let quick = Network { delay: Delay::Uniform(MILLIS, BOUND), ..Network::reliable() };
    let crashes_only =
        FaultMenu { crashes: 1, pauses: 0, slow_nodes: 0, network: quick, ..crashes.clone() };
    let absent = Script { absent: [C].into(), ..Script::default() };
    let run = Run::new(scenario, 0).with_faults(menu);
    vec![
        run.clone(),
        run.clone().with_faults(crashes_only),
        run.clone().with("nodes", 3).with_script(absent),
        run.with("nodes", 5).with_faults(crashes),
    ]
}
