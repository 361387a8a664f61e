//! # The ABD register, many writers
//!
//! **Implements** [`Registers`]. **Uses** [`FairLossLink`].
//!
//! **Model**: fair-loss links, asynchronous, crash-recovery with stable storage; operations
//! end while a majority of the replicas is up.
//!
//! **Guarantees**: linearizability (`registers::linearizable`), whichever nodes set; and
//! termination (`registers::termination`): an operation ends if its node stays up and a
//! majority of the replicas is up in the end.
//!
//! **How it works**: a get works as with [one writer](crate::quorum::Abd). A set first asks a
//! majority for its timestamps. Its own timestamp is the greatest number plus one, and the
//! name of its node, which breaks ties. So a set that begins after another has ended has a
//! greater timestamp.
//!
//! **Source**: notes, section 7.2 (A29); Lynch and Shvartsman (1997).
//!
//! **Departures**: the notes describe the algorithm in words. A node may have several sets in
//! flight, or may recover from a crash, and must not use a number twice, so it stores the
//! greatest one.

/*
ANCHOR: pseudocode
initially, on stable storage
    last_set ← 0                 -- the greatest number this node has used

on request to perform call, as a new operation op
    phases[op] ← Reading(call, {})     -- for a Set too
    ask(op)

on receiving Answer(op, pair) from sender
    if phases[op] is Reading(call, answers)
        answers[sender] ← pair
        if a majority of the replicas are in answers
            newest ← the pair in answers with the greatest stamp
            if call is Get(key)
                write back newest, as with a single writer
            else if call is Set(key, value)
                write_after(newest.stamp, op, key, value)

function write_after(stamp, op, key, value)
    store last_set ← max(the number in stamp, last_set) + 1
    pair ← (stamp: (last_set, me), value)
    phases[op] ← Writing(key, pair, {}, done)
    ask(op)
ANCHOR_END: pseudocode
*/

use super::read_write::{Packet, Stamped, Timestamp};
use super::replica::Replica;
use crate::layer::*;
use crate::quorum::majority;
use crate::service::*;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// A register by ABD for many writers: a set first asks a majority for the latest timestamp.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AbdMultiWriter<V> {
    replicas: BTreeSet<NodeId>,
    /// How long a client waits before it asks again.
    patience: Time,
    /// As a client: the operations that have not ended.
    phases: BTreeMap<OpId, Phase<V>>,
    /// The greatest number that this node has given to a set.
    last_set: u64,
    replica: Replica<V, Timestamp>,
}

// ANCHOR: phase
/// The state of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
enum Phase<V> {
    /// Phase 1 of a get or a set waits for `answers` from a majority.
    Reading { call: RegisterOp<V>, answers: BTreeMap<NodeId, Stamped<V>> },
    /// Phase 2 waits until a majority has `pair`, and then returns `result`.
    Writing { key: Key, pair: Stamped<V>, have_it: BTreeSet<NodeId>, result: RegisterResult<V> },
}
// ANCHOR_END: phase

/// The state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RegisterState<V> {
    last_set: u64,
    registers: BTreeMap<Key, Stamped<V>>,
}

/// A change of the state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RegisterWrite<V> {
    /// A set has used this number.
    Numbered(u64),
    /// The replica adopts this value.
    Has(Key, Stamped<V>),
}

impl<V: Value> AbdMultiWriter<V> {
    /// Makes a node for these replicas. A client asks again after `patience`.
    pub fn new(replicas: impl IntoIterator<Item = NodeId>, patience: Time) -> Self {
        let (replicas, phases) = (BTreeSet::from_iter(replicas), BTreeMap::new());
        assert!(!replicas.is_empty(), "a register needs at least one replica");
        assert!(patience > 0, "with a patience of 0, no answer could arrive in time");
        AbdMultiWriter { replicas, patience, phases, last_set: 0, replica: Replica::empty() }
    }

    // ANCHOR: answer
    // ANCHOR: beside on receiving Answer
    /// Phase 1 of gets and sets: a replica has answered. A majority of answers is enough to go on.
    fn on_answer(&mut self, from: NodeId, op: OpId, pair: Stamped<V>, ctx: &mut Context<Self>) {
        let enough = self.majority();
        let Some(Phase::Reading { call, answers }) = self.phases.get_mut(&op) else { return };
        answers.insert(from, pair);
        if answers.len() < enough {
            return;
        }
        let newest = answers.values().max_by_key(|answer| answer.stamp);
        let newest = newest.cloned().unwrap_or_default();
        match call.clone() {
            RegisterOp::Get(key) => {
                answers.retain(|_, answer| answer.stamp == newest.stamp);
                let have_it = answers.keys().copied().collect();
                self.write_back(op, key, newest, have_it, ctx);
            }
            RegisterOp::Set(key, value) => self.write_after(newest.stamp, op, key, value, ctx),
        }
    }

