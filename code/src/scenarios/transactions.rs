//! Scenarios of the transactions of section 8.2.

use crate::workloads::operations;
use crate::{Definition, Parameter, Parameters, Property, Run, Scenario, definitions};
use algorithms::link::Retransmit;
use algorithms::spanner::CommitWait;
use contract::layer::{Layer, MILLIS, NodeId, SECONDS, Time, Value};
use contract::node::names::{A, B, C};
use contract::random::{Purpose, below, draws};
use contract::service::*;
use figures::label::{label, label_by, short};
use figures::{Show, Style};
use properties::{registers, transactions};
use simulator::clock::{EPOCH, LocalClock};
use simulator::printed::Printed;
use simulator::{Clocks, Delay, Fault, FaultMenu, Network, Script};
use std::collections::BTreeSet;

/// Returns the scenarios of the notebook's own algorithms.
pub fn scenarios() -> Vec<Scenario> {
    vec![scenario(definitions::commit_wait().called("commit-wait"), CommitWait::new)]
}

/// Uncertainty that nodes assume for their clocks in these runs.
pub const UNCERTAINTY: Time = 4 * MILLIS;

/// Builds the scenario in which each node has a key of its own. Updates write one node's key, and snapshots read all keys.
/// No transaction may abort without a reason.
pub fn committing<U, M>(name: &'static str, upper: fn(u32) -> U) -> Scenario
where
    U: Layer<Implements = Transactions, Uses = ReliableLink<M>>,
    M: Value,
{
    scenario(definitions::commit_wait().called(name), upper).for_any_design()
}

fn scenario<U, M>(definition: Definition<Transactions>, upper: fn(u32) -> U) -> Scenario
where
    U: Layer<Implements = Transactions, Uses = ReliableLink<M>>,
    M: Value,
{
    let nodes = move |p: &Parameters| {
        vec![upper(p.nodes()).over(Retransmit::new(p.nodes())); p.nodes() as usize]
    };
    Scenario::of(definition, PARAMETERS, nodes, |p| Ok(workload(p)))
        .with_hunts(scenes, hunts)
        .with_style(style())
}

fn guarantees() -> Vec<Property<Transactions>> {
    let order = "if a transaction ends before another begins, it has the smaller timestamp";
    let open = "the timestamp of a transaction is a moment at which it was open";
    let explains = "the order of timestamps explains what each transaction read";
    let ends = "a transaction ends, if no node crashes";
    vec![
        property!(Safety, transactions::external_consistency, order),
        property!(Safety, transactions::stamped_while_open, open),
        property!(Safety, transactions::in_timestamp_order, explains),
        property!(Liveness, registers::termination_without_crash, ends),
    ]
}

/// Returns the guarantees of the course's commit wait and snapshots.
pub(crate) fn strict_guarantees() -> Vec<Property<Transactions>> {
    let says = "a transaction ends, unless its node or a node with one of its keys crashes";
    let ends = property!(Liveness, transactions::termination_at_homes, says);
    guarantees().into_iter().chain([ends, future_reads_wait()]).collect()
}

pub(crate) fn future_reads_wait() -> Property<Transactions> {
    property!(
        Safety,
        transactions::future_reads_wait,
        "a snapshot of the future waits for its time, so that updates need not"
    )
}

/// Returns the guarantees of [`committing`].
pub(crate) fn committing_guarantees() -> Vec<Property<Transactions>> {
    let says = "a transaction aborts only in a conflict, and a snapshot of a given time has this timestamp";
    guarantees().into_iter().chain([property!(Safety, transactions::as_requested, says)]).collect()
}

/// Checks [`transactions::as_requested`], unless an update goes to a node that lacks one of its keys, and so has to abort.
pub(crate) fn as_requested_of_owners(
    trace: &simulator::TraceOf<Transactions>,
) -> properties::Verdict {
    for record in &trace.records {
        if let simulator::What::Request {
            request: Invoke { call: Tx::Update { reads, writes }, .. },
            ..
        } = &record.what
            && reads.iter().chain(writes.keys()).any(|key| owner(*key, trace.nodes) != record.node)
        {
            return Ok(());
        }
    }
    transactions::as_requested(trace)
}

/// Returns the node that has this key: one of [`KEYS`], or one of those that [`mix`] deals out.
fn owner(key: Key, nodes: u32) -> NodeId {
    let place = KEYS.iter().position(|it| *it == key);
    NodeId(place.map_or(u32::from(key) % nodes, |it| it as u32))
}

/// Returns the style in which runs of transactions are drawn.
pub fn style() -> Style {
    let show = Show { timers: true, stores: false, choices: false, facts: false };
    Style { show, label: short_label, quiet: |_| false, ..Style::default() }
}

/// Returns the label of a record: without the names of operations, and with timestamps in
/// milliseconds of the run.
fn short_label(text: &str) -> String {
    label_by(text, &sentence)
}

fn sentence(value: &Printed) -> Option<String> {
    let at = value.find_field("at").and_then(stamp).map(|at| format!("t = {at}"));
    let set = |name: &str| value.find_field(name).map_or(String::new(), values);
    let has = |name: &str| value.find(name).is_some();
    Some(match at {
        _ if has("Update") && set("reads").is_empty() => format!("write {}", set("writes")),
        _ if has("Update") => format!("read {}, write {}", set("reads"), set("writes")),
        _ if has("Snapshot") => format!("snapshot of {}", set("keys")),
        _ if has("Aborted") => "aborted".to_string(),
        Some(at) if has("Committed") && set("read").is_empty() => format!("commit at {at}"),
        Some(at) if has("Committed") => format!("commit at {at}, read {}", set("read")),
        Some(at) if has("Read") => format!("{} at {at}?", set("keys")),
        _ if value.name() == "Waited" => "commit wait".to_string(),
        _ if has("Lock") => format!("lock {}", locked(value.find("Lock")?)),
        _ if has("Prepare") => "prepare".to_string(),
        _ if has("End") => match value.find("End")?.part(1)?.inside("Some") {
            Some(at) => format!("commit at t = {}", stamp(at)?),
            None => "abort".to_string(),
        },
        _ if has("Pass") => format!("move past t = {}", stamp(value.find("Pass")?.part(0)?)?),
        _ if value.name() == "Own" => "own message".to_string(),
        // The answers of time servers have no label.
        _ => match value.find("Answer")?.parts().last()? {
            answer if answer.name().is_empty() => values(answer),
            _ => String::new(),
        },
    })
}

/// Lists the keys that a command locks, which are those that it reads or writes.
fn locked(command: &Printed) -> String {
    let key = |it: &Printed| label(if it.key().is_empty() { it.text() } else { it.key() });
    let mut keys: Vec<_> =
        command.parts().iter().skip(1).flat_map(Printed::parts).map(key).collect();
    keys.sort();
    keys.dedup();
    keys.join(", ")
}

/// Converts a timestamp to milliseconds of the run, with at most two decimals.
fn stamp(at: &Printed) -> Option<String> {
    let nanos = at.number::<i64>()? - EPOCH as i64;
    let hundredths = (nanos + 5_000).div_euclid(10_000);
    let sign = if hundredths < 0 { "−" } else { "" };
    let rounded = format!("{sign}{}.{:02}", hundredths.abs() / 100, hundredths.abs() % 100);
    let rounded = rounded.trim_end_matches('0').trim_end_matches('.');
    // Transactions that read the clock at one moment get timestamps that are only ticks apart.
    Some(match nanos.rem_euclid(1_000_000) {
        ticks @ 1..10 => format!("{rounded} + {ticks} ns"),
        _ => rounded.to_string(),
    })
}

/// Lists the members of a set, or the entries of a map: `{'x': Some(2), 'y': None}` as `x = 2, y = none`.
fn values(collection: &Printed) -> String {
    let item = |it: &Printed| match it.key() {
        "" => short(it),
        key if it.name() == "None" => format!("{} = none", label(key)),
        key => format!("{} = {}", label(key), short(it)),
    };
    collection.parts().iter().map(item).collect::<Vec<_>>().join(", ")
}

const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 3 in 2..=3, "how many nodes"),
    parameter!(operations = 4 in 1..=50, "how many transactions each node is asked to perform"),
    parameter!(gap = 30 in 0..=10_000, "milliseconds between the transactions of a node"),
    parameter!(apart = 9 in 0..=10_000, "milliseconds between the first transactions of two nodes"),
    parameter!(snapshots = 3 in 0..=10, "N: one in N transactions is a snapshot; 0: none is"),
    parameter!(mixed = 0 in 0..=1_000, "1 or more: the seed from which the keys of transactions and the times of snapshots are drawn"),
    AHEAD,
    EMPTY,
    parameter!(misdirected = 0 in 0..=10, "N: every Nth transaction goes to the next node, which lacks its keys; 0: none does"),
];
pub(crate) const AHEAD: Parameter = parameter!(ahead = 0 in 0..=5_000, "how many milliseconds in the future every second snapshot reads");
pub(crate) const EMPTY: Parameter =
    parameter!(empty = 0 in 0..=20, "N: one in N transactions has no keys; 0: all have some");

