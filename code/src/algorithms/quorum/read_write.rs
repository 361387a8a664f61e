//! # Quorum reads and writes, and read repair
//!
//! **Implements** [`Registers`]. **Uses** [`FairLossLink`].
//!
//! **Model**: fair-loss links, asynchronous, crash-recovery with stable storage. Sets
//! end while `w` of the `n` replicas are up, gets while `r` are.
//!
//! **Guarantees**: read-after-write (`quorums::read_after_write`), if `r + w > n`; termination
//! (`registers::termination`), here for quorums that are majorities; and, with read repair, that
//! it repairs (`quorums::repaired`). It is *not* linearizable: see section 7.2. A get returns
//! the value with the greatest timestamp, so a client that sets without reading may never see its set.
//!
//! **How it works**: a set gets a timestamp and goes to all replicas; it is over when `w`
//! of them have acknowledged it. A get asks all replicas; it is over when `r` have
//! answered, and returns the value with the greatest timestamp. Read repair: the client
//! then sends that value, *with its original timestamp*, to the replicas that answered
//! with an older one or did not answer.
//!
//! **Source**: notes, section 5.2 (A19, A20); DeCandia et al. (2007).
//!
//! **Departures**: the notes have this in words only, and do not say where timestamps
//! come from. Here they are those of a Lamport clock that each client keeps on disk: the
//! number of a set is greater than all that the client has used or read. Requests are
//! repeated, since links lose packets; repairs are not.

/*
ANCHOR: pseudocode
initially
    phases ← {}                       -- the unfinished operations
initially, on stable storage
    clock ← 0                         -- a Lamport clock

on request to perform call, as a new operation op
    if call is Get(key)
        phases[op] ← Reading(key, {})
    else if call is Set(key, value)
        store clock ← clock + 1
        pair ← (stamp: (clock, me), value)
        phases[op] ← Writing(key, pair, {})
    ask(op)

function ask(op)                      -- also on timeout of op
    if phases[op] is Reading(key, answers)
        send Get(op, key) to each replica not in answers
    else if phases[op] is Writing(key, pair, have_it)
        send Set(op, key, pair) to each replica not in have_it
    start timer for op                -- cancelled when op finishes
ANCHOR_END: pseudocode

ANCHOR: pseudocode_responses
on receiving Ok(op) from sender
    if phases[op] is Writing(key, pair, have_it)
        add sender to have_it
        if have_it has w members
            remove op from phases, and return done

on receiving Answer(op, pair) from sender
    if phases[op] is Reading(key, answers)
        answers[sender] ← pair
        if answers has r entries
            newest ← the pair in answers with the greatest stamp
            store clock ← max(clock, the number in newest.stamp)
            remove op from phases, and return newest.value
ANCHOR_END: pseudocode_responses

ANCHOR: pseudocode_repair
function repair(op, key, newest)      -- called when a read has finished
    for each replica
        if it has not answered, or its stamp is less than newest.stamp
            send Set(op, key, newest) to it     -- once, without waiting
ANCHOR_END: pseudocode_repair
*/

use super::replica::Replica;
pub use super::replica::Stamped;
use crate::facts::FactValue;
use crate::layer::*;
use crate::quorum::majority;
use crate::service::*;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// A Lamport timestamp: the number of a set, and the name of the client to break ties. The first
/// number is 1.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Timestamp(pub u64, pub u32);

/// A packet between a client and a replica. An answer names the operation that it answers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet<V> {
    /// A client asks for the value of a register.
    Get(OpId, Key),
    /// A replica returns its value.
    Answer(OpId, Stamped<V>),
    /// A client asks a replica to store this value, unless it has a newer one.
    Set(OpId, Key, Stamped<V>),
    /// A replica has stored that value, or has a newer one.
    Ok(OpId),
}

