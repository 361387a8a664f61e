//! Scenarios of Raft whose options are parameters, so that a search can try every combination.

use super::PARAMETERS as BASIC;
use super::extended_scripts::of_practical;
use super::hunts::{a_leads, in_turn, menus};
use crate::broadcasts::Word;
use crate::{Parameter, Parameters, Property, Run, Scenario, definitions};
use algorithms::raft::{Extended, Options, Raft};
use contract::layer::{Layer, MILLIS, NodeId, Time};
use contract::random::{Purpose, below, draws};
use contract::service::{LogCall, MemberChange, OpId, ReplicatedLog};
use properties::replicated_log;
use simulator::{Node, Script};

const WINDOW: Parameter =
    parameter!(window = 2 in 0..=4, "how many requests may be in flight; 0: no pipelining");
const BATCH: Parameter = parameter!(batch = 3 in 0..=4, "how many entries fit a request; 0: all");
const ANNOUNCE: Parameter = parameter!(announce = 1 in 0..=1, "1: commits are announced at once");
const BACK_OFF: Parameter = parameter!(backoff = 1 in 0..=1, "1: fast backtracking");
const PRE_VOTE: Parameter = parameter!(prevote = 1 in 0..=1, "1: pre-vote");
const CHECK: Parameter = parameter!(checkquorum = 0 in 0..=1, "1: CheckQuorum");

const OF_BROADCAST: &[Parameter] = &[
    BASIC[0], BASIC[1], BASIC[2], BASIC[3], BASIC[4], BASIC[5], WINDOW, BATCH, ANNOUNCE, BACK_OFF,
    PRE_VOTE, CHECK,
];

const OF_LOG: &[Parameter] = &[
    parameter!(nodes = 3 in 1..=5, "how many nodes"),
    parameter!(members = 0 in 0..=4, "how many nodes are members at first; 0: all"),
    parameter!(workload = 0 in 0..=1_000_000, "0: a node leaves and returns; 1: a burst; otherwise the seed of random requests"),
    WINDOW,
    BATCH,
    ANNOUNCE,
    BACK_OFF,
    PRE_VOTE,
    CHECK,
];

fn options<M>(p: &Parameters) -> Options<M> {
    Options {
        window: p.get("window") as u32,
        batch: if p.get("batch") == 0 { u64::MAX } else { p.get("batch") },
        announce: p.get("announce") == 1,
        back_off: p.get("backoff") == 1,
        pre_vote: p.get("prevote") == 1,
        no_op: None,
    }
}

/// Returns the scenario of Raft with options.
pub(super) fn with_options() -> Scenario {
    super::of_nodes("raft-options", OF_BROADCAST, |p| {
        let node = Raft::new(p.nodes()).with(options(p));
        if p.get("checkquorum") == 1 { node.with_check_quorum() } else { node }
    })
}

/// Returns the scenario of Raft with options, reads, snapshots and changes of the members.
pub(super) fn with_everything() -> Scenario {
    practical("raft-practical", |p, members| {
        let node = Extended::new(p.nodes()).with_members(members).with(options(p));
        if p.get("checkquorum") == 1 { node.with_check_quorum() } else { node }
    })
}