/// Applies the parameters [`AHEAD`] and [`EMPTY`] to a workload.
pub(crate) fn add_edge_cases(workload: &mut [(Time, NodeId, Invoke<Tx>)], p: &Parameters) {
    let mut is_ahead = false;
    for (number, (now, _, Invoke { call, .. })) in (1_u64..).zip(workload) {
        if number.is_multiple_of(p.get("empty")) {
            match call {
                Tx::Update { reads, writes } => (*reads, *writes) = Default::default(),
                Tx::Snapshot { keys, .. } => keys.clear(),
            }
        }
        if let (Tx::Snapshot { at, .. }, ahead @ 1..) = (call, p.get("ahead")) {
            is_ahead = !is_ahead;
            if is_ahead {
                *at = Some(EPOCH + *now + ahead * MILLIS);
            }
        }
    }
}

/// Key of each node.
const KEYS: [Key; 3] = ['x', 'y', 'z'];

/// Lets each node update its own key, and take snapshots.
fn workload(p: &Parameters) -> Vec<(Time, NodeId, Invoke<Tx>)> {
    let mut workload = operations(p, |node, _, client| transaction(client, node, p));
    if p.get("mixed") > 0 {
        for (at, node, Invoke { op, call }) in &mut workload {
            mix(call, u64::from(op.client), (*at, *node), p);
        }
    }
    for (number, (_, node, _)) in (1_u64..).zip(&mut workload) {
        if number.is_multiple_of(p.get("misdirected")) {
            *node = NodeId((node.0 + 1) % p.nodes());
        }
    }
    add_edge_cases(&mut workload, p);
    workload
}

