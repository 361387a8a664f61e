//! Workloads that only the grader uses: with reads, many keys, long texts, and values that repeat.

use distsys::layer::{MILLIS, NodeId, Time, Value};
use distsys::node::names::A;
use distsys::random::{Purpose, below, draws};
use distsys::scenarios::{Parameter, Parameters, Scenario};
use distsys::service::{Edit, MapRequest};
use distsys::spec::shared_outcomes::Written;

type Workload<R> = Vec<(Time, NodeId, R)>;

const fn parameter(name: &'static str, default: u64, most: u64, about: &'static str) -> Parameter {
    Parameter { name, about, default, least: 0, most }
}

const RANDOM: [Parameter; 4] = [
    parameter("random", 0, 1_000, "how many random requests replace the usual ones"),
    parameter("mix", 0, 1_000_000, "which random requests are made"),
    parameter("gap", 10, 10_000, "milliseconds between them, on average"),
    parameter("values", 0, 1_000, "how many different values they have; 0: all differ"),
];
const OF_MAPS: [Parameter; 2] = [
    Parameter { least: 1, ..parameter("spread", 2, 1_000, "over how many keys they are spread") },
    parameter(
        "steered",
        0,
        ONE_VALUE,
        "1: a script of the grader chooses the requests and their times; 2: from more removals; 3: from writes of one value",
    ),
];
const OF_TEXTS: [Parameter; 1] = [parameter(
    "typing",
    0,
    4,
    "0: they are anywhere; A types at 1: the start, 2: place 1, 3: the middle, 4: the end",
)];

/// The value of the parameter `steered` with which A can write one value under each key.
pub(super) const ONE_VALUE: u64 = 3;

/// The time from the last random request to the final reads.
const UNTIL_READS: Time = 1_500 * MILLIS;
/// The greatest number of keys that are read in the end.
const READ: u64 = 8;

/// The keys and values of a map.
pub(super) struct Entries<K, V> {
    pub(super) key: fn(u64) -> K,
    pub(super) value: fn(u64) -> V,
}

/// Adds the grader's workloads to the scenario of a map.
pub(super) fn of_map<K: Value, V: Written>(scenario: Scenario, entries: Entries<K, V>) -> Scenario {
    let parameters = with_more(&scenario, &OF_MAPS);
    scenario.with_workload(parameters, move |p| match (p.get("steered"), p.get("random")) {
        (0, 0) => None,
        (0, _) => Some(entries.random(p)),
        (ONE_VALUE, _) => Some(entries.one_value(p)),
        _ => Some(entries.for_scripts(p)),
    })
}

/// Adds the grader's workloads to the scenario of a text.
pub(super) fn of_text(scenario: Scenario) -> Scenario {
    let parameters = with_more(&scenario, &OF_TEXTS);
    scenario.with_workload(parameters, |p| (p.get("random") > 0).then(|| edits(p)))
}

/// Returns the parameters of the scenario and the grader's own. A single node is allowed.
fn with_more(scenario: &Scenario, more: &[Parameter]) -> &'static [Parameter] {
    let from_one = |it: &Parameter| match it.name {
        "nodes" => Parameter { least: 1, ..*it },
        _ => *it,
    };
    let own = RANDOM.iter().chain(more).copied();
    scenario.parameters.iter().map(from_one).chain(own).collect::<Vec<_>>().leak()
}

/// Returns requests at random nodes and times; one in four comes at the same time as the one before. `make` gets the
/// number of a request, the number of its value, and a source of random numbers.
fn random<R>(
    p: &Parameters,
    mut make: impl FnMut(u64, u64, &mut dyn FnMut(u64) -> u64) -> R,
) -> Workload<R> {
    let mut at = MILLIS;
    let mut workload = Vec::new();
    for number in 0..p.get("random") {
        let mut numbers = draws(p.get("mix"), Purpose::Workload, 0, number);
        let mut draw = |bound| below(&mut numbers, bound);
        at += draw(4).min(1) * draw(p.get("gap") * MILLIS * 8 / 3);
        let node = NodeId(draw(p.nodes().into()) as u32);
        let value = if p.get("values") == 0 { number } else { draw(p.get("values")) };
        workload.push((at, node, make(number, value, &mut draw)));
    }
    workload
}

