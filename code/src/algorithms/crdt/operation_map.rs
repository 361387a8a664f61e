//! # Map CRDT by operations
//!
//! **Implements** [`SharedMap`]. **Uses** [`ReliableBroadcast`].
//!
//! **Model**: asynchronous, crash-stop; any number of crashes.
//!
//! **Guarantees**: convergence (`shared_map::convergence`): in the end, all correct nodes
//! hold the same values; no creation (`shared_map::no_creation`): a node holds only values
//! that were set; no return of overwritten values (`shared_map::overwritten`): if a node saw
//! a value when it set the key again, the old value does not win.
//!
//! **How it works**: a node that sets a key broadcasts the new value with a timestamp that no
//! other update has. For each key, the value with the greatest timestamp wins at every node,
//! in whatever order the messages arrive.
//!
//! **Source**: notes, section 8.1 (A31), slide "Operation-based map CRDT"; Shapiro et al.
//! 2011.
//!
//! **Departures**: `values` is a map from the key to the rest of the triple, because there is
//! at most one triple for each key. The notes do not say how timestamps are made. Here, they
//! come from a Lamport clock, which every delivery raises.

/*
ANCHOR: pseudocode
initially
    clock ← 0
    values ← {}                   -- for each key, a pair (t, value)

on request to read key
    return the value in values[key], or none

on request to write value to key
    clock ← clock + 1
    t ← (clock, me)               -- ordered by time, then by node
    broadcast Set(t, key, value) by reliable broadcast

on delivering Set(t, key, value) by reliable broadcast
    clock ← max(clock, t.time)
    if key is not in values or values[key].t < t
        values[key] ← (t, value)
ANCHOR_END: pseudocode
*/

use crate::crdt::Timestamp;
use crate::layer::*;
use crate::service::shared_data::{Holds, MapRequest, SharedMap};
use crate::service::{Deliver, ReliableBroadcast};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// An update: a key was set to a value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Set<K, V> {
    t: Timestamp,
    key: K,
    value: V,
}

/// A map CRDT: for each key, the value with the greatest timestamp wins.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OperationMap<K: Ord, V> {
    /// The greatest time of all timestamps so far.
    clock: u64,
    /// For each key, its value and the timestamp of that value.
    values: BTreeMap<K, (Timestamp, V)>,
}

impl<K: Ord, V> OperationMap<K, V> {
    /// Makes an empty map.
    #[expect(clippy::new_without_default, reason = "layers are built with `new`")]
    pub const fn new() -> Self {
        OperationMap { clock: 0, values: BTreeMap::new() }
    }
    /// Makes a map with these values. All nodes must start with the same ones.
    pub fn holding(values: impl IntoIterator<Item = (K, V)>) -> Self {
        let from_the_start = |(key, value)| (key, ((0, NodeId(0)), value));
        OperationMap { clock: 0, values: values.into_iter().map(from_the_start).collect() }
    }
}

impl<K: Value + Ord, V: Value> Layer for OperationMap<K, V> {
    type Implements = SharedMap<K, V>;
    type Uses = ReliableBroadcast<Set<K, V>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: request
    fn on_request(&mut self, request: MapRequest<K, V>, ctx: &mut Context<Self>) {
        match request {
            // ANCHOR: beside on request to read
            // A node reads its own copy.
            MapRequest::Read { key } => self.tell(key, ctx),

            // ANCHOR: beside on request to write
            // It broadcasts each new value, with a timestamp that no other update has.
            MapRequest::Set { key, value } => {
                self.clock += 1;
                let t = (self.clock, ctx.me);
                ctx.broadcast(Set { t, key, value });
            }
        }
    }
    // ANCHOR_END: request

    // ANCHOR: receive
    // ANCHOR: beside on delivering Set
    /// The broadcast delivers an update of any node, including this one.
    fn on_receive(
        &mut self,
        Deliver { msg: Set { t, key, value }, .. }: Deliver<Set<K, V>>,
        ctx: &mut Context<Self>,
    ) {
        self.clock = self.clock.max(t.0);
        let previous = self.values.get(&key);
        if previous.is_none_or(|(earlier, _)| *earlier < t) {
            self.values.insert(key.clone(), (t, value));
        }
        self.tell(key, ctx);
    }
    // ANCHOR_END: receive

    /// Crash-stop: a node that recovers is a new node.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

impl<K: Value + Ord, V: Value> OperationMap<K, V> {
    /// Tells the application the value of the key.
    fn tell(&self, key: K, ctx: &mut Context<Self>) {
        let value = self.values.get(&key).map(|(_, value)| value.clone());
        ctx.indicate(Holds { key, values: value.into_iter().collect() });
    }
}
