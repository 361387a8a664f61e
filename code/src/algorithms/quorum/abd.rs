//! # The ABD register, one writer
//!
//! **Implements** [`Registers`]. **Uses** [`FairLossLink`].
//!
//! **Model**: fair-loss links, asynchronous, crash-recovery with stable storage; operations
//! end while a majority of the replicas is up.
//!
//! **Guarantees**: linearizability (`registers::linearizable`), if one node does all sets;
//! and termination (`registers::termination`): an operation ends if its node stays up and a
//! majority of the replicas is up in the end.
//!
//! **How it works**: the writer numbers its sets. A set ends when a majority of the replicas
//! has its value. A get asks all replicas, waits for a majority and chooses the newest
//! answer. Before it returns this value, a majority must have it, too, so the get sends it,
//! with its old timestamp, to the replicas that did not answer with it. So when an operation
//! has ended, its value is on a majority, and every later majority has a replica with this
//! value or a newer one.
//!
//! **Source**: notes, section 7.2, exercise 19 (A28); Attiya, Bar-Noy and Dolev (1995).
//!
//! **Departures**: a register that was never set has timestamp 0, and this is an answer like
//! any other; the solution in the notes ignores it. The writer's counter is on stable
//! storage, because the writer would start at 1 again after a crash. Clients repeat their
//! requests, because links lose packets. Without the write-back, this would be [quorum
//! reading](crate::quorum::Quorum) as in section 5.2.

/*
ANCHOR: pseudocode
initially
    phases ← {}                       -- the unfinished operations
initially, on stable storage
    last_set ← 0                      -- used by the single writer

on request to perform call, as a new operation op
    if call is Get(key)
        phases[op] ← Reading(key, {})
    else if call is Set(key, value)
        store last_set ← last_set + 1
        pair ← (stamp: last_set, value)
        phases[op] ← Writing(key, pair, {}, done)
    ask(op)

function ask(op)                      -- also on timeout of op
    if phases[op] is Reading(key, answers)
        send Get(op, key) to each replica not in answers
    else if phases[op] is Writing(key, pair, have_it, result)
        send Set(op, key, pair) to each replica not in have_it
    start timer for op                -- cancelled when op finishes
ANCHOR_END: pseudocode

ANCHOR: pseudocode_responses
on receiving Answer(op, pair) from sender
    if phases[op] is Reading(key, answers)
        answers[sender] ← pair
        if a majority of the replicas are in answers
            newest ← the pair in answers with the greatest stamp
            have_it ← the replicas that answered with newest.stamp
            if have_it is a majority
                remove op from phases, and return newest.value
            else                      -- phase 2: write back
                phases[op] ← Writing(key, newest, have_it, newest.value)
                ask(op)

on receiving Ok(op) from sender
    if phases[op] is Writing(key, pair, have_it, result)
        add sender to have_it
        if have_it is a majority
            remove op from phases, and return result
ANCHOR_END: pseudocode_responses

ANCHOR: pseudocode_replica
initially, on stable storage
    registers[key] ← (stamp: 0, value: none), for every key

on receiving Get(op, key) from client
    send Answer(op, registers[key]) to client

on receiving Set(op, key, pair) from client
    if pair.stamp > registers[key].stamp
        store registers[key] ← pair
    send Ok(op) to client             -- even if pair was older
ANCHOR_END: pseudocode_replica
*/

use super::replica::Replica;
use crate::layer::*;
use crate::quorum::majority;
use crate::service::*;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

// ANCHOR: packet
/// The number of a set, from 1; 0 if there was none.
pub type Timestamp = u64;

/// The value of a register, with the number of the set that wrote it.
pub type Stamped<V> = super::replica::Stamped<V, Timestamp>;

/// The messages between clients and replicas. Each names the operation that it belongs to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet<V> {
    /// Client to replica: what is the value of this register?
    Get(OpId, Key),
    /// Replica to client: this is the value.
    Answer(OpId, Stamped<V>),
    /// Client to replica: adopt this value, unless you have a newer one.
    Set(OpId, Key, Stamped<V>),
    /// Replica to client: I have that value, or a newer one.
    Ok(OpId),
}
// ANCHOR_END: packet

// ANCHOR: state
/// A register by ABD: before a get returns a value, a majority of the replicas has it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Abd<V> {
    replicas: BTreeSet<NodeId>,
    /// How long a client waits before it asks again.
    patience: Time,
    /// As a client: the operations that have not ended.
    phases: BTreeMap<OpId, Phase<V>>,
    /// As the writer: the number of the last set.
    last_set: Timestamp,
    replica: Replica<V, Timestamp>,
}
// ANCHOR_END: state

// ANCHOR: phase
/// The state of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
enum Phase<V> {
    /// Phase 1 of a get waits for `answers` from a majority.
    Reading { key: Key, answers: BTreeMap<NodeId, Stamped<V>> },
    /// A set, or phase 2 of a get, waits until a majority has `pair`, and then returns `result`.
    Writing { key: Key, pair: Stamped<V>, have_it: BTreeSet<NodeId>, result: RegisterResult<V> },
}
// ANCHOR_END: phase

/// The state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RegisterState<V> {
    last_set: Timestamp,
    registers: BTreeMap<Key, Stamped<V>>,
}

/// A change of the state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RegisterWrite<V> {
    /// The writer has used this number.
    Numbered(Timestamp),
    /// The replica adopts this value.
    Has(Key, Stamped<V>),
}

