//! Scenarios of replication using broadcast (section 5.3).

mod below;
mod database;

pub use database::{database, guarantees as database_guarantees, style as database_style};

use crate::{
    Definition, Parameter, Parameters, Property, Run, Scenario, Workload, broadcasts, definitions,
};
use algorithms::broadcast::{Causal, Eager, Fifo, LamportOrder, Leader};
use algorithms::consensus::{FromTotalOrder, ToTotalOrder};
use algorithms::link::{self, Retransmit};
use algorithms::replication::machines::{Account, Board, Highest, Sum};
use algorithms::replication::updates::{Banking, Pinning};
use algorithms::replication::{PrimaryBackup, StateMachine};
use below::{SeenFirst, SendOnce};
use contract::beside::Beside;
use contract::layer::{Layer, MILLIS, NodeId, SECONDS, Time};
use contract::node::names::A;
use contract::service::*;
use figures::Style;
use figures::label::{label_by, short};
use properties::replicated_state;
use simulator::printed::Printed;
use simulator::{FaultMenu, Network, Node, Partitions, Script};

/// Returns the scenarios of the notebook's own algorithms.
pub fn scenarios() -> Vec<Scenario> {
    vec![
        account("state-machine", StateMachine::new),
        by_leader("state-machine-by-leader", StateMachine::new),
        by_consensus("state-machine-by-consensus", StateMachine::new),
        board("state-machine-causal", Board::default()),
        sum("state-machine-reliable", Sum::default(), StateMachine::new),
        highest("state-machine-best-effort", Highest::default()),
        database("primary-backup", PrimaryBackup::new),
    ]
}

/// Initial state of the account. With an empty account, interest would have no effect and would
/// commute with every update.
pub const START: Account = Account { pence: 10_000 };

