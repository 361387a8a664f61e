//! ABD in which a client and a replica exchange the newest values that they know.
//!
//! The notebook has different packets for reading and for writing. Here there is one request and
//! one answer. Both contain the newest value of the sender, and a replica stores the client's value
//! if it is newer. A set ends when a majority of the replicas is known to have its value. A get
//! waits until a majority has answered, chooses the newest value, and ends when a majority is known
//! to have it.
//!
//! The writer must be a replica: it numbers a set by its own copy of the register, and stores no
//! separate counter.
//!
//! It was written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::quorum::majority;
use distsys::service::*;
use std::collections::BTreeMap;

/// The number of a set and the value that it wrote. The greater pair is newer.
type Pair = (u64, Option<u64>);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet {
    /// Client to replica: this is the newest value that I know. What is yours?
    Mine(OpId, Key, Pair),
    /// Replica to client: this is the newest value that I know.
    Yours(OpId, Pair),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Operation {
    key: Key,
    is_get: bool,
    /// The value that a majority must have. A get does not know it at first.
    wanted: Option<Pair>,
    /// The newest value that each replica has reported since the operation began.
    known: BTreeMap<NodeId, Pair>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Abd {
    replicas: Vec<NodeId>,
    patience: Time,
    operations: BTreeMap<OpId, Operation>,
    disk: Disk,
}

impl Abd {
    pub fn new(replicas: Vec<NodeId>, patience: Time) -> Self {
        Abd { replicas, patience, operations: BTreeMap::new(), disk: Disk::default() }
    }

    fn own(&self, key: Key) -> Pair {
        self.disk.0.get(&key).copied().unwrap_or_default()
    }

    fn learn(&mut self, key: Key, pair: Pair, ctx: &mut Context<Self>) {
        if pair > self.own(key) {
            self.disk.apply((key, pair));
            ctx.store((key, pair));
        }
    }

    /// A replica reports its newest value.
    fn on_answer(&mut self, from: NodeId, op: OpId, pair: Pair, ctx: &mut Context<Self>) {
        let enough = majority(self.replicas.len());
        let Some(operation) = self.operations.get_mut(&op) else { return };
        let known = operation.known.entry(from).or_default();
        *known = pair.max(*known);
        let is_new = operation.wanted.is_none() && operation.known.len() >= enough;
        if is_new {
            operation.wanted = operation.known.values().max().copied();
        }
        let Some(wanted) = operation.wanted else { return };
        if operation.known.values().filter(|&&pair| pair >= wanted).count() >= enough {
            let got = RegisterResult::Got(wanted.1);
            let result = if operation.is_get { got } else { RegisterResult::Done };
            self.operations.remove(&op);
            ctx.cancel_timer(op);
            ctx.indicate(Return { op, result });
        } else if is_new {
            self.on_timeout(op, ctx);
        }
    }
}

impl Layer for Abd {
    type Implements = Registers<u64>;
    type Uses = FairLossLink<Packet>;
    type Timer = OpId;
    type Stable = Disk;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_request(
        &mut self,
        Invoke { op, call }: Invoke<RegisterOp<u64>>,
        ctx: &mut Context<Self>,
    ) {
        let (key, wanted) = match call {
            RegisterOp::Get(key) => (key, None),
            RegisterOp::Set(key, value) => (key, Some((self.own(key).0 + 1, Some(value)))),
        };
        if let Some(pair) = wanted {
            self.learn(key, pair, ctx);
        }
        let (is_get, known) = (wanted.is_none(), BTreeMap::new());
        self.operations.insert(op, Operation { key, is_get, wanted, known });
        self.on_timeout(op, ctx);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
        match msg {
            Packet::Mine(op, key, pair) => {
                self.learn(key, pair, ctx);
                ctx.send(from, Packet::Yours(op, self.own(key)));
            }
            Packet::Yours(op, pair) => self.on_answer(from, op, pair, ctx),
        }
    }

    /// Asks all replicas that are not known to have the value, and repeats this after a while.
    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        let Some(Operation { key, wanted, known, .. }) = self.operations.get(&op) else { return };
        let pair = wanted.unwrap_or(self.own(*key));
        for &node in &self.replicas {
            if known.get(&node).is_none_or(|known| wanted.is_some_and(|wanted| *known < wanted)) {
                ctx.send(node, Packet::Mine(op, *key, pair));
            }
        }
        ctx.set_timer(op, self.patience..self.patience + 1);
    }

    fn on_recovery(fresh: Self, disk: Disk, _: &mut Context<Self>) -> Self {
        Abd { disk, ..fresh }
    }
}

/// The registers, on stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk(BTreeMap<Key, Pair>);

impl Stable for Disk {
    type Change = (Key, Pair);
    fn apply(&mut self, (key, pair): (Key, Pair)) {
        self.0.insert(key, pair);
    }
}