impl<V: Value> Abd<V> {
    /// Makes a node for these replicas. A client asks again after `patience`.
    pub fn new(replicas: impl IntoIterator<Item = NodeId>, patience: Time) -> Self {
        let (replicas, phases) = (BTreeSet::from_iter(replicas), BTreeMap::new());
        assert!(!replicas.is_empty(), "a register needs at least one replica");
        assert!(patience > 0, "with a patience of 0, no answer could arrive in time");
        Abd { replicas, patience, phases, last_set: 0, replica: Replica::empty() }
    }

    /// Gives a register a first value, with timestamp 0.
    pub fn holding(mut self, key: Key, value: V) -> Self {
        self.replica.at_first.insert(key, Stamped { stamp: 0, value: Some(value) });
        self
    }

    // ANCHOR: answer
    // ANCHOR: beside on receiving Answer
    /// Phase 1 of a get: a replica has answered. A majority of answers is enough to go on.
    fn on_answer(&mut self, from: NodeId, op: OpId, pair: Stamped<V>, ctx: &mut Context<Self>) {
        let enough = self.majority();
        let Some(Phase::Reading { key, answers }) = self.phases.get_mut(&op) else { return };
        answers.insert(from, pair);
        if answers.len() < enough {
            return;
        }
        let newest = answers.values().max_by_key(|answer| answer.stamp);
        let newest = newest.cloned().unwrap_or_default();
        answers.retain(|_, answer| answer.stamp == newest.stamp);
        let have_it: BTreeSet<_> = answers.keys().copied().collect();
        let result = RegisterResult::Got(newest.value.clone());
        if have_it.len() >= enough {
            self.end(op, result, ctx);
        } else {
            let key = *key;
            self.phases.insert(op, Phase::Writing { key, pair: newest, have_it, result });
            self.ask(op, ctx);
        }
    }
    // ANCHOR_END: answer

    // ANCHOR: on_ok
    // ANCHOR: beside on receiving Ok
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
    // ANCHOR_END: on_ok

    /// Ends the operation, and returns its result.
    fn end(&mut self, op: OpId, result: RegisterResult<V>, ctx: &mut Context<Self>) {
        self.phases.remove(&op);
        ctx.cancel_timer(op);
        ctx.indicate(Return { op, result });
    }

    // ANCHOR: ask
    // ANCHOR: beside function ask
    /// Sends the operation's question or value to all replicas that have not answered yet.
    fn ask(&self, op: OpId, ctx: &mut Context<Self>) {
        let Some(phase) = self.phases.get(&op) else { return };
        for &node in &self.replicas {
            match phase {
                Phase::Reading { key, answers } if !answers.contains_key(&node) => {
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
    // ANCHOR_END: ask

    fn majority(&self) -> usize {
        majority(self.replicas.len())
    }

    // ANCHOR: on_set
    // ANCHOR: beside on receiving Set
    /// At a replica: a client sets a register, or writes back the value that it has read.
    fn on_set(
        &mut self,
        from: NodeId,
        op: OpId,
        (key, pair): (Key, Stamped<V>),
        ctx: &mut Context<Self>,
    ) {
        if self.replica.take_if_newer(key, &pair) {
            ctx.store(RegisterWrite::Has(key, pair));
        }
        ctx.send(from, Packet::Ok(op));
    }
    // ANCHOR_END: on_set
}

impl<V: Value> Layer for Abd<V> {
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
        let phase = match call {
            RegisterOp::Get(key) => Phase::Reading { key, answers: BTreeMap::new() },
            RegisterOp::Set(key, value) => {
                self.last_set += 1;
                ctx.store(RegisterWrite::Numbered(self.last_set));
                let pair = Stamped { stamp: self.last_set, value: Some(value) };
                Phase::Writing { key, pair, have_it: BTreeSet::new(), result: RegisterResult::Done }
            }
        };
        self.phases.insert(op, phase);
        self.ask(op, ctx);
    }
    // ANCHOR_END: request

    // ANCHOR: receive
    /// A packet arrives at a replica or at a client.
    fn on_receive(
        &mut self,
        Deliver { from, msg: packet }: Deliver<Packet<V>>,
        ctx: &mut Context<Self>,
    ) {
        match packet {
            // ANCHOR: beside on receiving Get
            Packet::Get(op, key) => ctx.send(from, Packet::Answer(op, self.replica.read(key))),
            Packet::Set(op, key, pair) => self.on_set(from, op, (key, pair), ctx),
            Packet::Answer(op, pair) => self.on_answer(from, op, pair, ctx),
            Packet::Ok(op) => self.on_ok(from, op, ctx),
        }
    }
    // ANCHOR_END: receive

    /// Some replicas have not answered in time, so the client asks them again.
    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        self.ask(op, ctx);
    }

    /// A node recovers with its registers and its counter. It forgets its open operations.
    fn on_recovery(fresh: Self, stored: RegisterState<V>, _: &mut Context<Self>) -> Self {
        let replica = Replica { registers: stored.registers, ..fresh.replica };
        Abd { last_set: stored.last_set, replica, ..fresh }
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
            RegisterWrite::Numbered(stamp) => self.last_set = stamp,
            RegisterWrite::Has(key, pair) => {
                self.registers.insert(key, pair);
            }
        }
    }
}
