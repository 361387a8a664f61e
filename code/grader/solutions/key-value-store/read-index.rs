//! A state machine over Raft after Ongaro's thesis: sets go through the log, gets use a read index.
//! Client sessions are part of the snapshot, so a set counts once and is answered after a restore.

use distsys::layer::*;
use distsys::service::*;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The only command in the log.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Put<V> {
    op: OpId,
    key: Key,
    value: V,
}

/// The replicated state, which is also the snapshot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct State<V> {
    data: BTreeMap<Key, V>,
    /// The number of each client's latest applied command.
    sessions: BTreeMap<u32, u64>,
}

impl<V> State<V> {
    /// Whether this operation, or a later one of its client, has been applied.
    fn covers(&self, op: OpId) -> bool {
        self.sessions.get(&op.client).is_some_and(|&latest| latest >= op.number)
    }

    fn execute(&mut self, Put { op, key, value }: Put<V>) {
        if !self.covers(op) {
            self.sessions.insert(op.client, op.number);
            self.data.insert(key, value);
        }
    }
}

/// A server, with the clients that wait for it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct KeyValue<V> {
    state: State<V>,
    readers: BTreeMap<OpId, Key>,
    writers: Vec<OpId>,
    snapshot_index: u64,
    snapshot_interval: u64,
}

impl<V: Value> KeyValue<V> {
    /// Makes an empty server that takes a snapshot every `snapshot_interval` entries.
    pub fn new(snapshot_interval: u64) -> Self {
        KeyValue {
            state: State { data: BTreeMap::new(), sessions: BTreeMap::new() },
            readers: BTreeMap::new(),
            writers: Vec::new(),
            snapshot_index: 0,
            snapshot_interval,
        }
    }

    fn commit(&mut self, index: u64, put: Put<V>, ctx: &mut Context<Self>) {
        self.state.execute(put);
        if index.saturating_sub(self.snapshot_index) >= self.snapshot_interval {
            self.snapshot_index = index;
            ctx.request(LogCall::Compact { length: index, state: self.state.clone() });
        }
        self.wake_writers(ctx);
    }

    /// The snapshot may contain commands whose entries this server will never see.
    fn install(&mut self, index: u64, snapshot: State<V>, ctx: &mut Context<Self>) {
        self.state = snapshot;
        self.snapshot_index = index;
        self.wake_writers(ctx);
    }

    fn wake_writers(&mut self, ctx: &mut Context<Self>) {
        self.writers.retain(|&op| {
            let applied = self.state.covers(op);
            if applied {
                ctx.indicate(Return { op, result: RegisterResult::Done });
            }
            !applied
        });
    }

    fn serve_read(&mut self, op: OpId, ctx: &mut Context<Self>) {
        if let Some(key) = self.readers.remove(&op) {
            let result = RegisterResult::Got(self.state.data.get(&key).cloned());
            ctx.indicate(Return { op, result });
        }
    }
}

impl<V: Value> Layer for KeyValue<V> {
    type Implements = Registers<V>;
    type Uses = ReplicatedLog<Put<V>, State<V>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, Invoke { op, call }: Invoke<RegisterOp<V>>, ctx: &mut Context<Self>) {
        match call {
            RegisterOp::Get(key) => {
                self.readers.insert(op, key);
                ctx.request(LogCall::Read(op));
            }
            RegisterOp::Set(key, value) => {
                self.writers.push(op);
                ctx.request(LogCall::Append(Put { op, key, value }));
            }
        }
    }

    fn on_receive(&mut self, event: LogEvent<Put<V>, State<V>>, ctx: &mut Context<Self>) {
        match event {
            LogEvent::Deliver { length, msg, .. } => self.commit(length, msg, ctx),
            LogEvent::Restore { length, state } => self.install(length, state, ctx),
            LogEvent::Ready(op) => self.serve_read(op, ctx),
            LogEvent::Members(_) => {}
        }
    }

    /// The log replays its snapshot and its entries.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
