//! ABD with many writers: every operation queries a majority, then propagates a version to one.
//! A set propagates a tag above all that it saw, and a get the newest version that it saw.

use distsys::layer::*;
use distsys::quorum::majority;
use distsys::service::*;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// Orders the sets of a register. The name of the operation breaks ties, even across crashes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Tag {
    counter: u64,
    op: OpId,
}

/// A value with the tag of its set.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Version<V> {
    tag: Tag,
    value: V,
}

/// A register that was never set has no tag, which is less than every tag.
fn tag_of<V>(version: Option<&Version<V>>) -> Option<Tag> {
    version.map(|version| version.tag)
}

/// The request and the reply of each of the two rounds.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Message<V> {
    Query(OpId, Key),
    Report(OpId, Option<Version<V>>),
    Update(OpId, Key, Version<V>),
    Updated(OpId),
}

/// The registers of a replica, on stable storage and mirrored in memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Table<V>(BTreeMap<Key, Version<V>>);

impl<V> Default for Table<V> {
    fn default() -> Self {
        Table(BTreeMap::new())
    }
}

impl<V: Value> Stable for Table<V> {
    type Change = (Key, Version<V>);
    fn apply(&mut self, (key, version): Self::Change) {
        self.0.insert(key, version);
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Round<V> {
    /// `write` is the value of a set, and none for a get.
    Query {
        write: Option<V>,
        newest: Option<Version<V>>,
    },
    Update {
        version: Version<V>,
        result: RegisterResult<V>,
    },
}

/// An open operation, with the replicas that have replied in its current round.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Task<V> {
    key: Key,
    round: Round<V>,
    heard: BTreeSet<NodeId>,
}

/// A node, which is both a client and a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Abd<V> {
    replicas: BTreeSet<NodeId>,
    patience: Time,
    table: Table<V>,
    tasks: BTreeMap<OpId, Task<V>>,
}

impl<V: Value> Abd<V> {
    /// Makes a node for these replicas, which repeats its requests after `patience`.
    pub fn new(replicas: impl IntoIterator<Item = NodeId>, patience: Time) -> Self {
        let replicas = replicas.into_iter().collect();
        Abd { replicas, patience, table: Table::default(), tasks: BTreeMap::new() }
    }

    fn begin(&mut self, op: OpId, key: Key, round: Round<V>, ctx: &mut Context<Self>) {
        self.tasks.insert(op, Task { key, round, heard: BTreeSet::new() });
        self.poll(op, ctx);
    }

    /// Sends the request of the current round to the replicas that still owe a reply.
    fn poll(&self, op: OpId, ctx: &mut Context<Self>) {
        let Some(task) = self.tasks.get(&op) else { return };
        let request = match &task.round {
            Round::Query { .. } => Message::Query(op, task.key),
            Round::Update { version, .. } => Message::Update(op, task.key, version.clone()),
        };
        for &replica in self.replicas.difference(&task.heard) {
            ctx.send(replica, request.clone());
        }
        ctx.set_timer(op, self.patience..self.patience + MILLIS);
    }

    fn finish(&mut self, op: OpId, result: RegisterResult<V>, ctx: &mut Context<Self>) {
        self.tasks.remove(&op);
        ctx.cancel_timer(op);
        ctx.indicate(Return { op, result });
    }

    fn on_report(
        &mut self,
        from: NodeId,
        op: OpId,
        seen: Option<Version<V>>,
        ctx: &mut Context<Self>,
    ) {
        let Some(task) = self.tasks.get_mut(&op) else { return };
        let Round::Query { write, newest } = &mut task.round else { return };
        if tag_of(seen.as_ref()) > tag_of(newest.as_ref()) {
            *newest = seen;
        }
        task.heard.insert(from);
        if task.heard.len() < majority(self.replicas.len()) {
            return;
        }
        let (version, result) = match (write.take(), newest.take()) {
            (Some(value), newest) => {
                let counter = newest.map_or(0, |version| version.tag.counter) + 1;
                (Version { tag: Tag { counter, op }, value }, RegisterResult::Done)
            }
            (None, Some(newest)) => (newest.clone(), RegisterResult::Got(Some(newest.value))),
            // Never set, so there is nothing to write back.
            (None, None) => return self.finish(op, RegisterResult::Got(None), ctx),
        };
        let key = task.key;
        self.begin(op, key, Round::Update { version, result }, ctx);
    }

    /// The acknowledgement promises that the disk has this version or a newer one.
    fn on_update(
        &mut self,
        from: NodeId,
        op: OpId,
        key: Key,
        version: Version<V>,
        ctx: &mut Context<Self>,
    ) {
        if Some(version.tag) > tag_of(self.table.0.get(&key)) {
            self.table.apply((key, version.clone()));
            ctx.store((key, version));
        }
        ctx.send(from, Message::Updated(op));
    }

    fn on_updated(&mut self, from: NodeId, op: OpId, ctx: &mut Context<Self>) {
        let Some(task) = self.tasks.get_mut(&op) else { return };
        let Round::Update { result, .. } = &task.round else { return };
        task.heard.insert(from);
        if task.heard.len() >= majority(self.replicas.len()) {
            let result = result.clone();
            self.finish(op, result, ctx);
        }
    }
}

impl<V: Value> Layer for Abd<V> {
    type Implements = Registers<V>;
    type Uses = FairLossLink<Message<V>>;
    type Timer = OpId;
    type Stable = Table<V>;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_request(&mut self, Invoke { op, call }: Invoke<RegisterOp<V>>, ctx: &mut Context<Self>) {
        let (key, write) = match call {
            RegisterOp::Get(key) => (key, None),
            RegisterOp::Set(key, value) => (key, Some(value)),
        };
        self.begin(op, key, Round::Query { write, newest: None }, ctx);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message<V>>, ctx: &mut Context<Self>) {
        match msg {
            Message::Query(op, key) => {
                ctx.send(from, Message::Report(op, self.table.0.get(&key).cloned()));
            }
            Message::Report(op, seen) => self.on_report(from, op, seen, ctx),
            Message::Update(op, key, version) => self.on_update(from, op, key, version, ctx),
            Message::Updated(op) => self.on_updated(from, op, ctx),
        }
    }

    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        self.poll(op, ctx);
    }

    fn on_recovery(fresh: Self, table: Table<V>, _: &mut Context<Self>) -> Self {
        Abd { table, ..fresh }
    }
}
