//! Scenario of requests that are sent again.

use crate::{Parameter, Parameters, Property, Run, Scenario};
use contract::layer::{Layer, MILLIS, NodeId, Time};
use contract::node::names::A;
use contract::service::likes::{Act, Likes};
use figures::{Show, Style, label};
use properties::likes;
use simulator::{FaultMenu, Network, Node, Script};

/// Time after which a client repeats its request.
const PATIENCE: Time = 60 * MILLIS;

/// Builds the scenario of a server, A, and its clients.
pub fn retry<N>(name: &'static str, node: fn([NodeId; 1], Time) -> N) -> Scenario
where
    N: Node + Layer<Implements = Likes>,
{
    let nodes = move |p: &Parameters| vec![node([A], PATIENCE); p.nodes() as usize];
    Scenario::new(name, "Retries with deduplication", PARAMETERS, guarantees, nodes, |p| {
        Ok(workload(p))
    })
    .with_hunts(scenes, hunts)
    .with_style(style(&[]))
}

fn guarantees() -> Vec<Property<Likes>> {
    vec![
        property!(Safety, likes::at_most_once, "no request is carried out twice"),
        property!(Liveness, likes::at_least_once, "every request is eventually carried out"),
    ]
}

/// Returns the style in which these runs are drawn.
pub fn style(names: &[&str]) -> Style {
    let show = Show { timers: false, stores: false, choices: false, facts: false };
    let names = names.iter().map(ToString::to_string).collect();
    Style { names, show, label: words, quiet: |_| false, ..Style::default() }
}

/// Returns the label of a record: the request, and the state of the post.
fn words(text: &str) -> String {
    let post = |text: &str| {
        let (count, likers) = text.split_once(", likers: ")?;
        let count = count.rsplit("count: ").next()?;
        let likers = likers.trim_end_matches([')', '}', ' ']).trim_start_matches('{');
        let likers = likers.replace('\'', "");
        Some(match (count, &*likers) {
            ("0", "") => "nobody likes it".to_string(),
            ("0", likers) => format!("liked by {likers}"),
            (count, _) => count.to_string(),
        })
    };
    post(text).unwrap_or_else(|| {
        let label = label(&text.replace("Request(", "(").replace("Asked(", "request("));
        let said = |(act, verb)| {
            let (before, who) = label.split_once(act)?;
            Some(format!("{before}{verb} {}", who.replacen(')', "", 1)))
        };
        [("Like(", "add"), ("Unlike(", "remove")].into_iter().find_map(said).unwrap_or(label)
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
