// Exercise 21: the map CRDT reaches the same state in every order of delivery.

use std::collections::BTreeMap;

/// A time and a node's name. Rust compares pairs by their first element, and then the second.
type Timestamp = (u64, char);
/// The update `Set(t, k, v)`.
type Set = (Timestamp, char, u32);
type Values = BTreeMap<char, (Timestamp, u32)>;

const UPDATES: [Set; 5] = [
    ((1, 'A'), 'x', 1),
    ((2, 'A'), 'y', 2),
    ((1, 'B'), 'x', 3),
    ((2, 'B'), 'y', 4),
    ((1, 'C'), 'x', 5),
];

/// Stores an update if it is the first for its key, or has a greater timestamp.
fn deliver(values: &mut Values, (t, k, v): Set) {
    if values.get(&k).is_none_or(|&(previous, _)| previous < t) {
        values.insert(k, (t, v));
    }
}

/// Delivers the updates in every order, and counts the orders that lead to each state.
fn explore(values: Values, updates: &[Set], states: &mut BTreeMap<Values, u32>) {
    for (i, &update) in updates.iter().enumerate() {
        let mut next = values.clone();
        deliver(&mut next, update);
        explore(next, &[&updates[..i], &updates[i + 1..]].concat(), states);
    }
    if updates.is_empty() {
        *states.entry(values).or_default() += 1;
    }
}

fn main() {
    let mut states = BTreeMap::new();
    explore(Values::new(), &UPDATES, &mut states);
    for (values, orders) in states {
        let values: Vec<_> = values.iter().map(|(k, (_, v))| format!("{k} = {v}")).collect();
        println!("{orders} orders of the {} updates lead to {}", UPDATES.len(), values.join(", "));
    }
}
