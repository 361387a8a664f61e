//! Scenarios of the registers of chapter 7: reads and writes by quorums, and compare-and-swap.

use crate::broadcasts::OwnLate;
use crate::workloads::operations;
use crate::{
    Definition, Guarantee, Parameter, Parameters, Property, Run, Scenario, Workload, definitions,
};
use algorithms::broadcast::{Eager, Fifo, Leader};
use algorithms::link::{self, Retransmit};
use algorithms::quorum::{Abd, AbdMultiWriter};
use algorithms::replication::{CompareAndSwap, LocalCopy};
use contract::beside::Beside;
use contract::layer::{Layer, MILLIS, NodeId, SECONDS, Service, Time, Value};
use contract::model::{Links, Nodes};
use contract::node::names::{A, B, C};
use contract::random::{Purpose, below, draws};
use contract::service::*;
use properties::{Kind, quorums, registers, short_histories};
use simulator::{Delay, Fate, FaultMenu, Network, Node, PacketId, Partitions, Rate, Script};

pub use crate::register_labels::style;

/// Returns the scenarios of the notebook's own algorithms.
pub fn scenarios() -> Vec<Scenario> {
    vec![
        abd("abd", Abd::new),
        abd_multi_writer("abd-multi-writer", AbdMultiWriter::new),
        swaps::<_, (OpId, SwapOp<u64>), _>("compare-and-swap", CompareAndSwap::new),
        copies("local-copy", LocalCopy::new),
    ]
}

/// Time after which a client repeats its request.
pub const PATIENCE: Time = 100 * MILLIS;

/// Function that creates a node, given the replicas and the time after which it repeats a request.
type Build<N> = fn(Vec<NodeId>, Time) -> N;

