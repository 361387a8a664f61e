//! Scenarios of quorum reads and writes.

use crate::registers::{KEYS, key, late_copies};
use crate::{Definition, Parameter, Parameters, Property, Run, Scenario, Workload, definitions};
use algorithms::quorum::Quorum;
use contract::layer::{Layer, MILLIS, NodeId, Time};
use contract::node::names::{A, B, C};
use contract::service::*;
use figures::{Show, Style};
use properties::{quorums, registers};
use simulator::{Delay, Fate, Fault, FaultMenu, Network, Node, PacketId, Partitions, Rate, Script};

/// Returns the scenarios of the notebook's own algorithms.
pub fn scenarios() -> Vec<Scenario> {
    vec![
        scenario(definitions::quorum().called("quorum"), Quorum::new),
        scenario(definitions::read_repair().called("read-repair"), |all, patience| {
            Quorum::new(all, patience).with_read_repair()
        }),
    ]
}

/// Time after which a client repeats its request.
pub const PATIENCE: Time = 100 * MILLIS;

/// Builds the scenario of quorums, in which every node is a replica and a client. A get must see the finished sets of
/// every node.
pub fn overlapping<N>(
    name: &'static str,
    node: impl Fn(Vec<NodeId>, Time) -> N + Send + Sync + 'static,
) -> Scenario
where
    N: Node + Layer<Implements = Registers<u64>>,
{
    scenario(definitions::quorum().called(name), node).for_any_design()
}

/// Builds the scenario of quorums with read repair.
pub fn repairing<N>(
    name: &'static str,
    node: impl Fn(Vec<NodeId>, Time) -> N + Send + Sync + 'static,
) -> Scenario
where
    N: Node + Layer<Implements = Registers<u64>>,
{
    scenario(definitions::read_repair().called(name), node).for_any_design()
}

fn scenario<N>(
    definition: Definition<Registers<u64>>,
    node: impl Fn(Vec<NodeId>, Time) -> N + Send + Sync + 'static,
) -> Scenario
where
    N: Node + Layer<Implements = Registers<u64>>,
{
    let nodes = move |p: &Parameters| {
        vec![node(NodeId::all(p.nodes()).collect(), PATIENCE); p.nodes() as usize]
    };
    Scenario::of(definition, PARAMETERS, nodes, |p| Ok(workload::<N>(p)))
        .with_hunts(scenes, hunts)
        .with_style(style(&[]))
}

/// Returns the guarantees of quorum reads and writes.
pub fn guarantees() -> Vec<Property<Registers<u64>>> {
    let sees = "a node gets the value that it has set, or a later one";
    vec![property!(Safety, quorums::read_after_write, sees), termination()]
}

/// Returns the guarantees of [`overlapping`].
pub(crate) fn overlap_guarantees() -> Vec<Property<Registers<u64>>> {
    let sees = "once a set has ended, every get returns its value or one that is not older";
    vec![property!(Safety, quorums::no_stale_read, sees), termination()]
}

pub(crate) fn settled_gets_agree() -> Property<Registers<u64>> {
    let says = "once all sets have ended, all gets return the same value";
    property!(Safety, quorums::settled_gets_agree, says)
}

fn termination() -> Property<Registers<u64>> {
    let ends = "an operation ends if its node stays up and a majority is up";
    property!(Liveness, registers::termination, ends)
}

/// Returns the guarantees of quorum reads and writes with read repair.
pub(crate) fn repair_guarantees() -> Vec<Property<Registers<u64>>> {
    let equal = "after a get, all replicas have the same value, if there are no other operations and no faults";
    let repaired = property!(Liveness, quorums::repaired, equal);
    guarantees().into_iter().chain([repaired]).collect()
}

/// Returns the style in which runs of quorums are drawn: that of registers, without timers.
pub fn style(names: &[&str]) -> Style {
    let names = names.iter().map(ToString::to_string).collect();
    let style = super::registers::style();
    Style { names, show: Show { timers: false, ..style.show }, ..style }
}

/// Parameters of a run of quorums.
pub const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 3 in 3..=9, "how many nodes"),
    parameter!(operations = 4 in 1..=50, "how many operations each node is asked to perform"),
    parameter!(writers = 0 in 0..=9, "how many nodes set; all others only get. 0: all set and get"),
    parameter!(turns = 0 in 0..=1, "1: one node sets at a time, the last one first"),
    parameter!(gap = 40 in 0..=10_000, "milliseconds between the operations of a node"),
    parameter!(apart = 10 in 0..=10_000, "milliseconds between the first operations of two nodes"),
    parameter!(last_get = 0 in 0..=100_000, "after how many milliseconds A gets once more; 0: it does not"),
    KEYS,
];

