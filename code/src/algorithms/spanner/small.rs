//! # A small Spanner
//!
//! **Implements** [`Transactions`]. **Uses** [`Shards`]: for each of two shards a
//! [`FifoTotalOrderBroadcast`] of its own, such as Raft.
//!
//! **Model**: crash-stop, with any crashes that the broadcasts tolerate; clocks that return an interval
//! in which true time lies, and timers that run at most 0.1% fast. If the node of a transaction crashes
//! after a shard has voted yes, this shard stays in doubt, as in any two-phase commit.
//!
//! **Guarantees**: the order of timestamps (`transactions::in_timestamp_order`) explains what
//! each transaction read; if an update ends before a transaction begins, it has the smaller
//! timestamp (`transactions::external_consistency`), because each timestamp is a moment of
//! true time at which its transaction was open (`transactions::stamped_while_open`);
//! together, this is strict serializability. A transaction ends
//! (`transactions::termination_unless_in_doubt`), unless its node crashes or a shard is in doubt.
//!
//! **How it works**: every node has a replica of every shard, which carries out the commands
//! of the shard in their order. The node that is asked for a transaction coordinates it.
//! *Two-phase locking*: it locks all keys in all shards. An older transaction takes locks
//! away from younger ones, and a younger one waits for older ones (wound-wait), so there is
//! no circle of waiting transactions. *Two-phase commit*: each shard in which the transaction
//! still has its locks votes with a timestamp greater than any before. The transaction takes
//! the greatest of them, and one that is not past yet. After the *commit wait*, it commits
//! and releases its locks. A snapshot takes no lock. It reads the replica at its own node, as
//! soon as every later commit there must have a greater timestamp.
//!
//! **Source**: notes, section 8.2; Corbett et al., *Spanner* (2012), section 4; Rosenkrantz,
//! Stearns and Lewis (1978) for wound-wait.
//!
//! **Departures**: locks are part of the replicated state, while in Spanner only the leader
//! of a shard has them. The coordinator is one node, while Spanner's is a replicated shard,
//! too. A transaction names all keys that it will read and write at the start. Any node may
//! abort a [`Stalled`] transaction, while Spanner's leaders time out clients without keepalives.

/*
ANCHOR: pseudocode_locks
-- At every replica of a shard. A transaction tx is named by its age.
initially
    versions ← {}
    last ← 0              -- the greatest timestamp used in this shard
    parts ← {}            -- for each open tx: (reads, writes, state)

on delivering Lock(tx, reads, writes) by the shard's total order broadcast
    for each younger victim in state Holds that conflicts with tx
        remove victim from parts, and report Wounded(victim)
    parts[tx] ← (reads, writes, Waits)

function grant()                  -- runs after every command
    for each tx in state Waits, oldest first
        if not must_wait(tx)
            parts[tx].state ← Holds
            report Locked(tx, the newest values of parts[tx].reads)

function must_wait(tx)
    return whether tx conflicts with a transaction
        that is older, or is not in state Waits
ANCHOR_END: pseudocode_locks

ANCHOR: pseudocode_commit
on delivering Prepare(tx, at)
    if tx is in parts, in state Holds
        last ← max(at, last + 1)
        parts[tx].state ← Prepared(last)
        report Vote(tx, last)
    else
        report Vote(tx, none)

on delivering End(tx, at)         -- at = none means abort
    if tx is in parts and at ≠ none
        write(at, parts[tx].writes)
        last ← max(last, at)
    remove tx from parts, and report Ended(tx)
ANCHOR_END: pseudocode_commit

ANCHOR: pseudocode_coordinator
initially
    updates ← {}          -- the open transactions that I coordinate

on request op to update(reads, writes)
    tx ← (now().latest, me, op)
    add tx to updates
    broadcast Lock(tx, its keys there) in each shard that tx uses
                          -- without keys, it uses the first shard

-- The reports come from my own replicas, and count if tx is in updates.
on Locked(tx, values) from all shards of tx
    broadcast Prepare(tx, now().latest) in each of them
ANCHOR_END: pseudocode_coordinator

ANCHOR: pseudocode_vote
on Vote(tx, a timestamp) from all shards of tx
    (earliest, latest) ← now()
    updates[tx].at ← max(latest, the timestamps of the votes)
    start timer Waited(tx) for (updates[tx].at + 1 − earliest) × 1.001
    when it expires, broadcast End(tx, updates[tx].at) in each shard of tx

on Ended(tx) from all shards of tx
    return Committed(updates[tx].at, the values read) to the client
    remove tx from updates

on Wounded(tx) or Vote(tx, none) from any shard
    broadcast End(tx, none) in each shard of tx
    remove tx from updates, and return Aborted to the client
ANCHOR_END: pseudocode_vote

ANCHOR: pseudocode_snapshot
initially
    snapshots ← {}

on request op to read a snapshot of keys
    at ← the time that the client names, or else now().latest
    wait until at ≤ now().latest  -- or updates would have to wait
    broadcast Pass(at) in each shard of keys where my replica has last < at
    snapshots[op] ← (at, keys)

function answer()                 -- runs after every request and command
    for each (at, keys) in snapshots
        if is_past(at, key) for each key, at my replica of its shard
            remove it, and return Committed(at, read(at, keys))

function is_past(at, key)
    return last ≥ at, and no part that writes key
        is in a state Prepared(t) with t ≤ at

on delivering Pass(at) by the shard's total order broadcast
    last ← max(last, at)
ANCHOR_END: pseudocode_snapshot
*/

