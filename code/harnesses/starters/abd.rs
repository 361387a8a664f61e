// Fill in each TODO, or use a design of your own: only the type's name and `new` must stay.
//
// - The node that was asked indicates one `Return` with the `OpId` of the request: `Done`
//   for a set, and `Got` for a get, with `None` if the key has never been set.
// - Each key is linearizable.
// - An operation ends if its node stays up and a majority is up and connected in the end,
//   however long that takes.
//
// Over a link, `ctx.send(to, packet)` sends, and over a broadcast, `ctx.broadcast(packet)`. A
// packet is one value of the type in `Uses`. `ctx.me` is this node, a `PerNode` is indexed by a
// node, and what you `println!` appears below its event.

use distsys::layer::*;
use distsys::quorum::majority;
use distsys::service::*;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The number of a set, from 1; 0 if there was none.
pub type Timestamp = u64;

/// The messages between clients and replicas. Each names the operation that it belongs to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet<V> {
    /// Client to replica: what is the value of this register?
    Get(OpId, Key),
    /// Replica to client: this is the value.
    Answer(OpId, Stamped<V>),
    /// Client to replica: adopt this value, unless you have a newer one.
    Set(OpId, Key, Stamped<V>),
    /// Replica to client: I have that value, or a newer one.
    Ok(OpId),
}

/// A register by ABD: before a get returns a value, a majority of the replicas has it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Abd<V> {
    replicas: BTreeSet<NodeId>,
    /// How long a client waits before it asks again.
    patience: Time,
    /// As a client: the operations that have not ended.
    phases: BTreeMap<OpId, Phase<V>>,
    /// As the writer: the number of the last set.
    last_set: Timestamp,
    replica: Replica<V, Timestamp>,
}

/// The state of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
enum Phase<V> {
    /// Phase 1 of a get waits for `answers` from a majority.
    Reading { key: Key, answers: BTreeMap<NodeId, Stamped<V>> },
    /// A set, or phase 2 of a get, waits until a majority has `pair`, and then returns `result`.
    Writing { key: Key, pair: Stamped<V>, have_it: BTreeSet<NodeId>, result: RegisterResult<V> },
}

/// The state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RegisterState<V> {
    last_set: Timestamp,
    registers: BTreeMap<Key, Stamped<V>>,
}

/// A change of the state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RegisterWrite<V> {
    /// The writer has used this number.
    Numbered(Timestamp),
    /// The replica adopts this value.
    Has(Key, Stamped<V>),
}

impl<V: Value> Abd<V> {
    /// Makes a node for these replicas. A client asks again after `patience`.
    pub fn new(replicas: impl IntoIterator<Item = NodeId>, patience: Time) -> Self {
        let (replicas, phases) = (BTreeSet::from_iter(replicas), BTreeMap::new());
        assert!(!replicas.is_empty(), "a register needs at least one replica");
        assert!(patience > 0, "with a patience of 0, no answer could arrive in time");
        Abd { replicas, patience, phases, last_set: 0, replica: Replica::empty() }
    }

    /// Gives a register a first value, with timestamp 0.
    pub fn holding(mut self, key: Key, value: V) -> Self {
        self.replica.at_first.insert(key, Stamped { stamp: 0, value: Some(value) });
        self
    }

    /// Phase 1 of a get: a replica has answered. A majority of answers is enough to go on.
    fn on_answer(&mut self, from: NodeId, op: OpId, pair: Stamped<V>, ctx: &mut Context<Self>) {
        // TODO: Remember the answer. Once a majority has answered, the get returns the newest
        // value, but only when a majority has this value.
    }

    /// A replica has acknowledged a value: the operation ends when a majority has it.
    fn on_ok(&mut self, from: NodeId, op: OpId, ctx: &mut Context<Self>) {
        // TODO: Count the replicas that have the value. When they are a majority, the operation
        // ends.
    }

    /// Ends the operation, and returns its result.
    fn end(&mut self, op: OpId, result: RegisterResult<V>, ctx: &mut Context<Self>) {
        self.phases.remove(&op);
        ctx.cancel_timer(op);
        ctx.indicate(Return { op, result });
    }

