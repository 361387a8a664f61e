//! # Commit wait, and snapshots of several versions
//!
//! **Implements** [`Transactions`], in which each update uses the keys of its own node. **Uses**
//! [`ReliableLink`]s, for snapshots only.
//!
//! **Model**: asynchronous, crash-stop, any number of crashes; and clocks that return an
//! interval in which true time lies. Timers run at most 0.1% fast.
//!
//! **Guarantees**: the order of timestamps (`transactions::in_timestamp_order`) explains what
//! each transaction read; if an update ends before a transaction begins, it has the smaller
//! timestamp (`transactions::external_consistency`), whichever nodes they ran on, because
//! each timestamp is a moment of true time at which its transaction was open
//! (`transactions::stamped_while_open`); a snapshot of the future waits for its time
//! (`transactions::future_reads_wait`); and a transaction ends, unless its node or the home of
//! one of its keys crashes (`transactions::termination_at_homes`).
//!
//! **How it works**: an update that is ready to commit takes the latest time of the interval
//! as its timestamp. Then it waits, with its locks, until the earliest time of the interval
//! is past this timestamp. So true time is past the timestamp when the update ends, and every
//! transaction that starts later gets a greater one, without a message between the two. A
//! snapshot takes no lock. It reads the latest version of each key that is not later than its
//! own timestamp.
//!
//! **Source**: notes, section 8.2 (A36, A37); Corbett et al., *Spanner* (2012).
//!
//! **Departures**: the notes describe this in words. A node carries out one update at a time,
//! so it needs only one lock. It gives no timestamp that a snapshot has already passed, and a
//! snapshot waits for an update that has an earlier timestamp and has not ended. The node
//! measures the wait with its monotonic clock, and waits a thousandth longer, because this
//! clock may be fast.

/*
ANCHOR: pseudocode
initially
    committing ← none     -- the update that is in its commit wait
    last ← 0              -- the greatest timestamp used at this node

when an update holds its locks and is ready to commit
    (earliest, latest) ← now()              -- TrueTime
    at ← take_timestamp(latest)
    committing ← (update, at)
    wait_out(at − earliest)

function take_timestamp(latest)
    last ← max(latest, last + 1)            -- normally latest
    return last

function wait_out(width)
    start timer Waited for (width + 1) × 1.001

on timeout of Waited
    (update, at) ← committing
    committing ← none
    write(at, the writes of update)         -- they become visible
    tell the client that update has committed
    release_lock()
ANCHOR_END: pseudocode

ANCHOR: pseudocode_read
initially
    parked ← []           -- reads that are waiting for a commit

on receiving Read(op, at, keys) from reader
    last ← max(last, at)                    -- rule 1
    if committing ≠ none and its timestamp ≤ at
        add this Read to parked             -- rule 2
    else
        send Answer(op, read(at, keys)) to reader

function release_lock()
    empty parked, and handle each Read that was in it again
    let the next update take the lock
ANCHOR_END: pseudocode_read

ANCHOR: pseudocode_snapshot
initially
    reading ← {}          -- for each snapshot op, its time and its values

on request op to read a snapshot of keys
    at ← the time that the client names, or else now().latest
    wait until at ≤ now().latest  -- or updates would have to wait
    reading[op] ← (at, {})        -- without keys, it returns at once
    for each node that stores some of keys
        send Read(op, at, those keys) to node

on receiving Answer(op, values) from any node
    add values to reading[op]
    if reading[op] now covers all its keys
        remove it, and return Committed(its time, its values) to the client
ANCHOR_END: pseudocode_snapshot
*/