// ANCHOR: state
/// Quorum reads and writes: an operation waits for some of the replicas, not for all of them. Any
/// node can be a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Quorum<V> {
    replicas: BTreeSet<NodeId>,
    /// How many replicas must acknowledge a set: `w`.
    write: usize,
    /// How many replicas must answer a get: `r`.
    read: usize,
    /// After how long a client repeats its requests.
    patience: Time,
    /// Whether clients do read repair.
    repairs: bool,
    /// As a client: the operations that have not ended.
    phases: BTreeMap<OpId, Phase<V>>,
    /// As a client: the greatest number that it has used or read.
    clock: u64,
    replica: Replica<V, Timestamp>,
}
// ANCHOR_END: state

// ANCHOR: phase
/// The state of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
enum Phase<V> {
    /// A get, with the answers that have arrived.
    Reading { key: Key, answers: BTreeMap<NodeId, Stamped<V>> },
    /// A set, with the replicas that have acknowledged it.
    Writing { key: Key, pair: Stamped<V>, have_it: BTreeSet<NodeId> },
}
// ANCHOR_END: phase

/// The state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RegisterState<V> {
    clock: u64,
    registers: BTreeMap<Key, Stamped<V>>,
}

/// A change of the state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RegisterWrite<V> {
    /// The client has used or read this number.
    Clock(u64),
    /// The replica has this value now.
    Has(Key, Stamped<V>),
}

impl<V: Value> Quorum<V> {
    /// Makes a node for these replicas, with majorities as quorums. A client asks again after
    /// `patience`.
    pub fn new(replicas: impl IntoIterator<Item = NodeId>, patience: Time) -> Self {
        let replicas: BTreeSet<_> = replicas.into_iter().collect();
        assert!(!replicas.is_empty(), "a register needs at least one replica");
        assert!(patience > 0, "with a patience of 0, no answer could arrive in time");
        let enough = majority(replicas.len());
        let phases = BTreeMap::new();
        let (write, read, replica) = (enough, enough, Replica::empty());
        Quorum { replicas, write, read, patience, repairs: false, phases, clock: 0, replica }
    }

    /// A set waits for `w` replicas, and a get for `r`. Panics if there are fewer replicas.
    pub fn with_quorums(self, w: usize, r: usize) -> Self {
        let n = self.replicas.len();
        assert!(w <= n && r <= n, "quorums of w = {w} and r = {r} need more than {n} replicas");
        Quorum { write: w, read: r, ..self }
    }

    /// Turns on read repair.
    pub fn with_read_repair(self) -> Self {
        Quorum { repairs: true, ..self }
    }

    /// Gives a register a first value.
    pub fn holding(mut self, key: Key, value: V, stamp: Timestamp) -> Self {
        self.replica.at_first.insert(key, Stamped { stamp, value: Some(value) });
        self
    }

    // ANCHOR: ok
    // ANCHOR: beside on receiving Ok
    /// A replica has acknowledged a set, which ends if enough of them have.
    fn on_ok(&mut self, from: NodeId, op: OpId, ctx: &mut Context<Self>) {
        let Some(Phase::Writing { have_it, .. }) = self.phases.get_mut(&op) else { return };
        have_it.insert(from);
        if have_it.len() >= self.write {
            self.end(op, RegisterResult::Done, ctx);
        }
    }
    // ANCHOR_END: ok

    // ANCHOR: answer
    // ANCHOR: beside on receiving Answer
    /// A replica has answered a get, which ends if enough of them have.
    fn on_answer(&mut self, from: NodeId, op: OpId, pair: Stamped<V>, ctx: &mut Context<Self>) {
        let Some(Phase::Reading { key, answers }) = self.phases.get_mut(&op) else { return };
        answers.insert(from, pair);
        if answers.len() < self.read {
            return;
        }
        let (key, answers) = (*key, answers.clone());
        let newest = answers.values().max_by_key(|answer| answer.stamp);
        let newest = newest.cloned().unwrap_or_default();
        if newest.stamp.0 > self.clock {
            self.clock = newest.stamp.0;
            ctx.store(RegisterWrite::Clock(self.clock));
        }
        self.end(op, RegisterResult::Got(newest.value.clone()), ctx);
        if self.repairs {
            self.repair(op, key, &newest, &answers, ctx);
        }
    }
    // ANCHOR_END: answer

