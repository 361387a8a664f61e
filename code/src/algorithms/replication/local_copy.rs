//! # A copy at every node
//!
//! **Implements** [`Registers`]. **Uses** [`ReliableLink`].
//!
//! **Model**: asynchronous, crash-stop; any number of crashes.
//!
//! **Guarantees**: an operation returns at once (`registers::returns_at_once`), whichever
//! other nodes can be reached; and convergence (`registers::convergence_without_crash`): when
//! all updates have arrived, all nodes give the same answers, if no node crashes. It is not
//! linearizable.
//!
//! **How it works**: a node reads and writes its own copy, and sends each write to the other
//! nodes. They take it over if it is the newest that they know: the last writer wins.
//!
//! **Source**: notes, section 7.3 (optimistic replication, as in the calendar of the
//! lecture); last writer wins is A18.
//!
//! **Departures**: the notes show what such a store does, but not how.

/*
ANCHOR: pseudocode
initially
    time ← 0                     -- a Lamport clock
    copy ← {}                    -- copy[key] = (stamp, value)

on request to read key
    return the value in copy[key], or none

on request to write value to key
    time ← time + 1
    send Update(key, (time, me), value) to every other node
    adopt(key, (time, me), value)

on receiving Update(key, stamp, value)
    adopt(key, stamp, value)

function adopt(key, stamp, value)          -- last writer wins
    time ← max(time, the number in stamp)
    if key is not in copy, or stamp > copy[key].stamp
        copy[key] ← (stamp, value)
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::service::*;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A Lamport timestamp, with the name of the writer.
pub type Timestamp = (u64, NodeId);

/// A store in which each node reads and writes its own copy.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LocalCopy<V> {
    nodes: u32,
    /// The Lamport clock.
    time: u64,
    copy: BTreeMap<Key, (Timestamp, V)>,
}

/// A write, as the other nodes learn of it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Update<V> {
    key: Key,
    stamp: Timestamp,
    value: V,
}

impl<V: Value> LocalCopy<V> {
    /// Makes a node of a system of `nodes` nodes.
    pub fn new(nodes: u32) -> Self {
        LocalCopy { nodes, time: 0, copy: BTreeMap::new() }
    }

    /// Gives a register a first value.
    pub fn holding(mut self, key: Key, value: V) -> Self {
        self.copy.insert(key, ((0, NodeId(0)), value));
        self
    }

    // ANCHOR: take_over
    // ANCHOR: beside function adopt
    /// Adopts a write, unless the copy has one with a greater timestamp.
    fn adopt(&mut self, Update { key, stamp, value }: Update<V>) {
        self.time = self.time.max(stamp.0);
        if self.copy.get(&key).is_none_or(|(known, _)| stamp > *known) {
            self.copy.insert(key, (stamp, value));
        }
    }
    // ANCHOR_END: take_over
}

impl<V: Value> Layer for LocalCopy<V> {
    type Implements = Registers<V>;
    type Uses = ReliableLink<Update<V>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: handlers
    /// Answers from this node's copy at once. A set is also sent to the other nodes.
    fn on_request(&mut self, Invoke { op, call }: Invoke<RegisterOp<V>>, ctx: &mut Context<Self>) {
        let result = match call {
            // ANCHOR: beside on request to read
            RegisterOp::Get(key) => {
                RegisterResult::Got(self.copy.get(&key).map(|(_, value)| value.clone()))
            }
            // ANCHOR: beside on request to write
            RegisterOp::Set(key, value) => {
                self.time += 1;
                let update = Update { key, stamp: (self.time, ctx.me), value };
                let me = ctx.me;
                for node in NodeId::all(self.nodes).filter(|&node| node != me) {
                    ctx.send(node, update.clone());
                }
                self.adopt(update);
                RegisterResult::Done
            }
        };
        ctx.indicate(Return { op, result });
    }

    // ANCHOR: beside on receiving Update
    /// A write of another node arrives.
    fn on_receive(
        &mut self,
        Deliver { msg: update, .. }: Deliver<Update<V>>,
        _: &mut Context<Self>,
    ) {
        self.adopt(update);
    }
    // ANCHOR_END: handlers

    /// Crash-stop: a node that recovers is a new node.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }

    /// It must be built for all nodes.
    fn fits_among(&self, nodes: u32) -> bool {
        self.nodes == nodes
    }
}