use crate::facts::FactValue;
use crate::layer::*;
use crate::service::*;
use crate::spanner::Versions;
pub use crate::spanner::commands::Update;
use crate::spanner::commands::{Age, Command, Part, Read, State, shard};
use crate::spanner::orphans::Stalled;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The state of a shard, the same at all its replicas.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Replica {
    versions: Versions,
    /// The greatest timestamp that this shard has given or shown.
    last: Time,
    /// The transactions that have not ended.
    parts: BTreeMap<Age, Part>,
}

/// Whether two transactions need the same lock: one writes a key that the other reads or writes.
fn conflict(one: &Part, other: &Part) -> bool {
    let reads = |one: &Part, other: &Part| one.reads.iter().any(|k| other.writes.contains_key(k));
    let both = one.writes.keys().any(|key| other.writes.contains_key(key));
    both || reads(one, other) || reads(other, one)
}

impl Replica {
    // ANCHOR: locks
    /// Takes the locks that a transaction needs away from younger transactions, unless these have
    /// already voted yes.
    fn wound(&mut self, tx: Age, part: &Part) -> Vec<Age> {
        let mut wounded = Vec::new();
        for (&victim, other) in self.parts.range(tx..) {
            if other.state == State::Holds && conflict(other, part) {
                wounded.push(victim);
            }
        }
        self.parts.retain(|age, _| !wounded.contains(age));
        wounded
    }

    // ANCHOR: beside function grant
    /// Grants locks to waiting transactions, the oldest first, and returns what each one reads.
    fn grant(&mut self) -> Vec<(Age, Read)> {
        let mut granted = Vec::new();
        for (&tx, part) in &self.parts {
            if part.state == State::Waits && !self.must_wait(tx, part) {
                granted.push((tx, self.versions.read(Time::MAX, part.reads.clone())));
            }
        }
        for (tx, _) in &granted {
            self.parts.entry(*tx).and_modify(|part| part.state = State::Holds);
        }
        granted
    }

    // ANCHOR: beside function must_wait
    /// Whether another transaction holds a lock that `tx` needs, or is older and waits for it.
    fn must_wait(&self, tx: Age, part: &Part) -> bool {
        self.parts.iter().any(|(&age, other)| {
            let is_ahead = age < tx || other.state != State::Waits;
            is_ahead && conflict(other, part)
        })
    }
    // ANCHOR_END: locks

    // ANCHOR: commit
    // ANCHOR: beside on delivering Prepare
    /// Phase 1: the shard votes yes with a timestamp, if the transaction still has its locks.
    fn prepare(&mut self, tx: Age, at: Time) -> Option<Time> {
        let part = self.parts.get_mut(&tx).filter(|part| part.state == State::Holds)?;
        self.last = at.max(self.last + 1);
        part.state = State::Prepared(self.last);
        Some(self.last)
    }

    // ANCHOR: beside on delivering End
    /// Phase 2: the writes become visible if the transaction commits. Its locks are released.
    fn end(&mut self, tx: Age, at: Option<Time>) {
        if let (Some(part), Some(at)) = (self.parts.remove(&tx), at) {
            self.versions.write(at, &part.writes);
            self.last = self.last.max(at);
        }
    }
    // ANCHOR_END: commit

    // ANCHOR: is_past
    // ANCHOR: beside function is_past
    /// Whether all later writes of the key will have a timestamp greater than `at`.
    fn is_past(&self, at: Time, key: &Key) -> bool {
        let is_later = |part: &Part| match part.state {
            State::Prepared(prepared) => prepared > at,
            State::Waits | State::Holds => true,
        };
        let mut writers = self.parts.values().filter(|part| part.writes.contains_key(key));
        self.last >= at && writers.all(is_later)
    }
    // ANCHOR_END: is_past
}

