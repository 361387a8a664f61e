//! Workloads in which requests collide or pile up. They go by the type of the requests, so every definition with that
//! type has them.
//!
//! Stored runs name a workload by its parameters, so these may never change.

use super::{Requests, WORK};
use crate::letters::letter;
use crate::{Parameters, Scenario, Workload, erased};
use contract::layer::names::A;
use contract::layer::{MILLIS, NodeId, SECONDS, Time, Value};
use contract::random::{Draws, Purpose, below, draws};
use contract::service::{
    Broadcast, CommitRequest, Edit, Invoke, Key, LogCall, MapRequest, OpId, RegisterOp, SendTo,
    SwapOp, Transaction, Write,
};
use simulator::erased::Erased;

/// The parameter that replaces a drawn workload by one with [`REPEATS`], [`TIES`] or [`REWRITES`].
pub const COLLISIONS: &str = "collisions";
/// A key gets a value, another one, and the first again.
pub const REPEATS: u64 = 1;
/// All nodes write the same keys at the same instant.
pub const TIES: u64 = 2;
/// A key gets a value, another one, and the first again, in quick succession. Reads follow, or another node's write.
pub const REWRITES: u64 = 3;
/// The time between two requests of [`REWRITES`].
pub const BETWEEN_REWRITES: Time = 6 * MILLIS;

/// The parameter that replaces a drawn workload by this many requests to A.
pub const BACKLOG: &str = "backlog";
/// The greatest value of that parameter.
const MOST_REQUESTS: u64 = 5_000;
/// A backlog begins when the nodes have had time to elect a leader.
const BEGINNING: Time = 5 * SECONDS;

type StoreRequest = MapRequest<Key, Option<u64>>;
type WordRequest = MapRequest<String, String>;

/// Returns whether the runs of a scenario may have the parameter [`COLLISIONS`].
pub fn has_collisions(scenario: &Scenario) -> bool {
    scenario.has_drawn_workload() && collisions(scenario, (1, 0), REPEATS).is_some()
}

/// Returns whether that parameter may be [`REWRITES`].
pub fn has_rewrites(scenario: &Scenario) -> bool {
    scenario.has_drawn_workload() && rewrites(scenario, (1, 0)).is_some()
}

/// Returns whether the runs of a scenario may have the parameter [`BACKLOG`].
pub fn has_series(scenario: &Scenario) -> bool {
    series(scenario, 1, 0).is_some()
}

/// Returns whether the nodes can go on with those requests while one of them is away. Transactions would only abort.
pub fn has_backlog(scenario: &Scenario) -> bool {
    backlog(scenario, 1, 0).is_some()
}

/// Returns the workload that these parameters ask for, if it is one of these.
pub(crate) fn workload(
    scenario: &Scenario,
    parameters: &Parameters,
) -> Option<Result<Workload<Erased>, String>> {
    let (nodes, seed) = (parameters.nodes(), parameters.get(super::SEED));
    let workload = match (parameters.get(COLLISIONS), parameters.get(BACKLOG)) {
        (0, 0) => return None,
        (kind @ (REPEATS | TIES), 0) => collisions(scenario, (nodes, seed), kind),
        (REWRITES, 0) => rewrites(scenario, (nodes, seed)),
        (0, size @ ..=MOST_REQUESTS) => series(scenario, nodes, size),
        _ => None,
    };
    let name = scenario.name;
    Some(workload.ok_or_else(|| format!("{name} has no such {COLLISIONS} or {BACKLOG}")))
}

/// Erases a workload if the scenario takes its requests. An owner's guarantees may count on the owner's own workload.
fn fitting<R: Value>(
    scenario: &Scenario,
    make: impl FnOnce() -> Requests<R>,
) -> Option<Workload<Erased>> {
    let is_open = scenario.setting().named.is_none();
    (is_open && scenario.takes::<R>()).then(|| erased(make()))
}

