//! # Map CRDT by states
//!
//! **Implements** [`SharedMap`]. **Uses** [`BestEffortBroadcast`].
//!
//! **Model**: asynchronous, crash-stop.
//!
//! **Guarantees**: convergence (`shared_map::convergence_without_crash`), if no node crashes:
//! in the end, all nodes hold the same values; no creation (`shared_map::no_creation`): a
//! node holds only values that were set; no return of overwritten values
//! (`shared_map::overwritten`): if a node saw a value when it set the key again, the old
//! value does not win.
//!
//! **How it works**: a node that sets a key changes its own copy at once, and broadcasts all
//! of it. A node that receives a copy merges it with its own: for each key, the value with
//! the greatest timestamp wins. Messages may be lost if later ones arrive, and they may
//! arrive twice or in any order.
//!
//! **Source**: notes, section 8.1 (A32), slide "State-based map CRDT"; Shapiro et al. 2011.
//!
//! **Departures**: `values` is a map from the key to the rest of the triple, because there is
//! at most one triple for each key. The notes do not say how timestamps are made. Here, they
//! come from a Lamport clock, which merging raises. A node may receive its own state, and
//! merging it changes nothing.

/*
ANCHOR: pseudocode
initially
    clock ← 0
    values ← {}                   -- for each key, a pair (t, value)

on request to read key
    return the value in values[key], or none

on request to write value to key
    clock ← clock + 1
    values[key] ← ((clock, me), value)
    broadcast values by best-effort broadcast

on delivering other by best-effort broadcast
    values ← merge(values, other)
    clock ← max(clock, the greatest time in values)

function merge(one, other)
    merged ← a copy of one
    for each key with a pair (t, value) in other
        if key is not in merged or merged[key].t < t
            merged[key] ← (t, value)
    return merged
ANCHOR_END: pseudocode
*/

use crate::crdt::Timestamp;
use crate::layer::*;
use crate::service::shared_data::{Holds, MapRequest, SharedMap};
use crate::service::{BestEffortBroadcast, Deliver};
use std::collections::BTreeMap;

/// For each key, its value and the timestamp of that value.
pub type Values<K, V> = BTreeMap<K, (Timestamp, V)>;

/// A map CRDT whose replicas exchange their states and merge them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StateMap<K: Ord, V> {
    /// The greatest time of all timestamps so far.
    clock: u64,
    values: Values<K, V>,
}

impl<K: Ord, V> StateMap<K, V> {
    /// Makes an empty map.
    #[expect(clippy::new_without_default, reason = "layers are built with `new`")]
    pub const fn new() -> Self {
        StateMap { clock: 0, values: BTreeMap::new() }
    }
}

// ANCHOR: merge
// ANCHOR: beside function merge
/// Merges two states: for each key, the value with the greater timestamp wins.
pub fn merge<K: Ord, V>(one: Values<K, V>, other: Values<K, V>) -> Values<K, V> {
    let mut merged = one;
    for (key, (t, value)) in other {
        if merged.get(&key).is_none_or(|(earlier, _)| *earlier < t) {
            merged.insert(key, (t, value));
        }
    }
    merged
}
// ANCHOR_END: merge

impl<K: Value + Ord, V: Value> Layer for StateMap<K, V> {
    type Implements = SharedMap<K, V>;
    type Uses = BestEffortBroadcast<Values<K, V>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: handlers
    fn on_request(&mut self, request: MapRequest<K, V>, ctx: &mut Context<Self>) {
        match request {
            // ANCHOR: beside on request to read
            // A node reads its own copy.
            MapRequest::Read { key } => self.tell(key, ctx),

            // ANCHOR: beside on request to write
            // It changes its own copy at once, and then broadcasts all of it.
            MapRequest::Set { key, value } => {
                self.clock += 1;
                let t = (self.clock, ctx.me);
                self.values.insert(key.clone(), (t, value));
                self.tell(key, ctx);
                ctx.broadcast(self.values.clone());
            }
        }
    }

    // ANCHOR: beside on delivering other
    /// The state of a node arrives. It may be an old one, or one of this node itself.
    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Values<K, V>>, ctx: &mut Context<Self>) {
        let before = self.values.clone();
        self.values = merge(before.clone(), msg);
        // The next write must beat every value that this node holds.
        let latest = self.values.values().map(|((time, _), _)| *time).max();
        self.clock = self.clock.max(latest.unwrap_or(0));
        self.tell_changes(&before, ctx);
    }
    // ANCHOR_END: handlers

    /// Crash-stop: a node that recovers is a new node.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

impl<K: Value + Ord, V: Value> StateMap<K, V> {
    /// Tells the application each value that differs from the state `before`.
    fn tell_changes(&self, before: &Values<K, V>, ctx: &mut Context<Self>) {
        for (key, entry) in &self.values {
            if before.get(key) != Some(entry) {
                self.tell(key.clone(), ctx);
            }
        }
    }

    /// Tells the application the value of the key.
    fn tell(&self, key: K, ctx: &mut Context<Self>) {
        let value = self.values.get(&key).map(|(_, value)| value.clone());
        ctx.indicate(Holds { key, values: value.into_iter().collect() });
    }
}
