//! Raft beyond the course as scenarios: with options, below a key-value store, and with members that
//! change.

use super::extended_scripts as scripts;
use super::hunts::{a_leads, in_turn, menus};
use crate::broadcasts::Word;
use crate::workloads::operations;
use crate::{Parameter, Parameters, Property, Run, Scenario, Workload, definitions};
use algorithms::raft::Extended;
use algorithms::replication::KeyValue;
use algorithms::replication::key_value::{Entry, Store};
use contract::layer::{Layer, MILLIS, NodeId, SECONDS, Time, Value};
use contract::node::names::{A, B, C};
use contract::service::*;
use contract::stack::Stack;
use properties::{raft, registers, replicated_log};
use simulator::erased::ServiceTerms;
use simulator::{Node, Record, Trace, What};

/// Returns the scenarios of Raft with options and of the layers around it.
pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        super::practical::with_options(),
        key_value("key-value", Extended::new),
        members("raft-members", |n, members| Extended::new(n).with_members(members)),
        super::practical::with_everything(),
        super::with_check_quorum("raft-check-quorum", |n, members| {
            let options = algorithms::raft::Options {
                window: 2,
                batch: 3,
                ..algorithms::raft::Options::all()
            };
            Extended::new(n).with_members(members).with(options).with_check_quorum()
        }),
    ]
}

