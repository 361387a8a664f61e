//! Scenarios of the small Spanner of section 8.2, over broadcasts that one node orders, and over
//! Raft.

use crate::broadcasts::OwnLate;
use crate::transactions::{AHEAD, EMPTY, UNCERTAINTY, add_edge_cases, future_reads_wait, style};
use crate::workloads::operations;
use crate::{Parameter, Parameters, Property, Run, Scenario, definitions};
use algorithms::broadcast::{Eager, Fifo, Leader};
use algorithms::link;
use algorithms::raft::{Options, Raft};
use algorithms::spanner::SmallSpanner;
use algorithms::spanner::commands::Command;
use contract::beside::{Beside, Both};
use contract::layer::{Layer, MILLIS, NodeId, SECONDS, Time};
use contract::model::Links;
use contract::node::names::{A, B, C};
use contract::service::*;
use properties::{registers, transactions};
use simulator::{Clocks, Delay, Fault, FaultMenu, Network, Rate, Script, Synchrony};

/// Returns the scenarios of the notebook's own algorithm, over two different broadcasts.
pub fn scenarios() -> Vec<Scenario> {
    vec![
        small("small-spanner", SmallSpanner::new),
        on_raft("small-spanner-raft", SmallSpanner::new),
    ]
}

/// Builds the scenario with two shards, of which A orders one and B the other. Every node has a
/// replica of both.
pub fn small<U>(name: &'static str, upper: fn() -> U) -> Scenario
where
    U: Layer<Implements = Transactions, Uses = Shards<Command>>,
{
    let build = move |p: &Parameters| {
        let order = |leader| {
            let n = p.nodes();
            let reliable = Eager::new(n).over(link::Direct::new());
            let told = Fifo::new(n).over(OwnLate::new(true).over(reliable));
            let to_leader = link::Fifo::new(n).over(link::Direct::new());
            Leader::<Command>::new(leader).over(Beside::new(to_leader, told))
        };
        upper().over(Beside::new(order(A), order(if p.nodes() > 1 { B } else { A })))
    };
    let nodes = move |p: &Parameters| vec![build(p); p.nodes() as usize];
    Scenario::of(definitions::small_spanner().called(name), PARAMETERS, nodes, |p| Ok(workload(p)))
        .with_hunts(scenes, hunts)
        .with_style(style())
}

/// Builds the scenario with two shards that Raft replicates.
pub fn on_raft<U>(name: &'static str, upper: fn() -> U) -> Scenario
where
    U: Layer<Implements = Transactions, Uses = Shards<Command>>,
    Both<FifoTotalOrderBroadcast<Command>, FifoTotalOrderBroadcast<Command>>:
        AtLeast<Shards<Command>>,
{
    // ANCHOR: stack
    let build = move |p: &Parameters| {
        // A new leader appends an entry of its own, so that the earlier entries are committed, too.
        let no_op = || Some(Command::Pass(0));
        // With batches, a leader ignores outdated acknowledgements, which could otherwise multiply.
        let options = || Options { no_op: no_op(), batch: 1_000, ..Options::default() };
        let raft = || Raft::new(p.nodes()).with(options());
        upper().over(Beside::new(raft(), raft()))
    };
    // ANCHOR_END: stack
    let nodes = move |p: &Parameters| vec![build(p); p.nodes() as usize];
    Scenario::of(definitions::small_spanner_raft().called(name), PARAMETERS, nodes, |p| {
        Ok(workload(p))
    })
    .with_hunts(scenes, hunts)
    .with_style(style())
}

/// Returns the guarantees of [`small`].
pub(crate) fn small_guarantees() -> Vec<Property<Transactions>> {
    guarantees(ends_while_ordered())
}

pub(crate) fn raft_guarantees() -> Vec<Property<Transactions>> {
    guarantees(ends())
}

fn ends() -> Property<Transactions> {
    let says = "a transaction ends while its node and the broadcasts work, unless a coordinator crashes after a yes vote";
    property!(Liveness, transactions::termination_unless_in_doubt, says)
}

/// Like [`ends`], for broadcasts that stop when A or B crashes.
fn ends_while_ordered() -> Property<Transactions> {
    Property {
        check: |trace| {
            let is_ordered = transactions::crashed(trace).is_disjoint(&[A, B].into());
            if is_ordered { (ends().check)(trace) } else { crate::Outcome::Holds }
        },
        ..ends()
    }
}

fn guarantees(ends_despite_crashes: Property<Transactions>) -> Vec<Property<Transactions>> {
    let order = "if a transaction ends before another begins, it has the smaller timestamp";
    let open = "the timestamp of a transaction is a moment at which it was open";
    let explains = "the order of timestamps explains what each transaction read";
    let ends = "a transaction ends, if no node crashes";
    vec![
        property!(Safety, transactions::external_consistency, order),
        property!(Safety, transactions::stamped_while_open, open),
        property!(Safety, transactions::in_timestamp_order, explains),
        #[cfg(feature = "txn")]
        property!(
            Safety,
            transactions::strictly_serializable,
            "all transactions behave as if they ran one after another, in an order that agrees with real time"
        ),
        property!(Liveness, registers::termination_without_crash, ends),
        ends_despite_crashes,
        future_reads_wait(),
    ]
}

const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 3 in 1..=5, "how many nodes"),
    parameter!(operations = 4 in 1..=50, "how many transactions each node is asked to perform"),
    parameter!(gap = 60 in 0..=10_000, "milliseconds between the transactions of a node"),
    parameter!(apart = 9 in 0..=10_000, "milliseconds between the first transactions of two nodes"),
    parameter!(kind = 0 in 0..=6, "what the transactions are: 0 for all kinds, 1 to 6 for one"),
    AHEAD,
    EMPTY,
];