/// Gives a transaction other keys, among two for each node. A snapshot may be one of the past.
fn mix(tx: &mut Tx, turn: u64, (now, node): (Time, NodeId), p: &Parameters) {
    let mut draws = draws(p.get("mixed"), Purpose::Workload, 0, turn);
    let mut draw = |bound| below(&mut draws, bound);
    let all = ('a'..='z').take(2 * p.nodes() as usize);
    let own = all.clone().filter(|key| owner(*key, p.nodes()) == node);
    // Each set of keys is a number in binary.
    let some = |keys: &mut dyn Iterator<Item = Key>, set: u64| -> BTreeSet<Key> {
        keys.zip(0..).filter(|(_, bit)| set >> bit & 1 == 1).map(|(key, _)| key).collect()
    };
    match tx {
        Tx::Update { reads, writes } => {
            *reads = some(&mut own.clone(), draw(4));
            *writes = some(&mut { own }, 1 + draw(3)).into_iter().zip(2 * turn + 1..).collect();
        }
        Tx::Snapshot { keys, at } => {
            *keys = some(&mut { all }, 1 + draw((1 << (2 * p.nodes())) - 1));
            *at = (draw(2) == 0).then(|| EPOCH + now - draw(now.min(100 * MILLIS)));
        }
    }
}

/// Returns the transaction with number `turn`, which this node is asked for.
fn transaction(turn: u32, node: NodeId, parameters: &Parameters) -> Tx {
    let (every, n) = (parameters.get("snapshots") as u32, parameters.nodes());
    if every > 0 && (turn + 1).is_multiple_of(every + u32::from(every == n)) {
        return Tx::Snapshot { keys: KEYS.into_iter().take(n as usize).collect(), at: None };
    }
    let key = KEYS[node.0 as usize % KEYS.len()];
    Tx::Update { reads: [key].into(), writes: [(key, u64::from(turn) + 1)].into() }
}

/// Returns faults that set the clocks wrong by at most `offset`. The nodes know how wrong their
/// clocks may be.
fn clocks(offset: Time) -> FaultMenu {
    let clocks = Clocks { offset, uncertainty: UNCERTAINTY, ..Clocks::default() };
    FaultMenu { clocks, ..FaultMenu::of_network(Network::fair_loss()) }
}

/// Returns the fault that sets a node's clock wrong by this many microseconds. The node knows how
/// wrong its clock may be.
fn clock(node: NodeId, micros: i64) -> (Time, Fault) {
    let clock = LocalClock { offset: micros * 1_000, drift_ppm: 0, uncertainty: UNCERTAINTY };
    (0, Fault::Clock(node, clock))
}

/// A's clock is as far ahead as possible, and all others are as far behind.
fn far_apart() -> Script {
    let clocks = vec![clock(A, 4_000), clock(B, -4_000), clock(C, -4_000)];
    Script { faults: Some(clocks), ..Script::default() }
}

/// Returns short runs without faults, of which every small variation can be tried.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with("nodes", 2).with_script(Script::calm());
    vec![
        run.clone().with("operations", 2),
        run.with("operations", 2).with("gap", 3).with("apart", 1),
    ]
}

/// Returns runs that reveal bugs, all of them within the model of the scenario.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let menu = clocks(UNCERTAINTY);
    let slow = Network { delay: Delay::HeavyTailed(20 * MILLIS), ..Network::fair_loss() };
    let run = Run::new(scenario, 0).with_faults(menu.clone());
    let crashes = FaultMenu { crashes: 2, pauses: 2, until: SECONDS / 2, ..menu.clone() };
    let updates = run.clone().with("snapshots", 0);
    vec![
        run.clone(),
        updates.clone().with("apart", 9).with_script(far_apart()),
        updates.clone().with("apart", 9),
        updates.with("apart", 3).with("gap", 11).with("operations", 8),
        run.clone().with("apart", 1).with("gap", 5).with("operations", 8),
        run.clone().with("apart", 2).with("gap", 7).with("operations", 12).with("snapshots", 2),
        run.clone().with("operations", 8).with_faults(FaultMenu { network: slow, ..menu }),
        run.with("operations", 8).with_faults(crashes),
    ]
}
