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
-- Replicas, reads and phase 2 are as with a single writer, but stamps
-- are pairs (number, node), and ask(op) ignores the value in Reading.

initially, on stable storage
    last_set ← 0                 -- the greatest number this node has used

on request to write value to key, as a new operation op
    phases[op] ← Reading(key, value, {})    -- phase 1, as for a read
    ask(op)

on receiving Answer(op, pair) from sender
    if phases[op] is Reading(key, value, answers), for a write
        answers[sender] ← pair
        if a majority of the replicas are in answers
            number ← the greatest number among the stamps in answers
            store last_set ← max(number, last_set) + 1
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

/// The state of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
enum Phase<V> {
    /// Phase 1 waits for answers. These have arrived. A set already has its value.
    Reading(Key, Option<V>, BTreeMap<NodeId, Stamped<V>>),
    /// Phase 2 waits until a majority has the value. These replicas have it.
    Writing(Key, Stamped<V>, BTreeSet<NodeId>, RegisterResult<V>),
}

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
    /// Phase 1 of gets and sets: a replica has answered. A majority of answers is enough to go on.
    fn on_answer(&mut self, from: NodeId, op: OpId, pair: Stamped<V>, ctx: &mut Context<Self>) {
        let enough = self.majority();
        let Some(Phase::Reading(key, value, answers)) = self.phases.get_mut(&op) else { return };
        answers.insert(from, pair);
        if answers.len() < enough {
            return;
        }
        let newest = answers.values().max_by_key(|answer| answer.stamp);
        let newest = newest.cloned().unwrap_or_default();
        let has_it = |(_, answer): &(&NodeId, &Stamped<V>)| answer.stamp == newest.stamp;
        let have_it: BTreeSet<_> = answers.iter().filter(has_it).map(|(node, _)| *node).collect();
        let (key, value) = (*key, value.clone());
        if value.is_some() {
            let number = newest.stamp.0.max(self.last_set) + 1;
            self.last_set = number;
            ctx.store(RegisterWrite::Numbered(number));
            let pair = Stamped { stamp: Timestamp(number, ctx.me.0), value };
            let phase = Phase::Writing(key, pair, BTreeSet::new(), RegisterResult::Done);
            self.phases.insert(op, phase);
            self.ask(op, ctx);
        } else if have_it.len() >= enough {
            self.end(op, RegisterResult::Got(newest.value), ctx);
        } else {
            let result = RegisterResult::Got(newest.value.clone());
            self.phases.insert(op, Phase::Writing(key, newest, have_it, result));
            self.ask(op, ctx);
        }
    }
    // ANCHOR_END: answer

    /// A replica has acknowledged a value: the operation ends when a majority has it.
    fn on_ok(&mut self, from: NodeId, op: OpId, ctx: &mut Context<Self>) {
        let enough = self.majority();
        let Some(Phase::Writing(_, _, have_it, result)) = self.phases.get_mut(&op) else { return };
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
                Phase::Reading(key, _, answers) if !answers.contains_key(&node) => {
                    ctx.send(node, Packet::Get(op, *key));
                }
                Phase::Writing(key, pair, have_it, _) if !have_it.contains(&node) => {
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

    /// The application sets a register or gets its value.
    fn on_request(&mut self, Invoke { op, call }: Invoke<RegisterOp<V>>, ctx: &mut Context<Self>) {
        let phase = match call {
            RegisterOp::Get(key) => Phase::Reading(key, None, BTreeMap::new()),
            RegisterOp::Set(key, value) => Phase::Reading(key, Some(value), BTreeMap::new()),
        };
        self.phases.insert(op, phase);
        self.ask(op, ctx);
    }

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