use crate::layer::*;
use crate::service::*;
use crate::spanner::Versions;
use crate::spanner::commands::Read;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Each node stores some of the keys, and carries out one update of them at a time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CommitWait {
    nodes: u32,
    /// The versions that have been committed at this node.
    versions: Versions,
    /// The greatest timestamp of an update or a snapshot at this node.
    last: Time,
    /// The updates that wait for the lock.
    queue: VecDeque<Update>,
    /// The update that has the lock, with its timestamp and the values that it read.
    committing: Option<(Update, Time, Read)>,
    /// The snapshots that wait for this update, each with its reader.
    parked: Vec<(NodeId, Question)>,
    /// As a reader: for each snapshot its time, the values so far, and the number of its keys.
    reading: BTreeMap<OpId, (Time, Read, usize)>,
    /// As a reader: the keys of the snapshots whose time has not come.
    future: BTreeMap<(Time, OpId), BTreeSet<Key>>,
}

/// An update that a client asked for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    op: OpId,
    reads: BTreeSet<Key>,
    writes: BTreeMap<Key, u64>,
}

/// A question for the values of some keys at a time.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Question {
    op: OpId,
    at: Time,
    keys: BTreeSet<Key>,
}

/// The messages between nodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet {
    /// A reader asks.
    Read(Question),
    /// A node answers with the values.
    Answer(OpId, Read),
}

/// The timer of the update that is committing, or else of the next snapshot of the future.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Waited;

impl CommitWait {
    /// Makes a node of a system of `nodes` nodes.
    pub fn new(nodes: u32) -> Self {
        assert!(nodes > 0, "the keys need at least one node");
        let (versions, queue) = (Versions::default(), VecDeque::new());
        let (parked, reading, future) = (Vec::new(), BTreeMap::new(), BTreeMap::new());
        CommitWait { nodes, versions, last: 0, queue, committing: None, parked, reading, future }
    }

    /// Returns the node that stores this key.
    pub fn home(&self, key: Key) -> NodeId {
        NodeId(u32::from(key) % self.nodes)
    }

    // ANCHOR: update
    // ANCHOR: beside when
    /// Gives a timestamp to the update that holds the lock, and waits until that time has passed.
    fn start_commit_wait(&mut self, update: Update, ctx: &mut Context<Self>) {
        let Reading { earliest, latest, .. } = ctx.clock();
        let at = self.take_timestamp(latest);
        let read = self.versions.read(at, update.reads.clone());
        self.committing = Some((update, at, read));
        Self::wait_out(at - earliest, ctx);
    }

    // ANCHOR: beside function take_timestamp
    /// Returns `latest`, or the next unused timestamp if this node has already got that far.
    fn take_timestamp(&mut self, latest: Time) -> Time {
        self.last = latest.max(self.last + 1);
        self.last
    }

    // ANCHOR: beside function wait_out
    /// Sets the timer for a tick more than `width`, plus 0.1% in case the timer runs fast.
    fn wait_out(width: Time, ctx: &mut Context<Self>) {
        let wait = width + 1;
        let wait = wait + wait / 1_000;
        ctx.set_timer(Waited, wait..wait + 1);
    }

    // ANCHOR: beside on timeout of Waited
    /// Commits the update when the wait is over: its writes become visible.
    fn commit(&mut self, ctx: &mut Context<Self>) {
        let Some((update, at, read)) = self.committing.take() else { return };
        self.versions.write(at, &update.writes);
        ctx.indicate(Return { op: update.op, result: TxResult::Committed { at, read } });
        self.release_lock(ctx);
    }
    // ANCHOR_END: update

    // ANCHOR: read
    // ANCHOR: beside on receiving Read
    /// Answers a snapshot's question for the values of some keys at the time `question.at`.
    fn on_read(&mut self, reader: NodeId, question: Question, ctx: &mut Context<Self>) {
        // Rule 1: later updates get greater timestamps.
        self.last = self.last.max(question.at);
        // Rule 2: an update that belongs in the snapshot must commit first.
        if self.committing.as_ref().is_some_and(|(_, at, _)| *at <= question.at) {
            self.parked.push((reader, question));
            return;
        }
        let values = self.versions.read(question.at, question.keys);
        ctx.send(reader, Packet::Answer(question.op, values));
    }