    // ANCHOR: beside function write_after
    /// Phase 2 of a set: writes the value with an unused timestamp that is greater than `stamp`.
    fn write_after(
        &mut self,
        stamp: Timestamp,
        op: OpId,
        key: Key,
        value: V,
        ctx: &mut Context<Self>,
    ) {
        let number = stamp.0.max(self.last_set) + 1;
        self.last_set = number;
        ctx.store(RegisterWrite::Numbered(number));
        let pair = Stamped { stamp: Timestamp(number, ctx.me.0), value: Some(value) };
        let result = RegisterResult::Done;
        self.phases.insert(op, Phase::Writing { key, pair, have_it: BTreeSet::new(), result });
        self.ask(op, ctx);
    }
    // ANCHOR_END: answer

    /// Phase 2 of a get: returns the value once a majority has it.
    fn write_back(
        &mut self,
        op: OpId,
        key: Key,
        pair: Stamped<V>,
        have_it: BTreeSet<NodeId>,
        ctx: &mut Context<Self>,
    ) {
        let result = RegisterResult::Got(pair.value.clone());
        if have_it.len() >= self.majority() {
            self.end(op, result, ctx);
        } else {
            self.phases.insert(op, Phase::Writing { key, pair, have_it, result });
            self.ask(op, ctx);
        }
    }

    /// A replica has acknowledged a value: the operation ends when a majority has it.
    fn on_ok(&mut self, from: NodeId, op: OpId, ctx: &mut Context<Self>) {
        let enough = self.majority();
        let Some(Phase::Writing { have_it, result, .. }) = self.phases.get_mut(&op) else { return };
        have_it.insert(from);
        if have_it.len() >= enough {
            let result = result.clone();
            self.end(op, result, ctx);
        }
    }

    /// Ends the operation, and returns its result.
    fn end(&mut self, op: OpId, result: RegisterResult<V>, ctx: &mut Context<Self>) {
        self.phases.remove(&op);
        ctx.cancel_timer(op);
        ctx.indicate(Return { op, result });
    }

    /// Sends the operation's question or value to all replicas that have not answered yet.
    fn ask(&self, op: OpId, ctx: &mut Context<Self>) {
        let Some(phase) = self.phases.get(&op) else { return };
        for &node in &self.replicas {
            match phase {
                Phase::Reading { call, answers } if !answers.contains_key(&node) => {
                    let (RegisterOp::Get(key) | RegisterOp::Set(key, _)) = call;
                    ctx.send(node, Packet::Get(op, *key));
                }
                Phase::Writing { key, pair, have_it, .. } if !have_it.contains(&node) => {
                    ctx.send(node, Packet::Set(op, *key, pair.clone()));
                }
                _ => {}
            }
        }
        ctx.set_timer(op, self.patience..self.patience + 1);
    }

    fn majority(&self) -> usize {
        majority(self.replicas.len())
    }
}

impl<V: Value> Layer for AbdMultiWriter<V> {
    type Implements = Registers<V>;
    type Uses = FairLossLink<Packet<V>>;
    type Timer = OpId;
    type Stable = RegisterState<V>;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    // ANCHOR: request
    // ANCHOR: beside on request to perform
    /// The application sets a register or gets its value.
    fn on_request(&mut self, Invoke { op, call }: Invoke<RegisterOp<V>>, ctx: &mut Context<Self>) {
        self.phases.insert(op, Phase::Reading { call, answers: BTreeMap::new() });
        self.ask(op, ctx);
    }
    // ANCHOR_END: request

    /// A packet arrives at a replica or at a client.
    fn on_receive(
        &mut self,
        Deliver { from, msg: packet }: Deliver<Packet<V>>,
        ctx: &mut Context<Self>,
    ) {
        match packet {
            Packet::Get(op, key) => ctx.send(from, Packet::Answer(op, self.replica.read(key))),
            Packet::Set(op, key, pair) => {
                if self.replica.take_if_newer(key, &pair) {
                    ctx.store(RegisterWrite::Has(key, pair));
                }
                ctx.send(from, Packet::Ok(op));
            }
            Packet::Answer(op, pair) => self.on_answer(from, op, pair, ctx),
            Packet::Ok(op) => self.on_ok(from, op, ctx),
        }
    }

    /// Some replicas have not answered in time, so the client asks them again.
    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        self.ask(op, ctx);
    }

    /// A node recovers with its registers and its counter. It forgets its open operations.
    fn on_recovery(fresh: Self, stored: RegisterState<V>, _: &mut Context<Self>) -> Self {
        let replica = Replica { registers: stored.registers, ..fresh.replica };
        AbdMultiWriter { last_set: stored.last_set, replica, ..fresh }
    }
}

impl<V> Default for RegisterState<V> {
    fn default() -> Self {
        RegisterState { last_set: 0, registers: BTreeMap::new() }
    }
}

impl<V: Value> Stable for RegisterState<V> {
    type Change = RegisterWrite<V>;
    fn apply(&mut self, step: RegisterWrite<V>) {
        match step {
            RegisterWrite::Numbered(number) => self.last_set = number,
            RegisterWrite::Has(key, pair) => {
                self.registers.insert(key, pair);
            }
        }
    }
}
