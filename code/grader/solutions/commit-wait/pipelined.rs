//! Commit wait without a lock: an update writes its version at once, and only its result waits. A snapshot waits
//! until its timestamp is past before it asks. Written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::service::*;
use distsys::spanner::Versions;
use std::collections::{BTreeMap, BTreeSet};

type Values = BTreeMap<Key, Option<u64>>;

/// The question of a snapshot, and the answer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    Read(OpId, Time, Key),
    Values(OpId, Values),
}

/// A node, with the timestamp, the missing keys and the values of each open transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CommitWait {
    nodes: u32,
    last: Time,
    versions: Versions,
    open: BTreeMap<OpId, (Time, BTreeSet<Key>, Values)>,
}

impl CommitWait {
    /// Makes a node of a system of `nodes` nodes.
    pub fn new(nodes: u32) -> Self {
        CommitWait { nodes, last: 0, versions: Versions::default(), open: BTreeMap::new() }
    }

    fn finish(&mut self, op: OpId, ctx: &mut Context<Self>) {
        if self.open.get(&op).is_some_and(|(_, missing, _)| missing.is_empty())
            && let Some((at, _, read)) = self.open.remove(&op)
        {
            ctx.indicate(Return { op, result: TxResult::Committed { at, read } });
        }
    }
}

impl Layer for CommitWait {
    type Implements = Transactions;
    type Uses = ReliableLink<Message>;
    type Timer = OpId;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, Invoke { op, call }: Invoke<Tx>, ctx: &mut Context<Self>) {
        let now = ctx.clock().latest;
        let open = match call {
            Tx::Update { reads, writes } => {
                self.last = now.max(self.last + 1);
                let read = self.versions.read(self.last, reads);
                self.versions.write(self.last, &writes);
                (self.last, BTreeSet::new(), read)
            }
            Tx::Snapshot { keys, at } => (at.unwrap_or(now), keys, Values::new()),
        };
        self.open.insert(op, open);
        self.on_timeout(op, ctx);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        match msg {
            Message::Read(op, at, key) => {
                ctx.send(from, Message::Values(op, self.versions.read(at, [key])));
            }
            Message::Values(op, values) => {
                let Some((_, missing, read)) = self.open.get_mut(&op) else { return };
                missing.retain(|key| !values.contains_key(key));
                read.extend(values);
                self.finish(op, ctx);
            }
        }
    }

    /// Looks at the clock every millisecond, until the timestamp is past.
    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        let Some((at, missing, _)) = self.open.get(&op) else { return };
        if ctx.clock().earliest <= *at {
            return ctx.set_timer(op, MILLIS..MILLIS + 1);
        }
        for &key in missing {
            ctx.send(NodeId(u32::from(key) % self.nodes), Message::Read(op, *at, key));
        }
        self.finish(op, ctx);
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