/// Builds the scenario of a register that only A sets. Every node is a replica and a client.
pub fn abd<N>(name: &'static str, node: Build<N>) -> Scenario
where
    N: Node + Layer<Implements = Registers<u64>>,
{
    let scenario = registers_of(definitions::abd().called(name), node, |p| {
        Ok(if p.get("keys") == 1 { workload(p, one_writer) } else { one_writer_of_keys(p) })
    });
    Scenario { parameters: WITH_KEYS, ..scenario }
}

/// Builds the scenario of a register that every node sets.
pub fn abd_multi_writer<N>(name: &'static str, node: Build<N>) -> Scenario
where
    N: Node + Layer<Implements = Registers<u64>>,
{
    registers_of(definitions::abd_multi_writer().called(name), node, |p| {
        Ok(workload(p, many_writers))
    })
}

/// Function that chooses the operation with this number of one client.
pub(super) type Choose<C> = fn(client: u32, number: u64, clients: u32) -> C;

fn registers_of<N>(
    definition: Definition<Registers<u64>>,
    node: Build<N>,
    workload: fn(&Parameters) -> Result<Workload<N>, String>,
) -> Scenario
where
    N: Node + Layer<Implements = Registers<u64>>,
{
    let nodes = move |p: &Parameters| {
        vec![node(NodeId::all(p.nodes()).collect(), PATIENCE); p.nodes() as usize]
    };
    let definition = definition.checking(LINEARIZABLE.name, registers::linearizable);
    Scenario::of(definition, PARAMETERS, nodes, workload)
        .with_hunts(scenes, hunts)
        .with_style(style())
}

/// Service below compare-and-swap: a total order broadcast of `M`.
pub type Ordered<M> = FifoTotalOrderBroadcast<M>;

/// Builds the scenario of registers with compare-and-swap, over a total order broadcast that A
/// orders.
pub fn swaps<U, M, P>(name: &'static str, upper: fn() -> U) -> Scenario
where
    U: Layer<Implements = SwapRegisters<u64>, Uses = P>,
    M: Value,
    P: Service,
    Ordered<M>: AtLeast<P>,
{
    let build = move |p: &Parameters| {
        let n = p.nodes();
        let reliable = Eager::new(n).over(link::Direct::new());
        let told = Fifo::new(n).over(OwnLate::new(true).over(reliable));
        let to_leader = link::Fifo::new(n).over(link::Direct::new());
        upper().over(Leader::<M>::new(A).over(Beside::new(to_leader, told)))
    };
    let nodes = move |p: &Parameters| vec![build(p); p.nodes() as usize];
    let definition = definitions::compare_and_swap()
        .called(name)
        .checking(LINEARIZABLE.name, registers::linearizable);
    Scenario::of(definition, WITH_KEYS, nodes, |p| {
        Ok(if p.get("keys") == 1 { workload(p, swapping) } else { swapping_of_keys(p) })
    })
    .with_hunts(scenes, hunts)
    .with_style(style())
}

/// Like [`swaps`], for nodes that broadcast messages of any type, which the caller need not name.
pub fn compare_and_swap<U, M, P>(name: &'static str, upper: fn() -> U) -> Scenario
where
    U: Layer<Implements = SwapRegisters<u64>, Uses = P>,
    M: Value,
    P: Service<Request = Broadcast<M>>,
    Ordered<M>: AtLeast<P>,
{
    swaps::<U, M, P>(name, upper)
}

/// Builds the scenario of a register with a copy at every node, over links that retransmit.
pub fn copies<U, M>(name: &'static str, upper: fn(u32) -> U) -> Scenario
where
    U: Layer<Implements = Registers<u64>, Uses = ReliableLink<M>>,
    M: Value,
{
    let nodes = move |p: &Parameters| {
        vec![upper(p.nodes()).over(Retransmit::new(p.nodes())); p.nodes() as usize]
    };
    let workload = |p: &Parameters| {
        let mut asked = workload(p, many_writers);
        // At the end, every node reads once more.
        let end = asked.iter().map(|(at, ..)| *at).max().unwrap_or(0) + 5 * SECONDS;
        for node in NodeId::all(p.nodes()) {
            let op = OpId { client: asked.len() as u32, number: 0 };
            asked.push((end, node, Invoke { op, call: RegisterOp::Get('x') }));
        }
        Ok(asked)
    };
    Scenario::of(definitions::local_copy().called(name), PARAMETERS, nodes, workload)
        .with_hunts(scenes, hunts)
        .with_style(style())
}

/// Returns the guarantees of a store with a copy at every node.
pub(crate) fn copy_guarantees() -> Vec<Property<Registers<u64>>> {
    let now = "an operation returns at once";
    let alike = "in the end, all nodes give the same answers, if no node crashes";
    vec![
        property!(Safety, registers::returns_at_once, now),
        property!(Liveness, registers::convergence_without_crash, alike),
        property!(Safety, quorums::read_after_write, "a node reads its own write, or a later one"),
    ]
}

const LINEARIZABLE: Guarantee = Guarantee {
    name: "registers::linearizable",
    says: "every operation takes effect at a single instant, as if there were only one copy",
    kind: Kind::Safety,
};

/// Returns the guarantees of ABD, with a check of linearizability that is meant for short runs.
pub(crate) fn short_guarantees() -> Vec<Property<Registers<u64>>> {
    vec![
        Property { promise: LINEARIZABLE, check: short_histories::linearizable },
        ends_with_majority(),
    ]
}

fn ends_with_majority() -> Property<Registers<u64>> {
    let ends = "an operation ends if its node stays up and a majority is up";
    property!(Liveness, registers::termination, ends)
}

/// Returns the guarantees of compare-and-swap, with a check of linearizability that is meant for short runs.
pub(crate) fn short_swap_guarantees() -> Vec<Property<SwapRegisters<u64>>> {
    vec![
        Property { promise: LINEARIZABLE, check: short_histories::linearizable },
        ends_without_crash(),
    ]
}

fn ends_without_crash() -> Property<SwapRegisters<u64>> {
    let ends = "an operation ends, if no node crashes";
    property!(Liveness, registers::termination_without_crash, ends)
}

/// Parameters of a run of registers.
pub const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 3 in 2..=9, "how many nodes"),
    parameter!(operations = 3 in 1..=50, "how many operations each node is asked to perform"),
    parameter!(gap = 40 in 0..=10_000, "milliseconds between the operations of a node"),
    parameter!(apart = 10 in 0..=10_000, "milliseconds between the first operations of two nodes"),
];

/// Number of registers.
pub(super) const KEYS: Parameter = parameter!(keys = 1 in 1..=24, "how many registers");

const WITH_KEYS: &[Parameter] = &[PARAMETERS[0], PARAMETERS[1], PARAMETERS[2], PARAMETERS[3], KEYS];

/// Returns the choice with this number, among `0..bound`, for the operation with this number.
fn draw(operation: u64, choice: u64, bound: u64) -> u64 {
    below(&mut draws(0, Purpose::Workload, choice, operation), bound)
}

/// Returns the key of the operation with this number: `x`, or one of the letters before it.
pub(super) fn key(p: &Parameters, operation: u64) -> Key {
    char::from(b'x' - draw(operation, 0, p.get("keys")) as u8)
}

/// Lets A set and get several registers, and all other nodes get them.
fn one_writer_of_keys(p: &Parameters) -> Vec<(Time, NodeId, Invoke<RegisterOp<u64>>)> {
    operations(p, |node, _, client| {
        let number = u64::from(client);
        // Later values are not always greater, so they cannot serve as timestamps.
        let (key, value) = (key(p, number), (number + 1) * 37 % 457);
        let sets = node == A && draw(number, 1, 3) > 0;
        if sets { RegisterOp::Set(key, value) } else { RegisterOp::Get(key) }
    })
}

/// Lets every node compare-and-swap, get and set several registers, with so few values that many swaps succeed.
fn swapping_of_keys(p: &Parameters) -> Vec<(Time, NodeId, Invoke<SwapOp<u64>>)> {
    operations(p, |_, _, client| {
        let number = u64::from(client);
        let (key, new) = (key(p, number), draw(number, 1, 3));
        match draw(number, 2, 6) {
            0 => SwapOp::Set(key, new),
            1 | 2 => SwapOp::Get(key),
            _ => SwapOp::Cas { key, old: draw(number, 3, 4).checked_sub(1), new },
        }
    })
}

pub(super) fn workload<C>(p: &Parameters, choose: Choose<C>) -> Vec<(Time, NodeId, Invoke<C>)> {
    operations(p, |node, number, _| choose(node.0, number, p.nodes()))
}

/// Lets A set, and all other nodes get.
fn one_writer(client: u32, number: u64, _: u32) -> RegisterOp<u64> {
    if client == 0 { RegisterOp::Set('x', number + 1) } else { RegisterOp::Get('x') }
}

/// Lets every node set and get in turn.
pub(super) fn many_writers(client: u32, number: u64, clients: u32) -> RegisterOp<u64> {
    if (number + u64::from(client)).is_multiple_of(2) {
        RegisterOp::Set('x', number * u64::from(clients) + u64::from(client) + 1)
    } else {
        RegisterOp::Get('x')
    }
}

/// Lets every node compare-and-swap, get and set in turn. A compare-and-swap expects a value that
/// an earlier operation may have left, and adds one to it.
fn swapping(client: u32, number: u64, clients: u32) -> SwapOp<u64> {
    let (key, turn) = ('x', number + u64::from(client));
    match turn % 3 {
        0 => SwapOp::Cas { key, old: (number > 0).then_some(number), new: number + 1 },
        1 => SwapOp::Get(key),
        _ => SwapOp::Set(key, number % u64::from(clients) + 1),
    }
}

/// Returns short runs without faults, of which every small variation can be tried.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with_script(Script::calm());
    vec![
        run.clone().with("operations", 1).with("apart", 25),
        run.clone().with("operations", 1).with("apart", 0),
        run.with("operations", 2).with("gap", 15).with("apart", 5),
    ]
}

/// A's first packets to B and C arrive late, and its second packet to itself arrives twice.
fn first_set_late() -> Script {
    let packet = |to, ordinal| PacketId { from: A, to, ordinal, copy: 0 };
    let late = || Fate::After(vec![150 * MILLIS]);
    let twice = Fate::After(vec![5 * MILLIS, 6 * MILLIS]);
    let fates = [(packet(B, 1), late()), (packet(C, 1), late()), (packet(A, 2), twice)].into();
    Script { fates, ..Script::default() }
}

/// A's set reaches the others late. B reads the new value from A, but its write-back is late, too.
/// C's read does not reach A in time.
fn new_value_known_to_two() -> Script {
    let late = |(from, to, ordinal)| {
        let packet = PacketId { from, to, ordinal, copy: 0 };
        (packet, Fate::After(vec![300 * MILLIS]))
    };
    let set = [(A, B, 1), (A, C, 1)];
    let (asks, writes_back) = ([(B, C, 1), (C, A, 1)], [(B, B, 3), (B, C, 2)]);
    let fates = set.into_iter().chain(asks).chain(writes_back).map(late).collect();
    Script { fates, ..Script::calm() }
}

/// Many packets are lost. All others are duplicated, and the copies arrive after their operation
/// has ended, while later ones are open.
pub(super) fn late_copies() -> FaultMenu {
    FaultMenu::of_network(Network {
        loss: Rate::percent(35),
        late_duplication: Rate::percent(100),
        ..Network::fair_loss()
    })
}

/// Returns runs that reveal bugs, all of them within the model of the scenario.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let lossy = match scenario.model.links {
        Links::Reliable => Network { reordering: Rate::percent(20), ..Network::reliable() },
        _ => Network::fair_loss(),
    };
    let menu = FaultMenu::of_network(lossy);
    let slow = Network { delay: Delay::HeavyTailed(20 * MILLIS), ..lossy };
    let run = Run::new(scenario, 0).with_faults(menu.clone());
    // Many concurrent operations, while only some replicas have the new value.
    let crowded = run.clone().with("gap", 3).with("apart", 1).with("operations", 6);
    let mut hunts = vec![
        crowded.clone().with_faults(FaultMenu::of_network(slow)),
        crowded.with("nodes", 5).with_faults(FaultMenu::of_network(slow)),
        run.clone(),
        run.clone().with("operations", 6).with("gap", 15).with("apart", 4),
        run.clone().with("nodes", 4).with("operations", 4),
        run.clone().with("nodes", 5),
        run.clone().with("operations", 6).with_faults(FaultMenu::of_network(slow)),
        run.clone().with_faults(FaultMenu { pauses: 2, ..menu.clone() }),
    ];
    if scenario.model.links == Links::FairLoss {
        let two = run.clone().with("operations", 2).with("gap", 60).with("apart", 3);
        hunts.push(two.with_script(first_set_late()));
        let one = run.clone().with("operations", 1).with("apart", 25);
        hunts.push(one.with_script(new_value_known_to_two()));
        let partitions = Partitions::symmetric(2);
        let partition = FaultMenu { partitions, until: 200 * MILLIS, ..menu.clone() };
        hunts.push(run.clone().with("operations", 5).with_faults(partition));
    }
    if scenario.model.nodes == Nodes::CrashRecovery {
        let crashes = FaultMenu { crashes: 4, recovery: true, until: 300 * MILLIS, ..menu };
        hunts.push(run.clone().with("operations", 6).with_faults(crashes.clone()));
        hunts.push(run.clone().with("operations", 6).with("nodes", 5).with_faults(crashes));
    }
    if scenario.model.links == Links::FairLoss {
        hunts.push(run.with("operations", 6).with("gap", 60).with_faults(late_copies()));
    }
    hunts
}