/// A key-value store on this log.
pub fn key_value<N>(name: &'static str, log: fn(u32) -> N) -> Scenario
where
    N: Node + Layer<Implements = ReplicatedLog<Entry<u64>, Store<u64>>>,
{
    on_log(name, move |n| KeyValue::new(4).over(log(n)))
}

/// Builds the scenario of this key-value store on Raft. `replica` creates a replica, given the
/// number of entries after which it compacts the log.
pub fn store<R, M: Value, S: Value>(name: &'static str, replica: fn(u64) -> R) -> Scenario
where
    R: Layer<Implements = Registers<u64>, Uses = ReplicatedLog<M, S>>,
    Stack<R, Extended<M, S>>: Node + Layer<Implements = Registers<u64>>,
{
    on_log(name, move |n| replica(4).over(Extended::new(n)))
}

/// Builds the scenario of a key-value store. `node` creates a node, given the number of nodes.
fn on_log<N>(name: &'static str, node: impl Fn(u32) -> N + Send + Sync + 'static) -> Scenario
where
    N: Node + Layer<Implements = Registers<u64>>,
{
    let nodes = move |p: &Parameters| vec![node(p.nodes()); p.nodes() as usize];
    let workload = |p: &Parameters| Ok(gets_and_sets(p));
    Scenario::of(definitions::key_value().called(name), OF_STORE, nodes, workload)
        .with_hunts(
            |scenario| {
                let script = a_leads(3, "Second(Election)");
                vec![Run::new(scenario, 0).with_script(script).with("gap", 1_500)]
            },
            |scenario| {
                let run = Run::new(scenario, 0).with("operations", 9).with("gap", 900);
                hunts(&run.with("apart", 130))
            },
        )
        .with_style(super::labels::of_store())
}

const OF_STORE: &[Parameter] = &[
    parameter!(nodes = 3 in 1..=9, "how many nodes"),
    parameter!(operations = 3 in 1..=50, "how many operations each node is asked to perform"),
    parameter!(gap = 40 in 0..=10_000, "milliseconds between the operations of a node"),
    parameter!(apart = 10 in 0..=10_000, "milliseconds between the first operations of two nodes"),
    parameter!(keys = 1 in 1..=26, "how many keys"),
    parameter!(sessions = 0 in 0..=1, "1: each node has one client, which does not retry"),
    parameter!(retries = 0 in 0..=1, "1: a second later, each operation is repeated at the next node"),
];

/// Lets every node set and get in turn. Its sets and its gets each go through the keys, from x on.
fn gets_and_sets(p: &Parameters) -> Vec<(Time, NodeId, Invoke<RegisterOp<u64>>)> {
    let mut asked = operations(p, |node, number, client| {
        let key = char::from(b'a' + (23 + (number / 2 % p.get("keys")) as u8) % 26);
        match (number + u64::from(node.0)) % 2 {
            0 => RegisterOp::Set(key, u64::from(client) + 1),
            _ => RegisterOp::Get(key),
        }
    });
    if p.get("sessions") == 1 {
        for (_, node, Invoke { op, .. }) in &mut asked {
            *op = OpId { client: node.0, number: u64::from(op.client / p.nodes()) };
        }
    } else if p.get("retries") == 1 && p.nodes() > 1 {
        for (at, node, invoke) in asked.clone() {
            asked.push((at + SECONDS, NodeId((node.0 + 1) % p.nodes()), invoke));
        }
    }
    asked
}

/// Gives each operation a client of its own. The workload has fixed times, so after a fault, a client with a session begins
/// its next operation before the previous one has ended.
fn one_client_each(
    trace: &Trace<ServiceTerms<Registers<u64>>>,
) -> Trace<ServiceTerms<Registers<u64>>> {
    let mut trace = trace.clone();
    for Record { what, .. } in &mut trace.records {
        if let What::Request { request: Invoke { op, .. }, .. }
        | What::Deliver { indication: Return { op, .. } } = what
        {
            op.client += op.number as u32 * trace.nodes;
        }
    }
    trace
}

/// Returns the guarantees of [`key_value`] and [`store`].
pub fn store_guarantees() -> Vec<Property<Registers<u64>>> {
    let once = "every operation takes effect at a single instant, as if there were only one copy";
    let ends = "an operation ends if its node stays up and a majority is up";
    vec![
        property!(Safety, raft::election_safety, "a term has at most one leader"),
        Property {
            check: |trace| registers::linearizable(&one_client_each(trace)),
            ..property!(Safety, registers::linearizable, once)
        },
        property!(
            Safety,
            replicated_log::short_log,
            "a node keeps only the last committed entries in its log"
        ),
        Property {
            check: |trace| registers::termination(&one_client_each(trace)).into(),
            ..property!(Liveness, registers::termination, ends)
        },
    ]
}

/// Builds the scenario of a log whose members change. At first, all nodes but the last are members.
pub fn members<N>(name: &'static str, log: fn(u32, Vec<NodeId>) -> N) -> Scenario
where
    N: Node + Layer<Implements = ReplicatedLog<Word, ()>>,
{
    of_members(name, log, |p| Ok(asked(p, |_| ())))
}

/// Does the same as [`members`], but the application has a state, so that a node that restores the wrong one is noticed.
pub fn snapshots<N>(name: &'static str, log: fn(u32, Vec<NodeId>) -> N) -> Scenario
where
    N: Node + Layer<Implements = ReplicatedLog<Word, String>>,
{
    of_members(name, log, |p| Ok(asked(p, |length| format!("after {length}"))))
}

fn of_members<N, S: Value>(
    name: &'static str,
    log: fn(u32, Vec<NodeId>) -> N,
    workload: fn(&Parameters) -> Result<Workload<N>, String>,
) -> Scenario
where
    N: Node + Layer<Implements = ReplicatedLog<Word, S>>,
{
    let nodes = move |p: &Parameters| {
        let members = NodeId::all(p.nodes() - 1).collect();
        vec![log(p.nodes(), members); p.nodes() as usize]
    };
    Scenario::of(definitions::raft_members().called(name), PARAMETERS, nodes, workload)
        .with_hunts(
            |scenario| vec![Run::new(scenario, 0).with_script(in_turn(5)).with("messages", 2)],
            |scenario| {
                let (run, four) = (Run::new(scenario, 0), Run::new(scenario, 0).with("nodes", 4));
                let scripts = vec![scripts::early_change(scenario), scripts::two_changes(scenario)];
                let stranger = vec![scripts::vote_of_a_stranger(scenario)];
                let old_terms = vec![
                    scripts::read_of_an_old_leader(scenario),
                    scripts::vote_after_a_snapshot(scenario),
                    scripts::snapshot_of_an_old_term(scenario),
                ];
                let (late, behind) =
                    (scripts::late_candidates(scenario), scripts::followers_behind(scenario));
                let alone = vec![scripts::last_member(scenario)];
                [scripts, hunts(&run), hunts(&four), stranger, old_terms, late, behind, alone]
                    .concat()
            },
        )
        .with_style(super::style())
}

pub(crate) fn log_guarantees<S: Value>() -> Vec<Property<ReplicatedLog<Word, S>>> {
    vec![
        property!(Safety, raft::election_safety, "a term has at most one leader"),
        property!(Safety, replicated_log::one_log, "all nodes deliver the same log, without gaps"),
        property!(
            Safety,
            replicated_log::fresh_reads,
            "a node that reads has delivered everything that any node had delivered before"
        ),
        property!(
            Safety,
            replicated_log::compaction,
            "entries leave the log of a node that is given the state after them"
        ),
        property!(
            Liveness,
            replicated_log::termination,
            "every request of a member ends, if a majority of the members is up"
        ),
    ]
}

const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 5 in 4..=5, "how many nodes"),
    parameter!(messages = 6 in 1..=50, "how many messages each node appends"),
    parameter!(gap = 1_300 in 700..=10_000, "milliseconds between the messages of a node"),
];

/// Lets all nodes append and read in turn, and compact the log now and then. Several nodes request
/// changes of the members, some of them at the same time. `state` returns the state after a number of entries.
fn asked<S>(p: &Parameters, state: fn(u64) -> S) -> Vec<(Time, NodeId, LogCall<Word, S>)> {
    let (n, gap) = (p.nodes(), p.get("gap"));
    let last = NodeId(n - 1);
    let changes = [
        (1, A, MemberChange::Add(last)),
        (2, B, MemberChange::Remove(A)),
        (2, C, MemberChange::Remove(last)),
        (3, C, MemberChange::Add(A)),
        (4, B, MemberChange::Add(last)),
        (5, C, MemberChange::Remove(B)),
    ];
    let mut asked: Vec<_> = changes
        .into_iter()
        .map(|(times, node, change)| ((times * gap - 700) * MILLIS, node, LogCall::Change(change)))
        .collect();
    for number in 0..p.get("messages") {
        for node in NodeId::all(n) {
            let at: Time = (1 + number * gap + u64::from(node.0) * 90) * MILLIS;
            let op = OpId { client: number as u32 * n + node.0, number: 0 };
            let msg = format!("{}{}", node.to_string().to_lowercase(), number + 1);
            let length = number * u64::from(n) / 2;
            asked.push((at, node, LogCall::Append(msg)));
            let compact = LogCall::Compact { length, state: state(length) };
            asked.push((at + gap / 3 * MILLIS, node, compact));
            asked.push((at + gap / 2 * MILLIS, node, LogCall::Read(op)));
        }
    }
    asked
}

/// Returns the run with every menu.
fn hunts(run: &Run) -> Vec<Run> {
    menus().map(|menu| run.clone().with_faults(menu)).to_vec()
}
