//! An eventually consistent store that stores all writes instead of the current values.
//!
//! In the notebook, replicas store one record for each key, and compare hashes to find those that
//! differ. Here the writes of each node are a log, and every replica has a prefix of each log. So a
//! replica sends only the lengths of its logs, as a version vector, and gets the writes that it
//! lacks. The value of a key is looked up: it is that of the last write, by Lamport timestamps. Old
//! writes are never dropped.
//!
//! It was written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::scenarios::{Scenario, stores};
use distsys::service::*;
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Write {
    /// The Lamport timestamp: a number, and the writer to break ties.
    stamp: (u64, NodeId),
    key: char,
    value: Option<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet {
    /// The number of writes that the sender has from each node.
    Have(BTreeMap<NodeId, usize>),
    /// Writes, and the number of writes that come before them in their writer's log.
    Next(usize, Vec<Write>),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StoreByLogs {
    replicas: Vec<NodeId>,
    every: Time,
    logs: Logs,
}

/// Time to compare the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Compare;

impl StoreByLogs {
    pub fn new(replicas: Vec<NodeId>, every: Time) -> Self {
        StoreByLogs { replicas, every, logs: Logs::default() }
    }

    fn log(&self, of: NodeId) -> &[Write] {
        self.logs.0.get(&of).map_or(&[], Vec::as_slice)
    }

    /// Returns the value of the key, if it was ever written.
    fn values(&self, key: char) -> Vec<Option<u64>> {
        let writes = self.logs.0.values().flatten().filter(|write| write.key == key);
        writes.max().map(|write| write.value).into_iter().collect()
    }

    /// Appends a write to its writer's log if it comes next there. A write that is too early is
    /// sent again later.
    fn append(&mut self, place: usize, write: Write, ctx: &mut Context<Self>) {
        if self.log(write.stamp.1).len() == place {
            let key = write.key;
            self.logs.apply(write.clone());
            ctx.store(write);
            ctx.indicate(Holds { key, values: self.values(key) });
        }
    }

    fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> {
        self.replicas.iter().copied().filter(move |&node| node != me)
    }
}

impl Layer for StoreByLogs {
    type Implements = SharedMap<char, Option<u64>>;
    type Uses = FairLossLink<Packet>;
    type Timer = Compare;
    type Stable = Logs;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        ctx.set_timer(Compare, self.every..2 * self.every);
    }

    fn on_request(&mut self, request: MapRequest<char, Option<u64>>, ctx: &mut Context<Self>) {
        match request {
            MapRequest::Read { key } => ctx.indicate(Holds { key, values: self.values(key) }),
            MapRequest::Set { key, value } => {
                let last = self.logs.0.values().flatten().map(|write| write.stamp.0).max();
                let write = Write { stamp: (last.unwrap_or(0) + 1, ctx.me), key, value };
                let place = self.log(ctx.me).len();
                self.append(place, write.clone(), ctx);
                for node in self.others(ctx.me) {
                    ctx.send(node, Packet::Next(place, vec![write.clone()]));
                }
            }
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
        match msg {
            Packet::Next(first, writes) => {
                for (place, write) in (first..).zip(writes) {
                    self.append(place, write, ctx);
                }
            }
            Packet::Have(lengths) => {
                for (writer, log) in &self.logs.0 {
                    let known = lengths.get(writer).copied().unwrap_or(0);
                    if known < log.len() {
                        ctx.send(from, Packet::Next(known, log[known..].to_vec()));
                    }
                }
            }
        }
    }

    fn on_timeout(&mut self, Compare: Compare, ctx: &mut Context<Self>) {
        let lengths: BTreeMap<_, _> =
            self.logs.0.iter().map(|(&writer, log)| (writer, log.len())).collect();
        for node in self.others(ctx.me) {
            ctx.send(node, Packet::Have(lengths.clone()));
        }
        self.on_start(ctx);
    }

    fn on_recovery(fresh: Self, logs: Logs, ctx: &mut Context<Self>) -> Self {
        let mut node = StoreByLogs { logs, ..fresh };
        node.on_start(ctx);
        node
    }
}

/// The writes of each node, in order, on stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Logs(BTreeMap<NodeId, Vec<Write>>);

impl Stable for Logs {
    type Change = Write;
    fn apply(&mut self, write: Write) {
        self.0.entry(write.stamp.1).or_default().push(write);
    }
}

/// Makes the scenario, because this type lacks the template's type parameters.
pub fn scenario() -> Scenario {
    stores::last_writer("anti-entropy", StoreByLogs::new)
}
