//! Scenario of requests that are sent again.

use crate::{Parameter, Parameters, Property, Run, Scenario, definitions};
use contract::layer::{Layer, MILLIS, NodeId, Time};
use contract::node::names::A;
use contract::service::likes::{Act, Likes};
use figures::label::{label_by, short, short_with};
use figures::{Show, Style};
use properties::likes;
use simulator::printed::Printed;
use simulator::{FaultMenu, Network, Node, Script};

/// Time after which a client repeats its request.
const PATIENCE: Time = 60 * MILLIS;

/// Builds the scenario of a server, A, and its clients.
pub fn retry<N>(name: &'static str, node: fn([NodeId; 1], Time) -> N) -> Scenario
where
    N: Node + Layer<Implements = Likes>,
{
    let nodes = move |p: &Parameters| vec![node([A], PATIENCE); p.nodes() as usize];
    Scenario::of(definitions::retry().called(name), PARAMETERS, nodes, |p| Ok(workload(p)))
        .with_hunts(scenes, hunts)
        .with_style(style(&[]))
}

/// Returns the guarantees of retries with deduplication.
pub fn retry_guarantees() -> Vec<Property<Likes>> {
    vec![
        property!(Safety, likes::at_most_once, "no request is carried out twice"),
        property!(Liveness, likes::at_least_once, "every request is eventually carried out"),
    ]
}

/// Returns the style in which these runs are drawn.
pub fn style(names: &[&str]) -> Style {
    let show = Show { timers: false, stores: false, choices: false, facts: false };
    let names = names.iter().map(ToString::to_string).collect();
    Style { names, show, label: short_label, quiet: |_| false, ..Style::default() }
}

/// Returns the label of a record: the request, and the state of the post.
fn short_label(text: &str) -> String {
    label_by(text, &|value| post(value).or_else(|| Some(with_verbs(value))))
}

/// Returns the label of the post in a value.
fn post(value: &Printed) -> Option<String> {
    let post = value.find_struct("Post")?;
    let likers: Vec<_> = post.field("likers")?.parts().iter().map(short).collect();
    Some(match post.field("count")?.number::<i64>()? {
        0 if likers.is_empty() => "no likes".to_string(),
        0 => format!("liked by {}", likers.join(", ")),
        count => count.to_string(),
    })
}

/// Returns the usual label, with requests in words.
fn with_verbs(value: &Printed) -> String {
    short_with(value, &|it| {
        let parts = || it.parts().iter().map(with_verbs).collect::<Vec<_>>().join(", ");
        Some(match it.name() {
            "Request" => parts(),
            "Asked" => format!("request {}", parts()),
            "Like" => format!("add {}", parts()),
            "Unlike" => format!("remove {}", parts()),
            _ => return None,
        })
    })
}

/// Parameters of a run.
const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 3 in 2..=9, "how many nodes; A serves"),
    parameter!(requests = 2 in 1..=50, "how many requests each client makes"),
];

/// Lets each client request increments.
fn workload(p: &Parameters) -> Vec<(Time, NodeId, Act)> {
    let mut workload = Vec::new();
    for number in 0..p.get("requests") {
        for node in NodeId::all(p.nodes()).skip(1) {
            let at = (1 + number * 30 + 5 * u64::from(node.0)) * MILLIS;
            workload.push((at, node, Act::Increment));
        }
    }
    workload
}

/// Returns short runs without faults, of which every small variation can be tried.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with_script(Script::calm()).with("nodes", 2);
    vec![run.clone().with("requests", 1), run]
}

/// Returns runs that reveal bugs, all of them within the model of the scenario.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let menu = FaultMenu::of_network(Network::fair_loss());
    let crashes = FaultMenu { crashes: 3, recovery: true, until: 300 * MILLIS, ..menu.clone() };
    let run = Run::new(scenario, 0).with_faults(menu);
    vec![run.clone(), run.clone().with("requests", 4), run.with_faults(crashes)]
}