    // ANCHOR: repair
    // ANCHOR: beside function repair
    /// Read repair: sends the newest value to every replica that has not answered with it.
    fn repair(
        &self,
        op: OpId,
        key: Key,
        newest: &Stamped<V>,
        answers: &BTreeMap<NodeId, Stamped<V>>,
        ctx: &mut Context<Self>,
    ) {
        for &node in &self.replicas {
            if answers.get(&node).is_none_or(|answer| answer.stamp < newest.stamp) {
                ctx.send(node, Packet::Set(op, key, newest.clone()));
            }
        }
    }
    // ANCHOR_END: repair

    // ANCHOR: ask
    // ANCHOR: beside function ask
    /// Asks all replicas that have not answered this operation yet.
    fn ask(&self, op: OpId, ctx: &mut Context<Self>) {
        let Some(phase) = self.phases.get(&op) else { return };
        for &node in &self.replicas {
            match phase {
                Phase::Reading { key, answers } if !answers.contains_key(&node) => {
                    ctx.send(node, Packet::Get(op, *key));
                }
                Phase::Writing { key, pair, have_it } if !have_it.contains(&node) => {
                    ctx.send(node, Packet::Set(op, *key, pair.clone()));
                }
                _ => {}
            }
        }
        ctx.set_timer(op, self.patience..self.patience + 1);
    }
    // ANCHOR_END: ask

    /// Ends the operation, and returns its result to the application.
    fn end(&mut self, op: OpId, result: RegisterResult<V>, ctx: &mut Context<Self>) {
        self.phases.remove(&op);
        ctx.cancel_timer(op);
        ctx.indicate(Return { op, result });
    }

    // ANCHOR: replica
    // ANCHOR: beside on receiving Set
    /// A replica stores a value if it is newer than its own, and acknowledges it in any case.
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
    // ANCHOR_END: replica
}

impl<V: Value> Layer for Quorum<V> {
    type Implements = Registers<V>;
    type Uses = FairLossLink<Packet<V>>;
    type Timer = OpId;
    type Stable = RegisterState<V>;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    // ANCHOR: request
    // ANCHOR: beside on request to perform
    /// The application sets a register, or gets its value.
    fn on_request(&mut self, Invoke { op, call }: Invoke<RegisterOp<V>>, ctx: &mut Context<Self>) {
        let phase = match call {
            RegisterOp::Get(key) => Phase::Reading { key, answers: BTreeMap::new() },
            RegisterOp::Set(key, value) => {
                self.clock += 1;
                ctx.store(RegisterWrite::Clock(self.clock));
                let stamp = Timestamp(self.clock, ctx.me.0);
                let pair = Stamped { stamp, value: Some(value) };
                Phase::Writing { key, pair, have_it: BTreeSet::new() }
            }
        };
        self.phases.insert(op, phase);
        self.ask(op, ctx);
    }
    // ANCHOR_END: request

    // ANCHOR: receive
    /// A packet arrives, at a replica or at a client.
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

    /// Some replicas have not answered: asks them again.
    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        self.ask(op, ctx);
    }

    /// A replica keeps its registers, and a client its clock. Operations are forgotten.
    fn on_recovery(fresh: Self, stored: RegisterState<V>, _: &mut Context<Self>) -> Self {
        let replica = Replica { registers: stored.registers, ..fresh.replica };
        Quorum { clock: stored.clock, replica, ..fresh }
    }

    /// The values of its registers.
    fn facts(&self) -> Vec<Fact> {
        let fact = |(key, pair): (&Key, &Stamped<V>)| Fact {
            name: format!("register {key}").into(),
            value: FactValue::Text(format!("{:?}, {:?}", pair.value, pair.stamp)),
        };
        self.replica.registers.iter().map(fact).collect()
    }
}

impl<V> Default for RegisterState<V> {
    fn default() -> Self {
        RegisterState { clock: 0, registers: BTreeMap::new() }
    }
}

impl<V: Value> Stable for RegisterState<V> {
    type Change = RegisterWrite<V>;
    fn apply(&mut self, step: RegisterWrite<V>) {
        match step {
            RegisterWrite::Clock(number) => self.clock = number,
            RegisterWrite::Has(key, pair) => {
                self.registers.insert(key, pair);
            }
        }
    }
}