    // ANCHOR: beside function release_lock
    /// Resumes the reads that have waited for a commit, and then starts the next update.
    fn release_lock(&mut self, ctx: &mut Context<Self>) {
        for (reader, question) in std::mem::take(&mut self.parked) {
            self.on_read(reader, question, ctx);
        }
        self.prepare(ctx);
    }
    // ANCHOR_END: read

    /// Gives the lock to the next update, if it is free.
    fn prepare(&mut self, ctx: &mut Context<Self>) {
        if self.committing.is_some() {
            return;
        }
        let Some(update) = self.queue.pop_front() else { return };
        self.start_commit_wait(update, ctx);
    }

    // ANCHOR: snapshot
    // ANCHOR: beside on request op
    /// A client asks for a snapshot, of the present if it names no other time.
    fn snapshot(
        &mut self,
        op: OpId,
        keys: BTreeSet<Key>,
        at: Option<Time>,
        ctx: &mut Context<Self>,
    ) {
        let at = at.unwrap_or(ctx.clock().latest);
        if at > ctx.clock().latest {
            // `resume` calls this function again when the time has come.
            self.future.insert((at, op), keys);
            return self.resume(ctx);
        }
        self.reading.insert(op, (at, BTreeMap::new(), keys.len()));
        let mut homes: BTreeMap<NodeId, BTreeSet<Key>> = BTreeMap::new();
        for key in keys {
            homes.entry(self.home(key)).or_default().insert(key);
        }
        for (node, keys) in homes {
            ctx.send(node, Packet::Read(Question { op, at, keys }));
        }
        self.on_answer(op, Read::new(), ctx); // A snapshot without keys is already complete.
    }

    // ANCHOR: beside on receiving Answer
    /// A node has answered. The snapshot is complete when all keys have a value.
    fn on_answer(&mut self, op: OpId, values: Read, ctx: &mut Context<Self>) {
        let Some((_, read, how_many)) = self.reading.get_mut(&op) else { return };
        read.extend(values);
        if read.len() == *how_many
            && let Some((at, read, _)) = self.reading.remove(&op)
        {
            ctx.indicate(Return { op, result: TxResult::Committed { at, read } });
        }
    }
    // ANCHOR_END: snapshot

    /// Begins the snapshots whose time has come, and sets the timer for the next one, unless a
    /// commit wait is using it.
    fn resume(&mut self, ctx: &mut Context<Self>) {
        let now = ctx.clock().latest;
        while self.future.keys().next().is_some_and(|(at, _)| *at <= now) {
            let Some(((at, op), keys)) = self.future.pop_first() else { break };
            self.snapshot(op, keys, Some(at), ctx);
        }
        if let (None, Some((at, _))) = (&self.committing, self.future.keys().next()) {
            ctx.set_timer(Waited, at - now..at - now + 1);
        }
    }
}

impl Layer for CommitWait {
    type Implements = Transactions;
    type Uses = ReliableLink<Packet>;
    type Timer = Waited;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    /// The application asks for a transaction.
    fn on_request(&mut self, Invoke { op, call }: Invoke<Tx>, ctx: &mut Context<Self>) {
        match call {
            Tx::Update { reads, writes } => {
                if reads.iter().chain(writes.keys()).any(|&key| self.home(key) != ctx.me) {
                    return ctx.indicate(Return { op, result: TxResult::Aborted });
                }
                self.queue.push_back(Update { op, reads, writes });
                self.prepare(ctx);
            }
            Tx::Snapshot { keys, at } => self.snapshot(op, keys, at, ctx),
        }
    }

    /// A reader's question or a node's answer arrives.
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
        match msg {
            Packet::Read(question) => self.on_read(from, question, ctx),
            Packet::Answer(op, values) => self.on_answer(op, values, ctx),
        }
    }

    /// The timestamp is past at every node, so the update can commit; or a snapshot is due.
    fn on_timeout(&mut self, Waited: Waited, ctx: &mut Context<Self>) {
        self.commit(ctx);
        self.resume(ctx);
    }

    /// Crash-stop: a node that recovers is a new node.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