/// Returns a different character for each number: `a` to `z`, and then some that take three bytes.
pub(super) fn letter(number: u64) -> char {
    let code = if number < 26 { u64::from('a') + number } else { 0x4E00 + number };
    char::from_u32(code as u32).unwrap_or('?')
}

impl<K, V: Written> Entries<K, V> {
    fn set(&self, key: u64, value: u64) -> MapRequest<K, V> {
        MapRequest::Set { key: (self.key)(key), value: (self.value)(value) }
    }

    fn remove(&self, key: u64) -> Option<MapRequest<K, V>> {
        Some(MapRequest::Set { key: (self.key)(key), value: V::REMOVAL? })
    }

    fn read(&self, key: u64) -> MapRequest<K, V> {
        MapRequest::Read { key: (self.key)(key) }
    }

    /// Sets each key, and then sets, removes and reads keys at random. In the end, each node reads the first keys, and
    /// one that was never set.
    fn random(&self, p: &Parameters) -> Workload<MapRequest<K, V>> {
        let keys = p.get("spread");
        // The values have no order, because a later value need not be a greater one.
        let scrambled = |value: u64| (value + 1) * 389 % 1_009;
        let mut workload = random(p, |number, value, draw| match (draw(keys), draw(6)) {
            _ if number < keys => self.set(number, scrambled(value)),
            (key, 0) => self.read(key),
            (key, 1) => self.remove(key).unwrap_or_else(|| self.set(key, scrambled(value))),
            (key, _) => self.set(key, scrambled(value)),
        });
        let end = workload.last().map_or(0, |(at, ..)| *at) + UNTIL_READS;
        for key in (0..keys.min(READ)).chain([keys]) {
            workload.extend(NodeId::all(p.nodes()).map(|node| (end, node, self.read(key))));
        }
        workload
    }

    /// Returns a write of A for each key, all with the same value.
    fn one_value(&self, p: &Parameters) -> Workload<MapRequest<K, V>> {
        (0..p.get("spread")).map(|key| (MILLIS, A, self.set(key, 1))).collect()
    }

    /// Returns, for each node and each of three keys, three writes, a removal and a read.
    fn for_scripts(&self, p: &Parameters) -> Workload<MapRequest<K, V>> {
        let mut workload = Vec::new();
        for node in NodeId::all(p.nodes()) {
            for key in 0..3 {
                let first = 100 * u64::from(node.0) + 10 * key;
                let sets = [2, 3, 1].map(|value| self.set(key, first + value));
                let requests = sets.into_iter().chain(self.remove(key)).chain([self.read(key)]);
                workload.extend(requests.map(|request| (MILLIS, node, request)));
            }
        }
        workload.extend(
            NodeId::all(p.nodes())
                .filter_map(|node| Some((MILLIS, node, self.remove(0)?)))
                .filter(|_| p.get("steered") == 2),
        );
        workload
    }
}

/// Returns edits all over the text, some of them beyond its end; or those of one node that types on and on.
fn edits(p: &Parameters) -> Workload<Edit> {
    let (typing, mut length) = (p.get("typing"), 0);
    let mut workload = random(p, |number, value, draw| {
        let index = match typing {
            0 if draw(3) == 0 => {
                let index = draw(length + 1);
                length -= u64::from(index < length);
                return Edit::Delete { index };
            }
            0 => draw(length + 2),
            1 => 0,
            2 => number.min(1),
            3 => number.div_ceil(2),
            _ => number,
        };
        length += u64::from(index <= length);
        let value = match value {
            1 => 'é',
            4 => '🙂',
            _ => letter(value),
        };
        Edit::Insert { index, value }
    });
    if typing > 0 {
        for (_, node, _) in &mut workload {
            *node = NodeId(0);
        }
    }
    workload
}
