//! The scenario of TrueTime. A is a time server with an exact clock, and B has a quartz clock that drifts.

use crate::drawn::Requests;
use crate::{Parameter, Parameters, Property, Run, Scenario, definitions};
use algorithms::clock::ReadClock;
use algorithms::spanner::true_time::TrueTime;
use contract::layer::names::{A, B};
use contract::layer::{MILLIS, NodeId, Reading, SECONDS, Service, Time};
use figures::Style;
use figures::label::label_by;
use properties::transactions;
use simulator::clock::{EPOCH, LocalClock};
use simulator::printed::Printed;
use simulator::{Fault, Node, Script};

const NODES: &[Parameter] = &[parameter!(nodes = 2 in 2..=2, "the server and its client")];

pub(crate) fn scenarios() -> Vec<Scenario> {
    vec![scenario("true-time", TrueTime::new).for_the_course()]
}

/// Returns the scenario for these clocks. `clock` gets the node's time server, unless the node is that server.
pub fn scenario<N>(name: &'static str, clock: fn(Option<NodeId>) -> N) -> Scenario
where
    N: Node<Implements: Service<Request = ReadClock, Indication = Reading>>,
{
    let nodes = move |_: &Parameters| vec![clock(None), clock(Some(A))];
    Scenario::of(definitions::true_time().called(name), NODES, nodes, |_| Ok(readings()))
        .for_any_design()
        .with_hunts(|it| vec![Run::new(it, 0).with_script(Script::calm())], hunts)
        .with_style(style())
}

/// Returns the style of its pictures, which show an interval in milliseconds since the start of the run.
pub fn style() -> Style {
    Style { label: |text| label_by(text, &in_words), ..Style::default() }
}

fn in_words(value: &Printed) -> Option<String> {
    match value.name() {
        "Ask" if !value.parts().is_empty() => Some("what time is it?".into()),
        "ReadClock" => Some("read the clock".into()),
        _ if value.find_field("latest")?.number() == Some(Time::MAX) => Some("any time".into()),
        _ => {
            let millis = |field| {
                let time: i128 = value.find_field(field)?.number()?;
                Some((time - i128::from(EPOCH)) as f64 / MILLIS as f64)
            };
            Some(format!("{:.1} to {:.1} ms", millis("earliest")?, millis("latest")?))
        }
    }
}

/// Returns the guarantees of TrueTime.
pub fn guarantees<S: Service<Request = ReadClock, Indication = Reading>>() -> Vec<Property<S>> {
    vec![property!(
        Safety,
        transactions::interval_holds_true_time,
        "every interval contains the true time"
    )]
}

/// Rules out a clock that is right only because its intervals are huge.
pub(crate) fn becomes_narrow<S: Service<Request = ReadClock, Indication = Reading>>() -> Property<S>
{
    let says = "the node learns the time to within a second, if nothing goes wrong";
    property!(Liveness, transactions::interval_becomes_narrow, says)
}

/// Reads the clock of B every five seconds, for 100 seconds.
pub fn readings() -> Requests<ReadClock> {
    (0..20).map(|number| ((1 + 5 * number) * SECONDS, B, ReadClock)).collect()
}

/// Gives B a clock that is three seconds ahead, and drifts.
pub fn quartz(drift_ppm: i32) -> Vec<(Time, Fault)> {
    vec![(0, Fault::Clock(B, LocalClock { offset: 3 * SECONDS as i64, drift_ppm, uncertainty: 0 }))]
}

fn hunts(scenario: &Scenario) -> Vec<Run> {
    let drifting = |ppm| {
        Run::new(scenario, 0).with_script(Script { faults: Some(quartz(ppm)), ..Script::default() })
    };
    [crate::allowed::hunts_of_model(scenario), vec![drifting(200), drifting(-200)]].concat()
}