/// A node. It has a replica of both shards, and coordinates the transactions of its clients.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct SmallSpanner {
    shards: BTreeMap<Shard, Replica>,
    /// The updates that this node coordinates.
    updates: BTreeMap<Age, Update>,
    /// The snapshots that clients have asked for, with their times and keys.
    snapshots: BTreeMap<OpId, (Time, BTreeSet<Key>)>,
}

/// The timer of a transaction that waits for its timestamp, or is stalled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Waited(Age);

impl SmallSpanner {
    /// Makes a node, for any number of nodes.
    pub fn new() -> Self {
        SmallSpanner::default()
    }

    /// Returns the parts of all open transactions at this node's replicas.
    fn parts(&self) -> impl Iterator<Item = (Shard, Age, &Part)> {
        let shards = self.shards.iter();
        shards.flat_map(|(&here, it)| it.parts.iter().map(move |(&tx, part)| (here, tx, part)))
    }

    /// Sends a command to these shards.
    fn tell(shards: &BTreeSet<Shard>, command: &Command, ctx: &mut Context<Self>) {
        for &shard in shards {
            ctx.request((shard, Broadcast { msg: command.clone() }));
        }
    }

    // ANCHOR: coordinator
    // ANCHOR: beside on request op
    /// Two-phase locking: the update asks for all its locks.
    fn begin(
        &mut self,
        op: OpId,
        reads: &BTreeSet<Key>,
        writes: &BTreeMap<Key, u64>,
        ctx: &mut Context<Self>,
    ) {
        let tx = Age { began: ctx.clock().latest, node: ctx.me, op };
        let mut shards: BTreeSet<_> =
            reads.iter().chain(writes.keys()).copied().map(shard).collect();
        if shards.is_empty() {
            shards.insert(Shard::First); // Even an update without keys needs a timestamp.
        }
        for &here in &shards {
            let mut reads = reads.clone();
            let mut writes = writes.clone();
            reads.retain(|&key| shard(key) == here);
            writes.retain(|&key, _| shard(key) == here);
            ctx.request((here, Broadcast { msg: Command::Lock(tx, reads, writes) }));
        }
        self.updates.insert(tx, Update { shards, ..Update::default() });
    }

    // ANCHOR: beside on Locked
    /// It has its locks at that shard. When it has all of them, phase 1: asks for votes.
    fn on_locked(&mut self, here: Shard, tx: Age, read: Read, ctx: &mut Context<Self>) {
        let Some(update) = self.updates.get_mut(&tx) else { return };
        update.read.extend(read);
        update.locked.insert(here);
        if update.locked == update.shards {
            Self::tell(&update.shards, &Command::Prepare(tx, ctx.clock().latest), ctx);
        }
    }
    // ANCHOR_END: coordinator

    // ANCHOR: vote
    // ANCHOR: beside on Vote
    /// A shard votes. After the last yes, the update gets a timestamp, and waits until it is past.
    fn on_vote(&mut self, here: Shard, tx: Age, vote: Option<Time>, ctx: &mut Context<Self>) {
        let Some(at) = vote else { return self.abort(tx, ctx) };
        let Some(update) = self.updates.get_mut(&tx) else { return };
        update.votes.insert(here, at);
        if update.votes.len() == update.shards.len() {
            let Reading { earliest, latest, .. } = ctx.clock();
            update.at = update.votes.values().copied().max().unwrap_or(0).max(latest);
            let wait = update.at + 1 - earliest;
            let wait = wait + wait / 1_000;
            ctx.set_timer(Waited(tx), wait..wait + 1);
        }
    }

    // ANCHOR: beside on Ended
    /// The update has committed in a shard. It ends when it has committed in all its shards.
    fn on_end(&mut self, here: Shard, tx: Age, ctx: &mut Context<Self>) {
        let Some(update) = self.updates.get_mut(&tx) else { return };
        update.committed.insert(here);
        if update.committed == update.shards
            && let Some(Update { at, read, .. }) = self.updates.remove(&tx)
        {
            ctx.indicate(Return { op: tx.op, result: TxResult::Committed { at, read } });
        }
    }

    // ANCHOR: beside on Wounded
    /// A shard has taken the locks of an update away, so the update aborts in all shards.
    fn abort(&mut self, tx: Age, ctx: &mut Context<Self>) {
        if let Some(update) = self.updates.remove(&tx) {
            Self::tell(&update.shards, &Command::End(tx, None), ctx);
            ctx.indicate(Return { op: tx.op, result: TxResult::Aborted });
        }
    }
    // ANCHOR_END: vote

