//! Guarantees about what the user of a map or a text sees. Values may repeat, and nodes may crash within a handler.

use crate::shared_data::listed_as_up;
use crate::{Verdict, Violation};
use contract::layer::{NodeId, PerNode, Value};
use contract::service::{Edit, Holds, MapRequest, SharedMap, SharedText, Shows};
use simulator::erased::ServiceTerms;
use simulator::trace::{Trace, What};
use std::collections::{BTreeMap, BTreeSet};

pub(crate) type OfMap<K, V> = Trace<ServiceTerms<SharedMap<K, V>>>;
pub(crate) type OfText = Trace<ServiceTerms<SharedText>>;

/// A value of a map.
pub trait Written: Value + Ord {
    /// The value that removes a key, if there is one.
    const REMOVAL: Option<Self>;
    /// Returns the value in words.
    fn describe(&self) -> String;
}

impl Written for String {
    const REMOVAL: Option<Self> = None;
    fn describe(&self) -> String {
        format!("{self:?}")
    }
}

impl Written for Option<u64> {
    const REMOVAL: Option<Self> = Some(None);
    fn describe(&self) -> String {
        self.map_or("a tombstone (the value None)".into(), |value| value.to_string())
    }
}

fn listed<V: Written>(values: &[V]) -> String {
    let values: Vec<_> = values.iter().map(V::describe).collect();
    if values.is_empty() { "nothing".into() } else { values.join(" and ") }
}

pub(crate) fn broken(explanation: String, records: impl IntoIterator<Item = u64>) -> Verdict {
    Err(Violation { explanation, records: records.into_iter().collect() })
}

/// Checks that every read is answered, unless its node crashes first.
pub fn reads<K: Value + Ord, V: Value>(trace: &OfMap<K, V>) -> Verdict {
    let mut open = Vec::new();
    for (index, record) in (0..).zip(&trace.records) {
        match &record.what {
            What::Request { request: MapRequest::Read { key }, .. } => {
                open.push((record.node, key, index));
            }
            What::Deliver { indication } => {
                open.retain(|it| (it.0, it.1) != (record.node, &indication.key));
            }
            What::Crash { .. } => open.retain(|it| it.0 != record.node),
            _ => {}
        }
    }
    let Some(&(node, key, index)) = open.iter().rev().min_by_key(|it| (it.0, it.1)) else {
        return Ok(());
    };
    broken(format!("node {node} is asked to read {key:?}, and never answers"), [index])
}

/// A request to set a key.
struct Write<'a, V> {
    by: NodeId,
    value: &'a V,
    record: u64,
    /// The writes that its node had seen or acknowledged, by their places among those of the key.
    replaces: Vec<usize>,
    /// Whether its node has indicated the value.
    is_acknowledged: bool,
    /// Whether its node has crashed before that.
    is_interrupted: bool,
}

/// The last indication about a key at one node.
#[derive(Clone)]
struct Shown<V> {
    values: Vec<V>,
    record: u64,
    /// The writes that these values can only have come from.
    writes: Vec<usize>,
}

/// The history of one key.
struct Key<'a, V> {
    writes: Vec<Write<'a, V>>,
    shown: PerNode<Option<Shown<V>>>,
}

impl<'a, V: Written> Key<'a, V> {
    fn set(&mut self, by: NodeId, value: &'a V, record: u64) {
        let mut replaces = self.shown[by].as_ref().map_or_default(|it| it.writes.clone());
        replaces.extend(self.places(|write| write.by == by && write.is_acknowledged));
        let (is_acknowledged, is_interrupted) = (false, false);
        self.writes.push(Write { by, value, record, replaces, is_acknowledged, is_interrupted });
    }

    fn show(&mut self, node: NodeId, values: &[V], record: u64) {
        let mut values = values.to_vec();
        // A node may indicate a removed key as one without values.
        if values.is_empty() && self.shown[node].as_ref().is_some_and(|it| !it.values.is_empty()) {
            values.extend(V::REMOVAL);
        }
        for write in self.writes.iter_mut().filter(|it| it.by == node && !it.is_interrupted) {
            write.is_acknowledged |= values.contains(write.value);
        }
        let mut writes = Vec::new();
        for value in &values {
            if let [only] = self.places(|write| write.value == value)[..] {
                writes.push(only);
            }
        }
        self.shown[node] = Some(Shown { values, record, writes });
    }

    fn places(&self, is_meant: impl Fn(&Write<V>) -> bool) -> Vec<usize> {
        let mut places = Vec::new();
        for (place, write) in self.writes.iter().enumerate() {
            if is_meant(write) {
                places.push(place);
            }
        }
        places
    }
}

/// The history of all keys.
struct History<'a, K, V> {
    keys: BTreeMap<&'a K, Key<'a, V>>,
    /// The nodes that are up in the end.
    up: Vec<NodeId>,
    /// The record of each node's last crash within a handler.
    torn: PerNode<Option<u64>>,
}

