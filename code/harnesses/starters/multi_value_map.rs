// Fill in each TODO, or use a design of your own: only the type's name and `new` must stay.
//
// - Every read is answered with `Holds` for its key, even if all other nodes are down,
//   unless its node crashes first (`map::reads`).
// - A node indicates `Holds` when the values of a key change, whichever node has set it.
// - `values` has the value of each update of the key that no other has replaced, and is `[]`
//   if there is none. It lists no value more often than it was set (`map::listed_once`).
// - An update replaces exactly the values that its node had last indicated for the key. If
//   the node is correct, no correct node has these in the end (`map::latest`).
// - The value of a correct node that no update replaces is at all correct nodes in the end,
//   and they all have the same values.
//
// Over a link, `ctx.send(to, packet)` sends, and over a broadcast, `ctx.broadcast(packet)`. A
// packet is one value of the type in `Uses`. `ctx.me` is this node, a `PerNode` is indexed by a
// node, and what you `println!` appears below its event.

use distsys::crdt::Timestamp;
use distsys::layer::*;
use distsys::service::shared_data::{Holds, MapRequest, SharedMap};
use distsys::service::{CausalBroadcast, Deliver};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// An update: a key was set to a value, which replaces those with the timestamps in `replaces`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Set<K, V> {
    t: Timestamp,
    replaces: BTreeSet<Timestamp>,
    key: K,
    value: V,
}

/// A map CRDT that keeps all concurrent values of a key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MultiValueMap<K: Ord, V> {
    /// The greatest time of all timestamps so far.
    clock: u64,
    /// For each key, its values with their timestamps.
    values: BTreeMap<K, BTreeMap<Timestamp, V>>,
}

impl<K: Ord, V> MultiValueMap<K, V> {
    /// Makes an empty map.
    pub const fn new() -> Self {
        MultiValueMap { clock: 0, values: BTreeMap::new() }
    }
}

impl<K: Value + Ord, V: Value> Layer for MultiValueMap<K, V> {
    type Implements = SharedMap<K, V>;
    type Uses = CausalBroadcast<Set<K, V>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, request: MapRequest<K, V>, ctx: &mut Context<Self>) {
        // TODO: A read is answered from your own copy. To set a key, broadcast the new value with
        // a new timestamp, and with the timestamps of the values that it replaces.
    }

    /// The broadcast delivers an update of any node, including this one.
    fn on_receive(
        &mut self,
        Deliver { msg: Set { t, replaces, key, value }, .. }: Deliver<Set<K, V>>,
        ctx: &mut Context<Self>,
    ) {
        // TODO: Remove the replaced values, add the new one, and tell the application the values
        // of the key.
    }

    /// Crash-stop: a node that recovers is a new node.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

impl<K: Value + Ord, V: Value> MultiValueMap<K, V> {
    /// Tells the application the values of the key.
    fn tell(&self, key: K, ctx: &mut Context<Self>) {
        let values = self.values.get(&key).into_iter().flatten().map(|(_, value)| value.clone());
        ctx.indicate(Holds { values: values.collect(), key });
    }
}
