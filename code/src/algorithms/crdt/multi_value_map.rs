//! # Multi-value map CRDT
//!
//! **Implements** [`SharedMap`]. **Uses** [`CausalBroadcast`].
//!
//! **Model**: asynchronous, crash-stop; any number of crashes. The broadcast must deliver a node's
//! own messages at once, so that each change sees the one before.
//!
//! **Guarantees**: convergence (`shared_map::convergence`): in the end, all correct nodes
//! hold the same values; no creation (`shared_map::no_creation`): a node holds only values
//! that were set; no return of overwritten values (`shared_map::overwritten`): the values
//! that a node saw when it set the key again are gone; all concurrent values
//! (`shared_map::all_kept`): a value that no update has replaced is held.
//!
//! **How it works**: a node that sets a key says which values the new one replaces: those
//! that it holds at this time, named by their timestamps. Values that it does not know stay
//! beside the new one, until a node that has all of them sets the key again.
//!
//! **Source**: notes, section 8.1 (A33), which is exercise 22.
//!
//! **Departures**: from [the map by operations](super::operation_map): the message names the
//! values that it replaces, a key holds a set of values, and the broadcast is causal, so that
//! a value arrives before the message that replaces it.

/*
ANCHOR: pseudocode
initially
    clock ← 0
    values[key] ← {} for every key        -- a set of pairs (t, value)

on request to read key
    return all values in values[key]

on request to write value to key
    clock ← clock + 1
    t ← (clock, me)
    replaces ← the timestamps in values[key]
    broadcast Set(t, replaces, key, value) by causal broadcast

on delivering Set(t, replaces, key, value) by causal broadcast
    clock ← max(clock, t.time)
    remove from values[key] every pair whose timestamp is in replaces
    add (t, value) to values[key]
ANCHOR_END: pseudocode
*/

use crate::crdt::Timestamp;
use crate::layer::*;
use crate::service::shared_data::{Holds, MapRequest, SharedMap};
use crate::service::{CausalBroadcast, Deliver};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

// ANCHOR: state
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
// ANCHOR_END: state

impl<K: Ord, V> MultiValueMap<K, V> {
    /// Makes an empty map.
    #[expect(clippy::new_without_default, reason = "layers are built with `new`")]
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

    // ANCHOR: handlers
    fn on_request(&mut self, request: MapRequest<K, V>, ctx: &mut Context<Self>) {
        match request {
            // ANCHOR: beside on request to read
            // A node reads its own copy.
            MapRequest::Read { key } => self.tell(key, ctx),
            // ANCHOR: beside on request to write
            // A new value replaces all values that this node has for the key.
            MapRequest::Set { key, value } => {
                self.clock += 1;
                let t = (self.clock, ctx.me);
                let replaces =
                    self.values.get(&key).into_iter().flatten().map(|(&t, _)| t).collect();
                ctx.broadcast(Set { t, replaces, key, value });
            }
        }
    }

    // ANCHOR: beside on delivering Set
    /// The broadcast delivers an update of any node, including this one.
    fn on_receive(
        &mut self,
        Deliver { msg: Set { t, replaces, key, value }, .. }: Deliver<Set<K, V>>,
        ctx: &mut Context<Self>,
    ) {
        self.clock = self.clock.max(t.0);
        let values = self.values.entry(key.clone()).or_default();
        values.retain(|earlier, _| !replaces.contains(earlier));
        values.insert(t, value);
        self.tell(key, ctx);
    }
    // ANCHOR_END: handlers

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