impl<'a, K: Value + Ord, V: Written> History<'a, K, V> {
    fn of(trace: &'a OfMap<K, V>) -> Self {
        let (mut keys, mut torn) = (BTreeMap::new(), PerNode::new(trace.nodes, None));
        let new = || Key { writes: Vec::new(), shown: PerNode::new(trace.nodes, None) };
        for (index, record) in (0..).zip(&trace.records) {
            let node = record.node;
            match &record.what {
                What::Request { request: MapRequest::Set { key, value }, .. } => {
                    keys.entry(key).or_insert_with(new).set(node, value, index);
                }
                What::Deliver { indication: Holds { key, values } } => {
                    keys.entry(key).or_insert_with(new).show(node, values, index);
                }
                What::Crash { after_effects, .. } => {
                    if after_effects.is_some() {
                        torn[node] = Some(index);
                    }
                    for write in keys.values_mut().flat_map(|key| &mut key.writes) {
                        write.is_interrupted |= write.by == node && !write.is_acknowledged;
                    }
                }
                _ => {}
            }
        }
        History { keys, up: listed_as_up(trace), torn }
    }

    /// Returns the final values of a key at the nodes that are up, each with the record that shows them. A node that has
    /// crashed within a handler may have stored more than it has indicated, so only later indications count.
    fn finally<'k>(&self, key: &'k Key<V>) -> Vec<(NodeId, &'k [V], Option<u64>)> {
        let mut known = Vec::new();
        for &node in &self.up {
            let (values, record) = match &key.shown[node] {
                Some(shown) => (&shown.values[..], Some(shown.record)),
                None => (&[][..], None),
            };
            if record >= self.torn[node] {
                known.push((node, values, record));
            }
        }
        known
    }
}

/// Checks that no write is lost: in the end, a key has only values of writes that no other write replaces. A write
/// counts if its node is up in the end, and did not crash before it had acknowledged the write.
pub fn latest<K: Value + Ord, V: Written>(trace: &OfMap<K, V>) -> Verdict {
    let history = History::of(trace);
    for (name, key) in &history.keys {
        let counts = |write: &&Write<V>| history.up.contains(&write.by) && !write.is_interrupted;
        let counted = || key.writes.iter().filter(counts);
        let Some(last) = counted().next_back() else { continue };
        let replacing = |place: &usize| counted().find(|write| write.replaces.contains(place));
        for (node, values, record) in history.finally(key) {
            let lost_to = |value: &V| {
                let places = key.places(|write| write.value == value);
                let later: Option<Vec<_>> = places.iter().map(replacing).collect();
                later.map(|later| later.last().copied().unwrap_or(last))
            };
            let lost = match values {
                [] => V::REMOVAL.as_ref().map_or(Some(last), lost_to),
                _ => values.iter().find_map(lost_to),
            };
            if let Some(write) = lost {
                let (by, new, old) = (write.by, write.value.describe(), listed(values));
                let explanation = format!(
                    "node {by} set {name:?} to {new}, but in the end node {node} has {old} there"
                );
                return broken(explanation, [write.record].into_iter().chain(record));
            }
        }
    }
    Ok(())
}

/// Checks that the nodes agree in the end, including those that have crashed within a handler.
pub fn recovered<K: Value + Ord, V: Written>(trace: &OfMap<K, V>) -> Verdict {
    let history = History::of(trace);
    let covers = |all: &[V], some: &[V]| {
        some.iter().all(|value| Some(value) == V::REMOVAL.as_ref() || all.contains(value))
    };
    for (name, key) in &history.keys {
        for pair in history.finally(key).windows(2) {
            let [(one, ours, first), (other, theirs, second)] = *pair else { continue };
            if !covers(ours, theirs) || !covers(theirs, ours) {
                let (ours, theirs) = (listed(ours), listed(theirs));
                let explanation = format!(
                    "in the end, node {one} has {ours} for {name:?}, and node {other} has {theirs}"
                );
                return broken(explanation, first.into_iter().chain(second));
            }
        }
    }
    Ok(())
}

/// Checks that the final text of no node has a character more often than it was inserted at a place that existed.
pub fn only_inserted(trace: &OfText) -> Verdict {
    let (mut shown, mut inserted) = (PerNode::new(trace.nodes, ("", 0)), BTreeMap::new());
    for (number, record) in (0..).zip(&trace.records) {
        match &record.what {
            What::Request { request: Edit::Insert { index, value }, .. } => {
                let length = shown[record.node].0.chars().count();
                *inserted.entry(*value).or_insert(0) += usize::from(*index <= length as u64);
            }
            What::Deliver { indication: Shows { text } } => {
                shown[record.node] = (text, number);
            }
            _ => {}
        }
    }
    for (node, &(text, record)) in shown.iter() {
        let is_extra = |it: &char| text.matches(*it).count() > *inserted.get(it).unwrap_or(&0);
        let Some(extra) = text.chars().find(is_extra) else { continue };
        let why = match inserted.get(&extra) {
            None => "was never inserted",
            Some(0) => "was to be inserted beyond the end of the text, which changes nothing",
            Some(_) => "is there more often than it was inserted",
        };
        return broken(format!("in the end node {node} shows {text:?}: {extra:?} {why}"), [record]);
    }
    Ok(())
}

/// Checks that some character is inserted twice, so that single characters cannot be followed through the run.
pub fn repeats_a_character(trace: &OfText) -> Verdict {
    let mut seen = BTreeSet::new();
    let repeats = trace.records.iter().any(|record| match record.what {
        What::Request { request: Edit::Insert { value, .. }, .. } => !seen.insert(value),
        _ => false,
    });
    if repeats { Ok(()) } else { broken("all characters differ".into(), []) }
}
