//! Scenarios of the stores of section 5.1: repeated requests, and replicas that reconcile their
//! data.

mod labels;
mod likes;

pub use likes::{retry, retry_guarantees, style as likes_style};

use crate::letters::letter;
use crate::{Definition, Parameter, Parameters, Property, Run, Scenario, definitions};
use algorithms::replication::retry::{Retry, Semantics};
use algorithms::replication::{AntiEntropy, LastWriterWins, MultiValue};
use contract::layer::{Layer, MILLIS, NodeId, Time};
use contract::service::shared_data::{MapRequest, SharedMap};
use figures::{Show, Style};
use properties::shared_map;
use simulator::{Fault, FaultMenu, Network, Node, Partitions, Script};

/// Returns the scenarios of the notebook's own algorithms.
pub fn scenarios() -> Vec<Scenario> {
    vec![
        retry("retry", |servers, patience| Retry::new(servers, Semantics::ExactlyOnce, patience)),
        last_writer("anti-entropy", AntiEntropy::<char, LastWriterWins<u64>>::new),
        multi_value("anti-entropy-multi-value", AntiEntropy::<char, MultiValue<u64>>::new),
    ]
}

/// Map in which a key has a value or was removed.
type Store = SharedMap<char, Option<u64>>;

/// Minimum time between two reconciliations of a replica.
pub const EVERY: Time = 500 * MILLIS;

/// Builds the scenario of replicas that keep the last write.
pub fn last_writer<N>(name: &'static str, node: fn(Vec<NodeId>, Time) -> N) -> Scenario
where
    N: Node + Layer<Implements = Store>,
{
    scenario(definitions::anti_entropy().called(name), node)
}

/// Builds the scenario of replicas that keep all concurrent values.
pub fn multi_value<N>(name: &'static str, node: fn(Vec<NodeId>, Time) -> N) -> Scenario
where
    N: Node + Layer<Implements = Store>,
{
    scenario(definitions::anti_entropy_multi_value().called(name), node)
}

fn scenario<N>(definition: Definition<Store>, node: fn(Vec<NodeId>, Time) -> N) -> Scenario
where
    N: Node + Layer<Implements = Store>,
{
    let nodes = move |p: &Parameters| {
        vec![node(NodeId::all(p.nodes()).collect(), EVERY); p.nodes() as usize]
    };
    Scenario::of(definition, PARAMETERS, nodes, |p| Ok(workload(p)))
        .with_hunts(scenes, hunts)
        .with_style(style(&[]))
}

/// Returns the guarantees of a replicated store in which the last writer wins.
pub fn guarantees() -> Vec<Property<Store>> {
    vec![
        property!(
            Liveness,
            shared_map::convergence,
            "in the end, all nodes that are up have the same values"
        ),
        property!(
            Safety,
            shared_map::no_creation,
            "a key has only values that some node has written"
        ),
        property!(Liveness, shared_map::overwritten, "what a node has replaced does not come back"),
        crate::graded::no_lost_write(),
    ]
}

/// Returns the guarantees of a replicated store that keeps all concurrent values.
pub(crate) fn multi_guarantees() -> Vec<Property<Store>> {
    let all = "a value that no node has overwritten is kept";
    let all = property!(Liveness, shared_map::all_kept, all);
    guarantees().into_iter().chain([all]).collect()
}

/// Returns the style in which runs of stores are drawn.
pub fn style(names: &[&str]) -> Style {
    let show = Show { timers: false, stores: false, choices: false, facts: false };
    let names = names.iter().map(ToString::to_string).collect();
    Style { names, show, label: labels::short_label, width: 34, ..Style::default() }
}

/// Parameters of a run of a store.
const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 3 in 2..=9, "how many nodes"),
    parameter!(writes = 3 in 1..=100, "how many writes each node is asked to perform"),
    parameter!(apart = 40 in 0..=10_000, "milliseconds between a node's writes"),
    parameter!(keys = 1 in 1..=100, "how many keys there are"),
    parameter!(again = 0 in 0..=100_000, "after how many milliseconds B writes each key once more; 0: it does not"),
    parameter!(reads = 0 in 0..=100_000, "after how many milliseconds each node reads each key; 0: it does not"),
];

/// Lets each node write to the keys in turn. After that, A removes each key once. The parameters
/// `again` and `reads` add later requests.
fn workload(p: &Parameters) -> Vec<(Time, NodeId, MapRequest<char, Option<u64>>)> {
    let (n, apart, keys) = (p.nodes(), p.get("apart"), p.get("keys"));
    let key = |number: u64| letter(number % keys);
    let mut workload = Vec::new();
    for number in 0..p.get("writes") {
        for node in NodeId::all(n) {
            let later = u64::from(node.0) * apart / u64::from(n);
            let value = Some(number * u64::from(n) + u64::from(node.0) + 1);
            let set = MapRequest::Set { key: key(number), value };
            workload.push(((1 + number * apart + later) * MILLIS, node, set));
        }
    }
    for number in 0..keys {
        let at = (1 + (p.get("writes") + number) * apart) * MILLIS;
        workload.push((at, NodeId(0), MapRequest::Set { key: key(number), value: None }));
    }
    let (again, reads) = (p.get("again") * MILLIS, p.get("reads") * MILLIS);
    for key in (0..keys).map(key).filter(|_| again > 0) {
        let value = Some(1_000 + u64::from(key));
        workload.push((again, NodeId(1), MapRequest::Set { key, value }));
    }
    for key in (0..keys).map(key).filter(|_| reads > 0) {
        workload.extend(NodeId::all(n).map(|node| (reads, node, MapRequest::Read { key })));
    }
    workload
}

/// Returns short runs without faults, of which every small variation can be tried.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with_script(Script::calm()).with("nodes", 2);
    vec![
        run.clone().with("writes", 1),
        run.clone().with("writes", 1).with("apart", 0),
        run.with("nodes", 3).with("writes", 1).with("keys", 2),
    ]
}

/// Returns runs that reveal bugs, all of them within the model of the scenario.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let menu = FaultMenu::of_network(Network::fair_loss());
    let partitions = Partitions::symmetric(2);
    let partition = FaultMenu { partitions, pauses: 1, until: 800 * MILLIS, ..menu.clone() };
    let crashes = FaultMenu { crashes: 3, recovery: true, until: 400 * MILLIS, ..menu.clone() };
    let run = Run::new(scenario, 0).with_faults(menu);
    vec![
        run.clone().with("writes", 1),
        run.clone().with("apart", 2),
        run.clone().with("nodes", 4).with("keys", 2),
        run.clone().with("writes", 2).with("apart", 700).with_faults(partition),
        run.clone().with("keys", 3).with("apart", 60).with_faults(crashes),
        run.clone().with("writes", 1).with("again", 5_000),
        all_restart(run.clone().with("writes", 2).with("apart", 1_000), 500),
        all_restart(run.with("writes", 1).with("reads", 9_000), 5_000),
    ]
}

/// Returns the run with a crash of all nodes after this time, in milliseconds, so that everything
/// in memory is lost.
fn all_restart(run: Run, after: Time) -> Run {
    let nodes = || NodeId::all(3);
    let crashes = nodes().map(|node| (after * MILLIS, Fault::Crash(node)));
    let back = nodes().map(|node| ((after + 100) * MILLIS, Fault::Recover(node)));
    let faults = Some(crashes.chain(back).collect());
    run.with_script(Script { faults, ..Script::default() })
}