fn collisions(
    scenario: &Scenario,
    (nodes, seed): (u32, u64),
    kind: u64,
) -> Option<Workload<Erased>> {
    let draws = &mut draws(seed, Purpose::Workload, 3, 0);
    let store = |key, value| StoreRequest::Set { key, value: Some(value) };
    let map = |key: Key, value| WordRequest::Set { key: key.into(), value: format!("v{value}") };
    None.or_else(|| fitting(scenario, || writes(nodes, draws, kind, store)))
        .or_else(|| fitting(scenario, || writes(nodes, draws, kind, map)))
        .or_else(|| fitting(scenario, || conflicts(nodes, draws)))
}

/// A map is judged by its final values, so each collision has a key of its own, which nothing writes afterwards.
fn writes<R>(nodes: u32, draws: &mut Draws, kind: u64, set: fn(Key, u64) -> R) -> Requests<R> {
    let mut requests = Vec::new();
    if kind == TIES {
        for (round, key) in (0..).zip('x'..='z') {
            let at = (1 + 400 * round) * MILLIS + below(draws, 300 * MILLIS);
            let value = |node: NodeId| 10 * round + u64::from(node.0);
            requests.extend(NodeId::all(nodes).map(|node| (at, node, set(key, value(node)))));
        }
        return requests;
    }
    let (mut at, mut node) = (MILLIS, A);
    for value in [5, 7, 5] {
        if value == 7 || below(draws, 4) == 0 {
            node = NodeId(below(draws, nodes.into()) as u32);
        }
        requests.push((at, node, set('x', value)));
        at += (1_200 + below(draws, 1_500)) * MILLIS;
    }
    requests
}

/// Two transactions overlap in one of their keys. Long afterwards, a third one needs all of these keys.
fn conflicts(nodes: u32, draws: &mut Draws) -> Requests<CommitRequest> {
    let mut requests = Vec::new();
    let mut keys = ['x', 'y', 'z'];
    keys.rotate_left(below(draws, 3) as usize);
    let shared = &keys[1 + below(draws, 2) as usize..][..1];
    let begins = [MILLIS, (2 + below(draws, 25)) * MILLIS, 9 * SECONDS];
    for (number, (at, keys)) in (1..).zip(begins.into_iter().zip([shared, &keys, &keys])) {
        let writes: Vec<_> = keys.iter().map(|&key| Write { key, value: number.into() }).collect();
        let work = NodeId::all(nodes).map(|node| (node, writes.clone())).collect();
        let (tx, client) = (Transaction(number), NodeId(below(draws, nodes.into()) as u32));
        requests.push((at, client, CommitRequest::Begin(tx, work)));
        requests.push((at + WORK, client, CommitRequest::Commit(tx)));
    }
    requests.sort_by_key(|(at, ..)| *at);
    requests
}

fn rewrites(scenario: &Scenario, (nodes, seed): (u32, u64)) -> Option<Workload<Erased>> {
    let draws = &mut draws(seed, Purpose::Workload, 3, 0);
    let others: Vec<_> = (0..8).map(|_| NodeId(below(draws, nodes.into()) as u32)).collect();
    let mut writes = vec![(A, 5), (others[0], 7), (A, 5)];
    writes.extend((below(draws, 2) == 0).then_some((others[1], 9)));
    let writes = || writes.iter().copied();
    let store = |(node, value)| (node, StoreRequest::Set { key: 'x', value: Some(value) });
    let map =
        |(node, value)| (node, WordRequest::Set { key: "x".into(), value: format!("v{value}") });
    // Some registers have only one writer.
    let sets = [5, 7, 5].map(|value| (A, RegisterOp::Set('x', value)));
    let calls =
        sets.into_iter().chain(others.iter().map(|&node| (node, RegisterOp::<u64>::Get('x'))));
    let invoke = |((node, call), client)| (node, Invoke { op: OpId { client, number: 0 }, call });
    None.or_else(|| fitting(scenario, || in_quick_succession(writes().map(store))))
        .or_else(|| fitting(scenario, || in_quick_succession(writes().map(map))))
        .or_else(|| fitting(scenario, || in_quick_succession(calls.zip(1..).map(invoke))))
}