    /// Sends the operation's question or value to all replicas that have not answered yet.
    fn ask(&self, op: OpId, ctx: &mut Context<Self>) {
        // TODO: Ask all replicas that have not yet given this operation the answer that it needs,
        // and set a timer to ask again.
    }

    fn majority(&self) -> usize {
        majority(self.replicas.len())
    }

    /// At a replica: a client sets a register, or writes back the value that it has read.
    fn on_set(
        &mut self,
        from: NodeId,
        op: OpId,
        (key, pair): (Key, Stamped<V>),
        ctx: &mut Context<Self>,
    ) {
        // TODO: Offer the value to `self.replica`. If the replica takes it, put it on stable
        // storage. Acknowledge it in any case.
    }
}

impl<V: Value> Layer for Abd<V> {
    type Implements = Registers<V>;
    type Uses = FairLossLink<Packet<V>>;
    type Timer = OpId;
    type Stable = RegisterState<V>;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    /// The application sets a register or gets its value.
    fn on_request(&mut self, Invoke { op, call }: Invoke<RegisterOp<V>>, ctx: &mut Context<Self>) {
        // TODO: Begin the first phase of the operation. A set gets the next number. Store this
        // number.
    }

    /// A packet arrives at a replica or at a client.
    fn on_receive(
        &mut self,
        Deliver { from, msg: packet }: Deliver<Packet<V>>,
        ctx: &mut Context<Self>,
    ) {
        match packet {
            Packet::Get(op, key) => ctx.send(from, Packet::Answer(op, self.replica.read(key))),
            Packet::Set(op, key, pair) => self.on_set(from, op, (key, pair), ctx),
            Packet::Answer(op, pair) => self.on_answer(from, op, pair, ctx),
            Packet::Ok(op) => self.on_ok(from, op, ctx),
        }
    }

    /// Some replicas have not answered in time, so the client asks them again.
    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        // TODO: Ask again.
    }

    /// A node recovers with its registers and its counter. It forgets its open operations.
    fn on_recovery(fresh: Self, stored: RegisterState<V>, _: &mut Context<Self>) -> Self {
        // TODO: Restore the stored state.
        todo!()
    }
}

impl<V> Default for RegisterState<V> {
    fn default() -> Self {
        RegisterState { last_set: 0, registers: BTreeMap::new() }
    }
}

impl<V: Value> Stable for RegisterState<V> {
    type Change = RegisterWrite<V>;
    fn apply(&mut self, step: RegisterWrite<V>) {
        match step {
            RegisterWrite::Numbered(stamp) => self.last_set = stamp,
            RegisterWrite::Has(key, pair) => {
                self.registers.insert(key, pair);
            }
        }
    }
}

/// The value of a register, with the timestamp of its set.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Stamped<V, T = Timestamp> {
    /// The timestamp of the set.
    pub stamp: T,
    /// The value; none if the register was never set.
    pub value: Option<V>,
}

impl<V, T: Default> Default for Stamped<V, T> {
    fn default() -> Self {
        Stamped { stamp: T::default(), value: None }
    }
}

/// The registers of one replica, in memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Replica<V, T> {
    /// The values of registers before their first set.
    at_first: BTreeMap<Key, Stamped<V, T>>,
    /// The values that clients have set.
    registers: BTreeMap<Key, Stamped<V, T>>,
}

impl<V: Clone, T: Copy + Ord + Default> Replica<V, T> {
    /// Makes a replica whose registers were never set.
    fn empty() -> Self {
        Replica { at_first: BTreeMap::new(), registers: BTreeMap::new() }
    }

    /// Returns the value of a register.
    fn read(&self, key: Key) -> Stamped<V, T> {
        self.registers.get(&key).or(self.at_first.get(&key)).cloned().unwrap_or_default()
    }

    /// Takes over the value if it is newer than the replica's own. Returns whether it was.
    fn take_if_newer(&mut self, key: Key, pair: &Stamped<V, T>) -> bool {
        let is_newer = pair.stamp > self.read(key).stamp;
        if is_newer {
            self.registers.insert(key, pair.clone());
        }
        is_newer
    }
}