/// Asks each node for its operations at fixed times, even if the previous one has not ended,
/// because each comes from a client of its own. Sets and gets alternate.
fn workload<N>(p: &Parameters) -> Workload<N>
where
    N: Layer<Implements = Registers<u64>>,
{
    let (n, mut workload) = (p.nodes(), Vec::new());
    let mut ask = |at, node, call| {
        let op = OpId { client: workload.len() as u32, number: 0 };
        workload.push((at, node, Invoke { op, call }));
    };
    for number in 0..p.get("operations") {
        for node in NodeId::all(n) {
            let client = u64::from(node.0);
            let at = (1 + number * p.get("gap") + client * p.get("apart")) * MILLIS;
            let is_writer = p.get("writers") == 0 || client < p.get("writers");
            let turn = u64::from(n) - 1 - client;
            let sets = is_writer && (p.get("turns") == 0 || number / 2 % u64::from(n) == turn);
            let value = number * u64::from(n) + client + 1;
            let key = key(p, value);
            let call = match number % 2 {
                0 if sets => RegisterOp::Set(key, value),
                _ => RegisterOp::Get(key),
            };
            ask(at, node, call);
        }
    }
    if p.get("last_get") > 0 {
        ask(p.get("last_get") * MILLIS, A, RegisterOp::Get('x'));
    }
    workload
}

/// Returns short runs without faults, of which every small variation can be tried.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with_script(Script::calm()).with("operations", 2);
    vec![
        run.clone().with("gap", 60),
        run.clone().with("gap", 30).with("apart", 0),
        run.with("writers", 1).with("last_get", 300),
    ]
}

/// Returns runs that reveal bugs, all of them within the model of the scenario.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let lossy = Network::fair_loss();
    let slow = Network { delay: Delay::HeavyTailed(20 * MILLIS), ..lossy };
    let menu = FaultMenu::of_network(lossy);
    let run = Run::new(scenario, 0).with_faults(menu.clone());
    let partitions = Partitions::symmetric(2);
    let partition = FaultMenu { partitions, until: 300 * MILLIS, ..menu.clone() };
    let crashes = FaultMenu { crashes: 4, recovery: true, until: 300 * MILLIS, ..menu.clone() };
    // If many packets are lost, sets and gets reach different replicas.
    let worse = Network { loss: Rate::percent(40), ..slow };
    let worse = run.clone().with("gap", 60).with_faults(FaultMenu::of_network(worse));
    let many = run.clone().with("operations", 6);
    vec![
        run.clone().with("gap", 100),
        run.clone().with_faults(FaultMenu::of_network(slow)),
        many.clone().with("gap", 20).with("apart", 4),
        many.clone().with("turns", 1).with("gap", 100),
        run.clone().with("nodes", 4).with("gap", 80),
        run.clone().with("nodes", 5).with_faults(FaultMenu::of_network(slow)),
        many.clone().with("writers", 1).with_faults(FaultMenu::of_network(slow)),
        many.clone().with_faults(FaultMenu { pauses: 2, ..menu }),
        many.clone().with_faults(partition),
        many.clone().with("gap", 80).with_faults(crashes.clone()),
        many.with("nodes", 5).with_faults(crashes),
        worse.clone(),
        worse.with("nodes", 4).with("operations", 8),
        apart(scenario, 3, 2, 2),
        apart(scenario, 4, 2, 2),
        forgetful(scenario),
        left_out(scenario),
        left_out(scenario).with("writers", 2).with("apart", 0),
        run.with("operations", 6).with("gap", 60).with_faults(late_copies()),
    ]
}

/// Returns a run in which C misses the first set, and A reads after everything else.
fn left_out(scenario: &Scenario) -> Run {
    let lost = PacketId { from: A, to: C, ordinal: 1, copy: 0 };
    let script = Script { fates: [(lost, Fate::Lost)].into(), ..Script::calm() };
    let run = Run::new(scenario, 0).with_script(script).with("writers", 1);
    run.with("operations", 1).with("last_get", 300)
}

/// Returns a run in which A sets and gets on `n` replicas. Its set reaches the last `w` at once,
/// and its get the first `r`; all other packets of the first attempt are lost.
pub fn apart(scenario: &Scenario, n: u32, w: u32, r: u32) -> Run {
    let lost = |to, ordinal| (PacketId { from: A, to, ordinal, copy: 0 }, Fate::Lost);
    let sets = NodeId::all(n).take((n - w) as usize).map(|to| lost(to, 1));
    let gets = NodeId::all(n).skip(r as usize).map(|to| lost(to, 2));
    let script = Script { fates: sets.chain(gets).collect(), ..Script::calm() };
    alone(scenario, n).with_script(script)
}

/// Returns a run in which B crashes right after it has acknowledged A's set.
fn forgetful(scenario: &Scenario) -> Run {
    let apart = apart(scenario, 3, 2, 2);
    let faults = [(2 * MILLIS, Fault::CrashWithin(B, 1)), (50 * MILLIS, Fault::Recover(B))];
    let script = Script { faults: Some(faults.to_vec()), ..apart.script.clone() };
    apart.with_script(script)
}

/// Returns a run in which A sets once and gets once, and the other nodes get much later.
fn alone(scenario: &Scenario, n: u32) -> Run {
    let run = Run::new(scenario, 0).with("nodes", u64::from(n)).with("operations", 2);
    run.with("writers", 1).with("gap", 70).with("apart", 1_000)
}