/// Builds the scenario of a log that gets random requests. `log` creates a node, given the
/// parameters and the initial members.
pub fn practical<N>(name: &'static str, log: fn(&Parameters, Vec<NodeId>) -> N) -> Scenario
where
    N: Node + Layer<Implements = ReplicatedLog<Word, u64>>,
{
    practical_with(name, log)
}

/// Does the same as [`practical`] for a log that brings its own options. `log` gets the number of nodes, and the members.
#[doc(hidden)]
pub fn practical_as_built<N>(name: &'static str, log: fn(u32, Vec<NodeId>) -> N) -> Scenario
where
    N: Node + Layer<Implements = ReplicatedLog<Word, u64>>,
{
    practical_with(name, move |p, members| log(p.nodes(), members))
}

fn practical_with<N>(
    name: &'static str,
    log: impl Fn(&Parameters, Vec<NodeId>) -> N + Send + Sync + 'static,
) -> Scenario
where
    N: Node + Layer<Implements = ReplicatedLog<Word, u64>>,
{
    let nodes = move |p: &Parameters| {
        vec![log(p, NodeId::all(p.some_nodes("members")).collect()); p.nodes() as usize]
    };
    Scenario::of(definitions::raft_practical().called(name), OF_LOG, nodes, |p| Ok(workload(p)))
        .with_hunts(|scenario| vec![Run::new(scenario, 0).with_script(in_turn(3))], hunts)
        .with_style(super::style())
}

fn hunts(scenario: &Scenario) -> Vec<Run> {
    let hunt =
        |(workload, menu)| Run::new(scenario, 0).with("workload", workload).with_faults(menu);
    let burst = hunt((1, menus()[0].clone())).with("nodes", 2);
    let burst = burst.with_script(Script { calm: false, ..a_leads(2, "Election") });
    (2..).zip(menus()).map(hunt).chain([burst]).chain(of_practical(scenario)).collect()
}

/// Returns the guarantees of [`practical`].
pub fn practical_guarantees() -> Vec<Property<ReplicatedLog<Word, u64>>> {
    let quorums =
        "a leader is elected by a majority of its members, and commits with such a majority";
    let mut guarantees = super::extended::log_guarantees();
    guarantees.extend([
        property!(Safety, replicated_log::quorums_of_members, quorums),
        property!(
            Safety,
            replicated_log::old_terms_ignored,
            "a packet of an older term changes no node"
        ),
        property!(
            Safety,
            replicated_log::changes_once,
            "each requested change takes effect at most once"
        ),
        property!(
            Liveness,
            replicated_log::no_backlog,
            "waiting messages reach the log soon after the faults end"
        ),
    ]);
    guarantees
}

fn workload(p: &Parameters) -> Vec<(Time, NodeId, LogCall<Word, u64>)> {
    let (last, append) = (p.nodes() - 1, |number| LogCall::Append(format!("m{number}")));
    let asked = match p.get("workload") {
        0 => vec![
            (1_000, 0, append(1)),
            (1_200, 0, LogCall::Compact { length: 2, state: 2 }),
            (3_000, last.into(), LogCall::Change(MemberChange::Remove(NodeId(last)))),
            (3_500, 0, LogCall::Change(MemberChange::Add(NodeId(last)))),
            (4_100, 0, LogCall::Change(MemberChange::Remove(NodeId(0)))),
            (5_000, last.into(), append(2)),
        ],
        1 => (1..=40).map(|number| (1_000, last.into(), append(number))).collect(),
        seed => drawn(seed, p.nodes().into()),
    };
    as_requests(asked)
}

/// Draws a workload of [`practical`] for this number of nodes.
pub fn log_calls(nodes: u32, seed: u64) -> Vec<(Time, NodeId, LogCall<Word, u64>)> {
    as_requests(drawn(seed, nodes.into()))
}

/// Converts times in milliseconds, and the numbers of nodes.
fn as_requests<R>(asked: Vec<(Time, u64, R)>) -> Vec<(Time, NodeId, R)> {
    let at_node = |(at, node, call)| ((1 + at) * MILLIS, NodeId(node as u32), call);
    asked.into_iter().map(at_node).collect()
}

/// Asks any of `n` nodes for appends, reads, changes and compactions in the first six seconds. Some
/// workloads have a burst, and some ask every node once more when the faults are over.
fn drawn(seed: u64, n: u64) -> Vec<(Time, u64, LogCall<Word, u64>)> {
    let mut draws = draws(seed, Purpose::Workload, 0, 0);
    let mut draw = |bound: u64| below(&mut draws, bound);
    let mut asked = Vec::new();
    let mut appends: Vec<_> = (0..1 + draw(6)).map(|_| (draw(6_000), draw(n))).collect();
    // A late request would hide a log that is stuck until the next append.
    if draw(2) == 0 {
        appends.extend((0..n).map(|node| (7_000, node)));
    }
    for (client, &(at, node)) in (0..).zip(&appends) {
        asked.push((at + draw(500), node, LogCall::Read(OpId { client, number: 0 })));
    }
    if draw(16) == 0 {
        appends.extend([(draw(7_000), draw(n)); 50]);
    }
    for (number, &(at, node)) in (1..).zip(&appends) {
        asked.push((at, node, LogCall::Append(format!("m{number}"))));
    }
    for _ in 0..[0, 2, 5, 10][draw(4) as usize] {
        let change = [MemberChange::Add, MemberChange::Remove][draw(2) as usize];
        asked.push((draw(6_000), draw(n), LogCall::Change(change(NodeId(draw(n) as u32)))));
    }
    let entries = asked.len() as u64;
    for _ in 0..draw(3) * 6 * n {
        // A node ignores the request if it has not committed this many entries.
        let at = draw(7_000);
        let length = 1 + draw(1 + entries * at / 10_000);
        asked.push((at, draw(n), LogCall::Compact { length, state: length }));
    }
    asked.sort_by_key(|(at, ..)| *at);
    asked
}
