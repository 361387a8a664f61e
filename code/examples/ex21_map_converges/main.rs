// Exercise 21: the map CRDT reaches the same state in every order of delivery.

use distsys::crdt::operation_map::{OperationMap, Set};
use distsys::layer::names::{A, B, C, D};
use distsys::layer::{Choices, Context, Effect, Env, Layer, NodeId, Reading};
use distsys::service::{Broadcast, Deliver, Holds, MapRequest};
use std::collections::{BTreeMap, VecDeque};

// Each replica makes its writes before it hears from the other replicas.
const REPLICAS: [NodeId; 3] = [A, B, C];
const WRITES: [&[(char, u32)]; 3] = [&[('x', 1), ('y', 2)], &[('x', 3), ('y', 4)], &[('x', 5)]];

type Update = Deliver<Set<char, u32>>;

fn main() {
    let updates = updates();
    let mut outcomes = BTreeMap::new();
    for order in permutations(updates.len()) {
        let state = state_after(order.iter().map(|&i| updates[i].clone()));
        *outcomes.entry(state).or_insert(0) += 1;
    }
    for (state, orders) in &outcomes {
        println!("{orders} orders of the {} updates lead to {state}", updates.len());
    }

    let has_unique_names = (1..REPLICAS.len()).all(|i| !REPLICAS[..i].contains(&REPLICAS[i]));
    if has_unique_names {
        assert_eq!(outcomes.len(), 1, "with unique timestamps, the order should not matter");
    }
}

/// Makes the writes, and returns the updates that the replicas broadcast.
fn updates() -> Vec<Update> {
    let mut updates = Vec::new();
    for (from, writes) in REPLICAS.into_iter().zip(WRITES) {
        let mut map = OperationMap::new();
        for &(key, value) in writes {
            for effect in effects(from, |ctx| map.on_request(MapRequest::Set { key, value }, ctx)) {
                if let Effect::Request(Broadcast { msg }) = effect {
                    updates.push(Deliver { from, msg });
                }
            }
        }
    }
    updates
}

/// Delivers the updates to a new replica, D, and returns its final values.
fn state_after(updates: impl Iterator<Item = Update>) -> String {
    let (mut map, mut state) = (OperationMap::new(), BTreeMap::new());
    for update in updates {
        // After each delivery, the map reports the key's current value.
        for effect in effects(D, |ctx| map.on_receive(update, ctx)) {
            if let Effect::Indicate(Holds { key, values }) = effect {
                state.insert(key, format!("{key} = {}", values[0]));
            }
        }
    }
    state.into_values().collect::<Vec<_>>().join(", ")
}

/// Runs a handler at the node `me`, and returns its effects.
pub(crate) fn effects<L: Layer>(
    me: NodeId,
    handler: impl FnOnce(&mut Context<L>),
) -> VecDeque<Effect<L>> {
    let mut env = Env::new(me, Reading::default(), Choices::default());
    let mut effects = VecDeque::new();
    handler(&mut Context::new(&mut env, &mut effects));
    effects
}

/// Returns all orders of `0..n`.
pub(crate) fn permutations(n: usize) -> Vec<Vec<usize>> {
    if n == 0 {
        return vec![Vec::new()];
    }
    let mut all = Vec::new();
    for order in permutations(n - 1) {
        all.extend((0..n).map(|i| [&order[..i], &[n - 1], &order[i..]].concat()));
    }
    all
}