fn in_quick_succession<R>(requests: impl Iterator<Item = (NodeId, R)>) -> Requests<R> {
    (1..).zip(requests).map(|(place, (node, it))| (place * BETWEEN_REWRITES, node, it)).collect()
}

/// Returns this many operations of A.
fn series(scenario: &Scenario, nodes: u32, size: u64) -> Option<Workload<Erased>> {
    backlog(scenario, nodes, size).or_else(|| fitting(scenario, || transactions(nodes, size)))
}

/// Returns this many transactions at A and one other node. A key is used again only when its lock is long released.
fn transactions(nodes: u32, size: u64) -> Requests<CommitRequest> {
    let mut requests = Vec::new();
    for number in 0..size {
        let writes = vec![Write { key: letter(number % 26), value: number }];
        let work = [A, lagging(nodes)].into_iter().map(|node| (node, writes.clone())).collect();
        let (tx, at) = (Transaction(number as u32 + 1), (1 + 10 * number) * MILLIS);
        requests.push((at, A, CommitRequest::Begin(tx, work)));
        requests.push((at + WORK, A, CommitRequest::Commit(tx)));
    }
    requests.sort_by_key(|(at, ..)| *at);
    requests
}

/// Returns the node that is meant to miss a backlog. Where members change, the first three nodes are among them at first.
pub fn lagging(nodes: u32) -> NodeId {
    NodeId(nodes.min(3) - 1)
}

/// Returns this many requests to A, which all differ.
fn backlog(scenario: &Scenario, nodes: u32, size: u64) -> Option<Workload<Erased>> {
    let (to, word) = (lagging(nodes), |number| format!("m{}", number + 1));
    let each = Each { scenario, size };
    None.or_else(|| each.of(|n| Broadcast { msg: word(n) }))
        .or_else(|| each.of(|n| SendTo { to, msg: word(n) }))
        .or_else(|| each.of(|n| LogCall::<_, ()>::Append(word(n))))
        .or_else(|| each.of(|n| LogCall::<_, u64>::Append(word(n))))
        .or_else(|| each.of(|n| LogCall::<_, String>::Append(word(n))))
        .or_else(|| each.of(|n| StoreRequest::Set { key: letter(n), value: Some(n) }))
        .or_else(|| each.of(|n| WordRequest::Set { key: format!("k{n}"), value: word(n) }))
        .or_else(|| each.of(|n| Edit::Insert { index: n, value: letter(n) }))
        .or_else(|| each.of_registers(to, RegisterOp::Set, RegisterOp::Get))
        .or_else(|| each.of_registers(to, SwapOp::Set, SwapOp::Get))
}

/// Makes a request for each number of a backlog.
struct Each<'a> {
    scenario: &'a Scenario,
    size: u64,
}

impl Each<'_> {
    fn requests<R>(&self, make: impl Fn(u64) -> R) -> Requests<R> {
        (0..self.size).map(|number| (BEGINNING + number * MILLIS, A, make(number))).collect()
    }

    fn of<R: Value>(&self, make: impl Fn(u64) -> R) -> Option<Workload<Erased>> {
        fitting(self.scenario, || self.requests(make))
    }

    /// A register shows what a node has missed only if that node is asked.
    fn of_registers<C: Value>(
        &self,
        reader: NodeId,
        set: fn(Key, u64) -> C,
        get: fn(Key) -> C,
    ) -> Option<Workload<Erased>> {
        const KEYS: u64 = 26;
        let invoke =
            |number: u64, call| Invoke { op: OpId { client: number as u32 + 1, number: 0 }, call };
        fitting(self.scenario, || {
            let mut requests = self.requests(|n| invoke(n, set(letter(n % KEYS), n)));
            let end = BEGINNING + self.size * MILLIS + 5 * SECONDS;
            requests.extend(
                (0..KEYS).map(|key| (end, reader, invoke(self.size + key, get(letter(key))))),
            );
            requests
        })
    }
}