    // ANCHOR: snapshot
    // ANCHOR: beside on request op
    /// Asks the shards of a snapshot to pass its time, once this time has come.
    fn snapshot(
        &mut self,
        op: OpId,
        keys: BTreeSet<Key>,
        at: Option<Time>,
        ctx: &mut Context<Self>,
    ) {
        let now = ctx.clock().latest;
        let at = at.unwrap_or(now);
        if at > now {
            ctx.set_timer(Waited(Age { began: at, node: ctx.me, op }), at - now..at - now + 1);
        } else {
            let mut behind: BTreeSet<_> = keys.iter().copied().map(shard).collect();
            behind.retain(|&here| self.shards.entry(here).or_default().last < at);
            Self::tell(&behind, &Command::Pass(at), ctx);
        }
        self.snapshots.insert(op, (at, keys));
    }

    // ANCHOR: beside function answer
    /// Answers all snapshots whose time is past in all their shards.
    fn answer(&mut self, ctx: &mut Context<Self>) {
        let shards = &self.shards;
        self.snapshots.retain(|&op, (at, keys)| {
            if !keys.iter().all(|k| shards.get(&shard(*k)).is_some_and(|it| it.is_past(*at, k))) {
                return true;
            }
            let read = |&key: &Key| shards[&shard(key)].versions.read(*at, [key]);
            let read = keys.iter().flat_map(read).collect();
            ctx.indicate(Return { op, result: TxResult::Committed { at: *at, read } });
            false
        });
    }
    // ANCHOR_END: snapshot
}

impl Layer for SmallSpanner {
    type Implements = Transactions;
    type Uses = Shards<Command>;
    type Timer = Waited;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    /// The application asks for a transaction.
    fn on_request(&mut self, Invoke { op, call }: Invoke<Tx>, ctx: &mut Context<Self>) {
        match call {
            Tx::Update { reads, writes } => self.begin(op, &reads, &writes, ctx),
            Tx::Snapshot { keys, at } => self.snapshot(op, keys, at, ctx),
        }
        self.answer(ctx);
    }

    /// A replica carries out a command. The coordinator of the transaction continues with it.
    fn on_receive(
        &mut self,
        (here, Deliver { from, msg: command }): (Shard, Deliver<Command>),
        ctx: &mut Context<Self>,
    ) {
        let stalled = Stalled::among(self.parts(), conflict);
        let replica = self.shards.entry(here).or_default();
        match command {
            // ANCHOR: on_lock
            // ANCHOR: beside on delivering Lock
            Command::Lock(tx, reads, writes) => {
                let part = Part { reads, writes, state: State::Waits };
                let wounded = replica.wound(tx, &part);
                replica.parts.insert(tx, part);
                wounded.into_iter().for_each(|tx| self.abort(tx, ctx));
            }
            // ANCHOR_END: on_lock
            Command::Prepare(tx, at) => {
                let vote = replica.prepare(tx, at);
                self.on_vote(here, tx, vote, ctx);
            }
            Command::End(tx, None) if from != tx.node => {
                if replica.parts.get(&tx).is_some_and(|part| !part.is_prepared()) {
                    replica.end(tx, None);
                    self.abort(tx, ctx);
                }
            }
            Command::End(tx, at) => {
                replica.end(tx, at);
                self.on_end(here, tx, ctx);
            }
            // ANCHOR: pass
            // ANCHOR: beside on delivering Pass
            Command::Pass(at) => replica.last = replica.last.max(at),
            // ANCHOR_END: pass
        }
        for (tx, read) in self.shards.entry(here).or_default().grant() {
            self.on_locked(here, tx, read, ctx);
        }
        Stalled::among(self.parts(), conflict).watch(&stalled, Waited, ctx);
        self.answer(ctx);
    }

    /// Another coordinator is suspected, or the commit wait is over, or a snapshot is due.
    fn on_timeout(&mut self, Waited(tx): Waited, ctx: &mut Context<Self>) {
        if tx.node != ctx.me {
            for (here, orphan, _) in self.parts().filter(|it| it.1.node == tx.node) {
                ctx.request((here, Broadcast { msg: Command::End(orphan, None) }));
            }
        } else if let Some(update) = self.updates.get(&tx) {
            Self::tell(&update.shards, &Command::End(tx, Some(update.at)), ctx);
        } else if let Some((at, keys)) = self.snapshots.remove(&tx.op) {
            self.snapshot(tx.op, keys, Some(at), ctx);
        }
    }

    /// Crash-stop: a node that recovers is a new node.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }

    /// The coordinators whose decisions its replicas wait for.
    fn facts(&self) -> Vec<Fact> {
        let nodes = self.parts().filter(|it| it.2.is_prepared()).map(|it| it.1.node.to_string());
        vec![Fact { name: "prepared for".into(), value: FactValue::List(nodes.collect()) }]
    }
}
