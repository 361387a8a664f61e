//! Quorums after Gifford (1979): a set first asks a majority for the current version. A client's own replica takes
//! every value that the client sets or reads, without a packet. Written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::service::*;
use std::collections::{BTreeMap, BTreeSet};

/// A version number, the set that breaks ties, and the value.
type Version = Option<(u64, OpId, u64)>;

/// An offer of a version, which may be none, and the version that the replica has afterwards. Both name the round.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    Offer((OpId, bool), Key, Version),
    Has((OpId, bool), Version),
}

/// The versions of a replica.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Table(BTreeMap<Key, Version>);

impl Stable for Table {
    type Change = (Key, Version);
    fn apply(&mut self, (key, version): (Key, Version)) {
        self.0.insert(key, version);
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Task {
    key: Key,
    value: Option<u64>,
    offered: Version,
    newest: Version,
    heard: BTreeSet<NodeId>,
}

/// A client and a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Quorum {
    replicas: Vec<NodeId>,
    patience: Time,
    table: Table,
    tasks: BTreeMap<OpId, Task>,
}

impl Quorum {
    /// Makes a node that repeats its requests after `patience`.
    pub fn new(replicas: Vec<NodeId>, patience: Time) -> Self {
        Quorum { replicas, patience, table: Table::default(), tasks: BTreeMap::new() }
    }

    fn take(&mut self, key: Key, version: Version, ctx: &mut Context<Self>) -> Version {
        let own = self.table.0.get(&key).copied().flatten();
        if version > own {
            self.table.apply((key, version));
            ctx.store((key, version));
        }
        own.max(version)
    }

    fn begin(&mut self, op: OpId, key: Key, set: (Option<u64>, Version), ctx: &mut Context<Self>) {
        let (value, offered) = set;
        let newest = self.take(key, offered, ctx);
        self.tasks.insert(op, Task { key, value, offered, newest, heard: [ctx.me].into() });
        self.on_timeout(op, ctx);
        self.advance(op, ctx);
    }

    /// Ends the round if a majority has answered.
    fn advance(&mut self, op: OpId, ctx: &mut Context<Self>) {
        let task = self.tasks.get(&op).filter(|task| 2 * task.heard.len() > self.replicas.len());
        let Some(&Task { key, value, offered, newest, .. }) = task else { return };
        let result = match value {
            Some(value) => {
                let next = Some((newest.map_or(1, |it| it.0 + 1), op, value));
                return self.begin(op, key, (None, next), ctx);
            }
            None if offered.is_some() => RegisterResult::Done,
            None => RegisterResult::Got(self.take(key, newest, ctx).map(|it| it.2)),
        };
        self.tasks.remove(&op);
        ctx.indicate(Return { op, result });
    }
}

impl Layer for Quorum {
    type Implements = Registers<u64>;
    type Uses = FairLossLink<Message>;
    type Timer = OpId;
    type Stable = Table;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_request(
        &mut self,
        Invoke { op, call }: Invoke<RegisterOp<u64>>,
        ctx: &mut Context<Self>,
    ) {
        match call {
            RegisterOp::Get(key) => self.begin(op, key, (None, None), ctx),
            RegisterOp::Set(key, value) => self.begin(op, key, (Some(value), None), ctx),
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        let ((op, is_second), version) = match msg {
            Message::Offer(round, key, version) => {
                let version = self.take(key, version, ctx);
                return ctx.send(from, Message::Has(round, version));
            }
            Message::Has(round, version) => (round, version),
        };
        let task = self.tasks.get_mut(&op).filter(|task| task.offered.is_some() == is_second);
        let Some(task) = task else { return };
        task.newest = task.newest.max(version);
        task.heard.insert(from);
        self.advance(op, ctx);
    }

    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        let Some(Task { key, offered, heard, .. }) = self.tasks.get(&op) else { return };
        for &replica in self.replicas.iter().filter(|it| !heard.contains(it)) {
            ctx.send(replica, Message::Offer((op, offered.is_some()), *key, *offered));
        }
        ctx.set_timer(op, self.patience..2 * self.patience);
    }

    fn on_recovery(fresh: Self, table: Table, _: &mut Context<Self>) -> Self {
        Quorum { table, ..fresh }
    }
}
