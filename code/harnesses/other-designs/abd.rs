// Design: one push-pull exchange for everything; a set takes one round, and a get always two.

use distsys::layer::*;
use distsys::service::*;
use std::collections::{BTreeMap, BTreeSet};

type Pair<V> = (u64, Option<V>);

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Packet<V> {
    is_reply: bool,
    op: OpId,
    is_last: bool,
    key: Key,
    pair: Pair<V>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Round<V> {
    key: Key,
    heard: BTreeSet<NodeId>,
    /// Known in the last round.
    result: Option<RegisterResult<V>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Abd<V> {
    replicas: BTreeSet<NodeId>,
    patience: Time,
    newest: BTreeMap<Key, Pair<V>>,
    rounds: BTreeMap<OpId, Round<V>>,
}

impl<V: Value> Abd<V> {
    pub fn new(replicas: impl IntoIterator<Item = NodeId>, patience: Time) -> Self {
        let replicas = replicas.into_iter().collect();
        Abd { replicas, patience, newest: BTreeMap::new(), rounds: BTreeMap::new() }
    }

    fn read(&self, key: Key) -> Pair<V> {
        self.newest.get(&key).cloned().unwrap_or_default()
    }

    fn merge(&mut self, key: Key, pair: Pair<V>, ctx: &mut Context<Self>) {
        if pair.0 > self.read(key).0 {
            ctx.store((key, pair.clone()));
            self.newest.insert(key, pair);
        }
    }

    fn begin(
        &mut self,
        op: OpId,
        key: Key,
        result: Option<RegisterResult<V>>,
        ctx: &mut Context<Self>,
    ) {
        self.rounds.insert(op, Round { key, heard: BTreeSet::new(), result });
        self.on_timeout(op, ctx);
    }
}

impl<V: Value> Layer for Abd<V> {
    type Implements = Registers<V>;
    type Uses = FairLossLink<Packet<V>>;
    type Timer = OpId;
    type Stable = Disk<(Key, Pair<V>)>;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, Invoke { op, call }: Invoke<RegisterOp<V>>, ctx: &mut Context<Self>) {
        match call {
            RegisterOp::Get(key) => self.begin(op, key, None, ctx),
            RegisterOp::Set(key, value) => {
                self.merge(key, (self.read(key).0 + 1, Some(value)), ctx);
                self.begin(op, key, Some(RegisterResult::Done), ctx);
            }
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet<V>>, ctx: &mut Context<Self>) {
        let Packet { is_reply, op, is_last, key, pair } = msg;
        self.merge(key, pair, ctx);
        if !is_reply {
            return ctx
                .send(from, Packet { is_reply: true, op, is_last, key, pair: self.read(key) });
        }
        let Some(round) = self.rounds.get_mut(&op) else { return };
        if is_last == round.result.is_some() {
            round.heard.insert(from);
        }
        if round.heard.len() * 2 > self.replicas.len() {
            match self.rounds.remove(&op).and_then(|round| round.result) {
                Some(result) => ctx.indicate(Return { op, result }),
                None => self.begin(op, key, Some(RegisterResult::Got(self.read(key).1)), ctx),
            }
        }
    }

    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        let Some(round) = self.rounds.get(&op) else { return };
        let (key, is_last) = (round.key, round.result.is_some());
        for &to in self.replicas.difference(&round.heard) {
            ctx.send(to, Packet { is_reply: false, op, is_last, key, pair: self.read(key) });
        }
        ctx.set_timer(op, self.patience..self.patience + 1);
    }

    fn on_recovery(mut fresh: Self, disk: Self::Stable, _: &mut Context<Self>) -> Self {
        fresh.newest.extend(disk.0);
        fresh
    }
}

/// An append-only log on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<E>(Vec<E>);

impl<E> Default for Disk<E> {
    fn default() -> Self {
        Disk(Vec::new())
    }
}

impl<E: Value> Stable for Disk<E> {
    type Change = E;
    fn apply(&mut self, entry: E) {
        self.0.push(entry);
    }
}