/// Builds the scenario of a state machine over a total order broadcast by Lamport clocks.
pub fn account<U>(name: &'static str, upper: fn(Account) -> U) -> Scenario
where
    U: Layer<Implements = ReplicatedState<Account>, Uses = TotalOrderBroadcast<Banking>>,
{
    ordered(name, definitions::state_machine::<Account>().title, move |p| {
        let n = p.nodes();
        upper(START).over(LamportOrder::new(n).over(Fifo::new(n).over(broadcasts::below(p))))
    })
}

/// Builds the scenario of a state machine over a total order broadcast by a leader.
pub fn by_leader<U>(name: &'static str, upper: fn(Account) -> U) -> Scenario
where
    U: Layer<Implements = ReplicatedState<Account>, Uses = TotalOrderBroadcast<Banking>>,
{
    ordered(name, "State machine replication, ordered by a leader", move |p| {
        let n = p.nodes();
        let link = link::Fifo::new(n).over(Retransmit::new(n));
        let told = Fifo::new(n).over(broadcasts::below(p));
        upper(START).over(Leader::new(A).over(Beside::new(link, told)))
    })
}

/// Builds the scenario of a state machine over a total order broadcast from consensus.
pub(crate) fn by_consensus<U>(name: &'static str, upper: fn(Account) -> U) -> Scenario
where
    U: Layer<Implements = ReplicatedState<Account>, Uses = TotalOrderBroadcast<Banking>>,
{
    ordered(name, "State machine replication, ordered by consensus", move |p| {
        let n = p.nodes();
        let total = LamportOrder::new(n).over(Fifo::new(n).over(broadcasts::below(p)));
        upper(START).over(ToTotalOrder::new().over(FromTotalOrder::new().over(total)))
    })
}

/// Builds the scenario of a state machine over any total order broadcast.
pub fn ordered<N, S>(
    name: &'static str,
    title: &'static str,
    build: impl Fn(&Parameters) -> N + Send + Sync + 'static,
) -> Scenario
where
    S: Machine<Update = Banking>,
    N: Node + Layer<Implements = ReplicatedState<S>>,
{
    scenario(Definition { name, title, ..definitions::state_machine() }, build, |p| {
        Ok(workload(p, banking))
    })
    .with_hunts(scenes, calm_hunts)
}

/// Builds the scenario of a state machine whose concurrent updates commute, over a causal
/// broadcast.
pub fn board<S>(name: &'static str, start: S) -> Scenario
where
    S: Machine<Update = Pinning> + Send + Sync,
    CausalBroadcast<Pinning>: AtLeast<S::Needs>,
{
    let build = move |p: &Parameters| {
        let n = p.nodes();
        let machine = StateMachine::new(start.clone());
        SeenFirst::new().over(machine.over(Causal::new(n).over(broadcasts::below(p))))
    };
    scenario(definitions::state_machine_causal().called(name), build, |p| Ok(workload(p, pinning)))
        .with_hunts(scenes, hunts)
}

/// Builds the scenario of a state machine whose updates all commute, over a reliable broadcast.
pub fn sum<U, S>(name: &'static str, start: S, upper: fn(S) -> U) -> Scenario
where
    S: Machine<Update = u64> + Send + Sync,
    U: Layer<Implements = ReplicatedState<S>, Uses = ReliableBroadcast<u64>>,
{
    let build = move |p: &Parameters| {
        let n = p.nodes();
        upper(start.clone()).over(Eager::new(n).over(Retransmit::new(n)))
    };
    scenario(definitions::state_machine_reliable().called(name), build, |p| Ok(workload(p, number)))
        .with_hunts(scenes, hunts)
}

/// Builds the scenario of a state machine that tolerates lost and repeated updates, over a
/// best-effort broadcast.
pub fn highest<S>(name: &'static str, start: S) -> Scenario
where
    S: Machine<Update = u64> + Send + Sync,
    BestEffortBroadcast<u64>: AtLeast<S::Needs>,
{
    let build =
        move |p: &Parameters| StateMachine::new(start.clone()).over(SendOnce::new(p.nodes()));
    scenario(definitions::state_machine_best_effort().called(name), build, |p| {
        Ok(workload(p, number))
    })
    .with_hunts(scenes, hunts)
}

/// Returns a deposit or interest, in turn.
const fn banking(node: u64, number: u64) -> Banking {
    match (node + number) % 2 {
        0 => Banking::Deposit(1_000 + number),
        _ => Banking::Interest(10 + number),
    }
}

/// Pins a note, and next time removes the note that the previous node pinned.
const fn pinning(node: u64, number: u64) -> Pinning {
    match number % 2 {
        0 => Pinning::Pin((10 * number + node) as u32),
        _ => Pinning::Unpin((10 * (number - 1) + node.saturating_sub(1)) as u32),
    }
}

/// Returns a different number for each request.
const fn number(node: u64, number: u64) -> u64 {
    100 * number + node + 1
}

fn scenario<N, S: Machine>(
    definition: Definition<ReplicatedState<S>>,
    build: impl Fn(&Parameters) -> N + Send + Sync + 'static,
    workload: fn(&Parameters) -> Result<Workload<N>, String>,
) -> Scenario
where
    N: Node + Layer<Implements = ReplicatedState<S>>,
{
    let nodes = move |p: &Parameters| vec![build(p); p.nodes() as usize];
    Scenario::of(definition, PARAMETERS, nodes, workload).with_style(style())
}

pub(crate) fn weakest_guarantees<S: Machine>() -> Vec<Property<ReplicatedState<S>>> {
    let equal = "nodes that have applied the same updates are in the same state";
    vec![property!(Safety, replicated_state::same_updates_same_state, equal)]
}

fn once_guarantees<S: Machine>() -> Vec<Property<ReplicatedState<S>>> {
    let asked = "a node applies only updates that were requested, and each of them once";
    let asked = property!(Safety, replicated_state::applied_as_asked, asked);
    weakest_guarantees().into_iter().chain([asked]).collect()
}

/// Returns the guarantees of a state machine over reliable broadcast.
pub fn guarantees<S: Machine>() -> Vec<Property<ReplicatedState<S>>> {
    let own = "a correct node eventually applies all updates that it was asked for";
    let own = property!(Liveness, replicated_state::all_applied, own);
    seen_guarantees().into_iter().chain([own]).collect()
}

pub(crate) fn seen_guarantees<S: Machine>() -> Vec<Property<ReplicatedState<S>>> {
    let same = "all correct nodes eventually apply the same updates";
    let same = property!(Liveness, replicated_state::convergence, same);
    once_guarantees().into_iter().chain([same]).collect()
}

/// Returns the guarantees of a state machine over total order broadcast.
pub(crate) fn ordered_guarantees<S: Machine>() -> Vec<Property<ReplicatedState<S>>> {
    let order = "all nodes apply the updates in the same order";
    let all = "if no node crashes, all nodes apply all updates";
    let more = [
        property!(Safety, replicated_state::one_order, order),
        property!(Liveness, replicated_state::all_without_crash, all),
    ];
    once_guarantees().into_iter().chain(more).collect()
}

/// Returns the style in which runs of state machines are drawn.
pub fn style() -> Style {
    Style { width: 36, label: short_label, ..Style::default() }
}

/// Returns the label of a record: the update, and the state after it.
fn short_label(text: &str) -> String {
    label_by(text, &|value: &Printed| match value.name() {
        "Applied" => {
            Some(format!("{}: {}", short(value.field("update")?), short(value.field("state")?)))
        }
        _ => value.inside("Perform").map(short),
    })
}

/// Parameters of a run of a state machine.
pub const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 3 in 2..=26, "how many nodes"),
    parameter!(updates = 2 in 1..=50, "how many updates each node is asked to perform"),
    parameter!(askers = 0 in 0..=26, "how many nodes are asked to perform updates; 0: all"),
    parameter!(apart = 12 in 0..=1_000, "milliseconds between a node's updates"),
    parameter!(own_late = 0 in 0..=1, "1: a node's own messages come back to it late, if the layer below is another broadcast"),
];

/// Asks each node for its updates, one after the other.
fn workload<U>(p: &Parameters, update: fn(u64, u64) -> U) -> Vec<(Time, NodeId, Perform<U>)> {
    let apart = p.get("apart");
    let askers = p.some_nodes("askers");
    let mut workload = Vec::new();
    for number in 0..p.get("updates") {
        for node in NodeId::all(askers) {
            let later = u64::from(node.0) * apart / u64::from(askers);
            let at = (1 + number * apart + later) * MILLIS;
            workload.push((at, node, Perform(update(u64::from(node.0), number))));
        }
    }
    workload
}

/// Returns short runs without faults, of which every small variation can be tried.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with_script(Script::calm());
    vec![
        run.clone().with("updates", 1).with("askers", 2).with("apart", 0),
        run.clone().with("askers", 1),
        run.with("askers", 2).with("apart", 15),
    ]
}

/// Returns runs that reveal bugs, some of them with crashes.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let menu = FaultMenu::of_network(Network::fair_loss());
    let crashes = |most| FaultMenu { crashes: most, until: 60 * MILLIS, ..menu.clone() };
    let run = Run::new(scenario, 0);
    let one = run.clone().with("apart", 7).with_faults(crashes(1));
    let three = run.with("nodes", 4).with("apart", 7).with_faults(crashes(3));
    calm_hunts(scenario).into_iter().chain([one, three]).collect()
}

/// Returns runs that reveal bugs, without crashes before the end.
fn calm_hunts(scenario: &Scenario) -> Vec<Run> {
    let menu = FaultMenu::of_network(Network::fair_loss());
    let partition = FaultMenu {
        partitions: Partitions::symmetric(2),
        pauses: 1,
        until: SECONDS,
        ..menu.clone()
    };
    let run = Run::new(scenario, 0).with_faults(menu);
    vec![
        run.clone(),
        run.clone().with("apart", 2),
        run.clone().with("updates", 4).with("apart", 30),
        run.clone().with("nodes", 4).with("own_late", 1),
        run.with("updates", 4).with("apart", 150).with_faults(partition),
    ]
}
