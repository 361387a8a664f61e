//! Change-feed replication: each replica numbers its changes, and the others pull them in pages.
//! Hybrid logical clocks pick the winner of a key; remote changes are indicated late, in batches.

use distsys::layer::*;
use distsys::replication::register::Register;
use distsys::service::*;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The most changes in one packet.
const PAGE_SIZE: usize = 48;
/// How long remote changes are collected before the application hears of them.
const NOTIFY_DELAY: Time = 1500 * MILLIS;

/// A position in the feed of one replica. The first change has position 1.
type Position = u64;

/// Orders all writes: by hybrid time, and then by writer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Stamp {
    time: Time,
    writer: NodeId,
}

/// One write. A removal has no value, and is kept like any other write.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Version<V> {
    stamp: Stamp,
    value: Option<V>,
}

/// The winning version of a key, and its place in the local feed.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Row<V> {
    position: Position,
    version: Version<V>,
}

/// All rows. This is also the feed, compacted to the last change of each key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Table<K, V>(BTreeMap<K, Row<V>>);

impl<K, V> Default for Table<K, V> {
    fn default() -> Self {
        Table(BTreeMap::new())
    }
}

impl<K: Value + Ord, V: Value> Stable for Table<K, V> {
    type Change = (K, Row<V>);

    fn apply(&mut self, (key, row): Self::Change) {
        self.0.insert(key, row);
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Message<K, V> {
    /// The sender has stored the receiver's feed up to here, and asks for the rest.
    Pull { after: Position },
    /// The next changes, up to `through`; `more` says that the feed goes on.
    Page { changes: Vec<(K, Version<V>)>, through: Position, more: bool },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Alarm {
    Poll,
    Notify,
}

/// A replica. `R` only names the type of the values.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AntiEntropy<K, R: Register> {
    /// How far each feed has been read. After a crash, they are read from the start again.
    cursors: BTreeMap<NodeId, Position>,
    poll_interval: Time,
    /// A copy of the stable storage.
    table: Table<K, R::Written>,
    /// The last position in the local feed.
    head: Position,
    /// The hybrid clock: at least the time of every stored version.
    clock: Time,
    /// Keys whose value the application may not know yet.
    unreported: BTreeSet<K>,
}

impl<K: Value + Ord, R: Register> AntiEntropy<K, R> {
    /// A replica that polls the other `replicas` about once in `every`.
    pub fn new(replicas: impl IntoIterator<Item = NodeId>, every: Time) -> Self {
        AntiEntropy {
            cursors: replicas.into_iter().map(|node| (node, 0)).collect(),
            poll_interval: every,
            table: Table::default(),
            head: 0,
            clock: 0,
            unreported: BTreeSet::new(),
        }
    }

    fn version(&self, key: &K) -> Option<&Version<R::Written>> {
        self.table.0.get(key).map(|row| &row.version)
    }

    /// Stores a version at the end of the local feed.
    fn append(&mut self, key: K, version: Version<R::Written>, ctx: &mut Context<Self>) {
        self.head += 1;
        let change = (key, Row { position: self.head, version });
        self.table.apply(change.clone());
        ctx.store(change);
    }

    /// Adopts a remote version if it wins. It joins the local feed, so it outlives its writer.
    fn absorb(&mut self, key: K, version: Version<R::Written>, ctx: &mut Context<Self>) {
        self.clock = self.clock.max(version.stamp.time);
        let current = self.version(&key);
        if current.is_some_and(|ours| ours.stamp >= version.stamp) {
            return;
        }
        if current.is_none_or(|ours| ours.value != version.value) {
            self.report_later(key.clone(), ctx);
        }
        self.append(key, version, ctx);
    }

    fn report(&mut self, key: K, ctx: &mut Context<Self>) {
        self.unreported.remove(&key);
        let values = self.version(&key).map(|version| version.value.clone()).into_iter().collect();
        ctx.indicate(Holds { key, values });
    }

    fn report_later(&mut self, key: K, ctx: &mut Context<Self>) {
        // Only the first key sets the timer, or a stream of changes would put it off for ever.
        if self.unreported.is_empty() {
            ctx.set_timer(Alarm::Notify, NOTIFY_DELAY..NOTIFY_DELAY);
        }
        self.unreported.insert(key);
    }

    fn schedule_poll(&self, ctx: &mut Context<Self>) {
        ctx.set_timer(Alarm::Poll, self.poll_interval..2 * self.poll_interval);
    }

    fn poll(&self, ctx: &mut Context<Self>) {
        for (&node, &after) in &self.cursors {
            if node != ctx.me {
                ctx.send(node, Message::Pull { after });
            }
        }
        self.schedule_poll(ctx);
    }

    /// Sends the oldest changes behind `after`, if there are any.
    fn serve(&self, to: NodeId, after: Position, ctx: &mut Context<Self>) {
        if after >= self.head {
            return;
        }
        let mut rows: Vec<_> = self.table.0.iter().filter(|(_, r)| r.position > after).collect();
        rows.sort_by_key(|(_, row)| row.position);
        rows.truncate(PAGE_SIZE);
        let through = rows.last().map_or(after, |(_, row)| row.position);
        let changes = rows.iter().map(|&(key, row)| (key.clone(), row.version.clone())).collect();
        ctx.send(to, Message::Page { changes, through, more: through < self.head });
    }

    /// Moves a cursor behind a stored page. A page starts at an earlier cursor, so no gap is left.
    fn advance(&mut self, node: NodeId, through: Position, more: bool, ctx: &mut Context<Self>) {
        let cursor = self.cursors.entry(node).or_default();
        if through > *cursor {
            *cursor = through;
            if more {
                ctx.send(node, Message::Pull { after: through });
            }
        }
    }
}

impl<K: Value + Ord, R: Register> Layer for AntiEntropy<K, R> {
    type Implements = SharedMap<K, Option<R::Written>>;
    type Uses = FairLossLink<Message<K, R::Written>>;
    type Timer = Alarm;
    type Stable = Table<K, R::Written>;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.schedule_poll(ctx);
    }

    fn on_request(&mut self, request: Request<Self::Implements>, ctx: &mut Context<Self>) {
        match request {
            MapRequest::Read { key } => self.report(key, ctx),
            MapRequest::Set { key, value } => {
                self.clock = ctx.clock().latest.max(self.clock + 1);
                let stamp = Stamp { time: self.clock, writer: ctx.me };
                self.append(key.clone(), Version { stamp, value }, ctx);
                self.report(key, ctx);
            }
        }
    }

    fn on_receive(&mut self, packet: Indication<Self::Uses>, ctx: &mut Context<Self>) {
        match packet.msg {
            Message::Pull { after } => self.serve(packet.from, after, ctx),
            Message::Page { changes, through, more } => {
                for (key, version) in changes {
                    self.absorb(key, version, ctx);
                }
                self.advance(packet.from, through, more, ctx);
            }
        }
    }

    fn on_timeout(&mut self, alarm: Alarm, ctx: &mut Context<Self>) {
        match alarm {
            Alarm::Poll => self.poll(ctx),
            Alarm::Notify => {
                while let Some(key) = self.unreported.pop_first() {
                    self.report(key, ctx);
                }
            }
        }
    }

    fn on_recovery(mut node: Self, table: Self::Stable, ctx: &mut Context<Self>) -> Self {
        node.head = table.0.values().map(|row| row.position).max().unwrap_or(0);
        node.clock = table.0.values().map(|row| row.version.stamp.time).max().unwrap_or(0);
        // Any of the keys may have been waiting for its indication.
        for key in table.0.keys() {
            node.report_later(key.clone(), ctx);
        }
        node.table = table;
        node.schedule_poll(ctx);
        node
    }
}