fn workload(p: &Parameters) -> Vec<(Time, NodeId, Invoke<Tx>)> {
    let mut workload = operations(p, |_, _, client| match p.get("kind") {
        0 => transaction(client % 6, client),
        kind => transaction(kind as u32 - 1, client),
    });
    add_edge_cases(&mut workload, p);
    workload
}

/// Returns a transaction of this kind, from 0 to 5. All transactions write different values. Keys x and z are in
/// one shard, and y is in the other.
pub fn transaction(kind: u32, client: u32) -> Tx {
    let update = |reads: &[Key], writes: &[Key]| Tx::Update {
        reads: reads.iter().copied().collect(),
        writes: writes.iter().map(|key| (*key, u64::from(client) + 1)).collect(),
    };
    match kind {
        // Reads and writes x.
        0 => update(&['x'], &['x']),
        // This kind and the next read both keys and write one of them, which makes write skew
        // possible.
        1 => update(&['x', 'y'], &['x']),
        2 => update(&['x', 'y'], &['y']),
        3 => Tx::Snapshot { keys: ['x', 'y', 'z'].into(), at: None },
        // Writes to both shards.
        4 => update(&['x', 'y'], &['x', 'y']),
        _ => update(&['y', 'z'], &['y', 'z']),
    }
}

/// Returns short runs without faults, of which every small variation can be tried.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with("nodes", 2).with_script(Script::calm());
    vec![
        run.clone().with("operations", 1).with("apart", 0).with("kind", 5),
        run.with("operations", 2).with("gap", 20).with("apart", 3),
    ]
}

/// Returns runs that reveal bugs, all of them within the model of the scenario.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let clocks = Clocks { offset: UNCERTAINTY, uncertainty: UNCERTAINTY, ..Clocks::default() };
    let network = match scenario.model.links {
        Links::Reliable => Network { reordering: Rate::percent(20), ..Network::reliable() },
        _ => Network { delay: Delay::Uniform(MILLIS, 20 * MILLIS), ..Network::fair_loss() },
    };
    let until = 3 * SECONDS;
    let synchrony = Synchrony::PartiallySynchronous { bound: 100 * MILLIS, stable_from: until };
    let menu = FaultMenu { synchrony, clocks, until, ..FaultMenu::of_network(network) };
    let crashes = FaultMenu { crashes: 1, pauses: 2, ..menu.clone() };
    let run = Run::new(scenario, 0).with_faults(menu);
    let busy = run.clone().with("operations", 8).with("gap", 25).with("apart", 4);
    // C crashes just after it has asked for its first locks.
    let orphan = Script { faults: Some(vec![(20 * MILLIS, Fault::Crash(C))]), ..Script::default() };
    vec![
        run.clone().with("gap", 25).with("apart", 2).with("operations", 6),
        run.clone().with("gap", 100).with("apart", 31).with("operations", 8),
        busy.clone(),
        run.clone().with("kind", 1).with("gap", 40).with("apart", 5),
        run.clone().with("kind", 5).with("gap", 40).with("apart", 5),
        busy.with_faults(crashes),
        run.clone().with("ahead", 500).with("empty", 5),
        run.with("kind", 1).with("operations", 2).with_script(orphan),
    ]
}
