//! Guarantees of a map of which every node has a copy (notes, sections 7.3 and 8.1).

use crate::shared_data::{TOMBSTONE, has_crash, hides_state, lasting, listed};
use crate::{Verdict, Violation, ms};
use contract::layer::Value;
use contract::node::{NodeId, PerNode};
use contract::service::shared_data::{Holds, MapRequest};
use simulator::trace::{Terms, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

/// Values under each key.
type Held<K, V> = BTreeMap<K, Vec<V>>;

fn values_of<'a, K: Ord, V>(held: &'a Held<K, V>, key: &K) -> &'a [V] {
    held.get(key).map_or(&[], Vec::as_slice)
}

/// Request to set a key.
struct Update<K, V> {
    by: NodeId,
    key: K,
    value: V,
    /// Values that the key held at that node before.
    saw: Vec<V>,
    record: u64,
}

/// Updates and final states in a run, for the properties of maps.
struct Maps<K, V> {
    updates: Vec<Update<K, V>>,
    /// Final map of each node that is up at the end, including nodes that crashed and recovered.
    finally: Vec<(NodeId, Held<K, V>)>,
    /// Keys that became empty when a node set them, which means that the node removed them.
    removed: BTreeSet<K>,
}

impl<K: Value + Ord, T: Value> Maps<K, T> {
    fn of<V>(trace: &Trace<V>) -> Self
    where
        V: Terms<Request = MapRequest<K, T>, Indication = Holds<K, T>>,
    {
        let mut held: PerNode<Held<K, T>> = PerNode(Vec::new());
        held.0.resize_with(trace.nodes as usize, Held::new);
        let (mut updates, mut removed) = (Vec::new(), BTreeSet::new());
        for (index, record) in (0..).zip(&trace.records) {
            let now = &mut held[record.node];
            match &record.what {
                What::Request { request: MapRequest::Set { key, value }, .. } => {
                    let saw = now.get(key).cloned().unwrap_or_default();
                    let (key, value) = (key.clone(), value.clone());
                    updates.push(Update { by: record.node, key, value, saw, record: index });
                }
                What::Deliver { indication: Holds { key, values } } => {
                    now.insert(key.clone(), values.clone());
                    let sets =
                        |it: &Update<K, T>| Some(it.record) == record.cause && it.key == *key;
                    if values.is_empty() && updates.iter().any(sets) {
                        removed.insert(key.clone());
                    }
                }
                _ => {}
            }
        }
        let mut finally = Vec::new();
        for node in lasting(trace) {
            finally.push((node, std::mem::take(&mut held[node])));
        }
        Maps { updates, finally, removed }
    }

    /// Returns whether the node that made the update is up at the end.
    fn counts(&self, update: &Update<K, T>) -> bool {
        self.finally_at(update.by).is_some()
    }

    /// Returns whether a value stands for a single update. If it does not, an old value may also be a new one.
    fn is_set_once(&self, key: &K, value: &T) -> bool {
        self.updates.iter().filter(|it| it.key == *key && it.value == *value).count() <= 1
    }

    /// Returns the values that a node has in the end, if it lasts.
    fn finally_at(&self, node: NodeId) -> Option<&Held<K, T>> {
        self.finally.iter().find(|(it, _)| *it == node).map(|(_, held)| held)
    }
}

/// Convergence: eventually all nodes that are up hold the same values, including nodes that crashed
/// and recovered. A node is excused if a crash prevented one of its indications or writes, because the
/// trace then does not show its values.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn convergence<V, K: Value + Ord, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = MapRequest<K, T>, Indication = Holds<K, T>>,
{
    let finally = Maps::of(trace).finally;
    let Some(((first, ours), others)) = finally.split_first() else { return Ok(()) };
    let mut keys = BTreeSet::new();
    for (_, held) in &finally {
        for key in held.keys() {
            keys.insert(key.clone());
        }
    }
    for key in &keys {
        let ours = values_of(ours, key);
        if let Some((other, theirs)) =
            others.iter().find(|(_, held)| !are_the_same(values_of(held, key), ours))
        {
            let (ours, theirs) = (listed(ours), listed(values_of(theirs, key)));
            let note = match (&*ours, &*theirs) {
                (TOMBSTONE, "nothing") | ("nothing", TOMBSTONE) => {
                    ": the key counts as removed at one node, and as never written at the other"
                }
                _ => "",
            };
            let explanation = format!(
                "in the end, node {first} has {ours} for {key:?}, and node {other} has {theirs}{note}"
            );
            return Err(Violation { explanation, records: Vec::new() });
        }
    }
    Ok(())
}

/// Returns whether two lists have the same values, in any order.
fn are_the_same<T: Value>(one: &[T], other: &[T]) -> bool {
    let count = |values: &[T], value| values.iter().filter(|it| *it == value).count();
    one.len() == other.len() && one.iter().all(|value| count(one, value) == count(other, value))
}

/// [Convergence](convergence), checked only in runs without a crash.
pub fn convergence_without_crash<V, K: Value + Ord, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = MapRequest<K, T>, Indication = Holds<K, T>>,
{
    if has_crash(trace) { Ok(()) } else { convergence(trace) }
}

/// No creation: a key holds only values to which a node had set it.
pub fn no_creation<V, K: Value + Ord, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = MapRequest<K, T>, Indication = Holds<K, T>>,
{
    let mut set = Vec::new();
    for (index, record) in (0..).zip(&trace.records) {
        match &record.what {
            What::Request { request: MapRequest::Set { key, value }, .. } => set.push((key, value)),
            What::Deliver { indication: Holds { key, values } } => {
                if let Some(value) = values.iter().find(|value| !set.contains(&(key, value))) {
                    let (at, node) = (ms(record.at), record.node);
                    let explanation = format!(
                        "at {at} {key:?} holds {value:?} at node {node}, but no node had set this value"
                    );
                    return Err(Violation { explanation, records: vec![index] });
                }
            }
            _ => {}
        }
    }
    Ok(())
}

/// Overwritten values do not return: if a node saw a value when it set the key again, no node holds
/// that value at the end. A key that a node has set is not empty there at the end, unless it was
/// removed. The same nodes are excused as from [`convergence`], with their updates.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn overwritten<V, K: Value + Ord, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = MapRequest<K, T>, Indication = Holds<K, T>>,
{
    let maps = Maps::of(trace);
    for update in maps.updates.iter().filter(|update| maps.counts(update)) {
        let Update { by, key, value, saw, record } = update;
        let is_empty =
            maps.finally_at(*by).and_then(|held| held.get(key)).is_none_or(Vec::is_empty);
        if is_empty && !maps.removed.contains(key) {
            let explanation = format!(
                "node {by} set {key:?} to {}, but in the end it has no value for that key",
                listed(&[value])
            );
            return Err(Violation { explanation, records: and_outcome(trace, *record, *by, key) });
        }
        for (node, held) in &maps.finally {
            let held = values_of(held, key);
            if let Some(old) = held.iter().find(|it| saw.contains(it) && maps.is_set_once(key, it))
            {
                let [old, new] = [old, value].map(|it| listed(&[it]));
                let change = match new.as_str() {
                    TOMBSTONE => "deleted that value".to_string(),
                    _ => format!("overwritten that value with {new}"),
                };
                let writer = if by == node { "it".to_string() } else { format!("node {by}") };
                let explanation = format!(
                    "node {node} ends up with {old} under the key {key:?}, although {writer} had {change}"
                );
                return Err(Violation {
                    explanation,
                    records: and_outcome(trace, *record, *node, key),
                });
            }
        }
    }
    Ok(())
}

/// All concurrent values: if no node saw a value when it set the key again, all nodes hold that
/// value at the end. Runs in which a node recovers from a crash that prevented an indication or a write are excused:
/// it may have stored a value without indicating it.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn all_kept<V, K: Value + Ord, T: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = MapRequest<K, T>, Indication = Holds<K, T>>,
{
    if knows_more_than_it_said(trace) {
        return Ok(());
    }
    let maps = Maps::of(trace);
    for update in maps.updates.iter().filter(|update| maps.counts(update)) {
        let Update { by, key, value, record, .. } = update;
        let replaced = |it: &Update<K, T>| it.key == *key && it.saw.contains(value);
        if maps.updates.iter().any(replaced) {
            continue;
        }
        let holds = |held: &Held<K, T>| held.get(key).is_some_and(|held| held.contains(value));
        if let Some((node, _)) = maps.finally.iter().find(|(_, held)| !holds(held)) {
            let explanation = format!(
                "node {by} set {key:?} to {}, and no node replaced it, but in the end node {node} does not have it",
                listed(&[value])
            );
            return Err(Violation {
                explanation,
                records: and_outcome(trace, *record, *node, key),
            });
        }
    }
    Ok(())
}

/// Returns the record of an update, and that of the last values which a node has reported for its key since.
fn and_outcome<V, K: Value, T: Value>(
    trace: &Trace<V>,
    update: u64,
    node: NodeId,
    key: &K,
) -> Vec<u64>
where
    V: Terms<Indication = Holds<K, T>>,
{
    let mut records = vec![update];
    for (index, record) in (0..).zip(&trace.records).skip(update as usize) {
        if let What::Deliver { indication } = &record.what
            && record.node == node
            && indication.key == *key
        {
            records = vec![update, index];
        }
    }
    records
}

/// Returns whether a node recovers after a crash that [hides its state](hides_state).
fn knows_more_than_it_said<V: Terms>(trace: &Trace<V>) -> bool {
    let mut torn = PerNode::new(trace.nodes, false);
    trace.records.iter().any(|record| match record.what {
        What::Crash { .. } if hides_state(&record.what) => {
            std::mem::replace(&mut torn[record.node], true)
        }
        What::Recover => torn[record.node],
        _ => false,
    })
}
