//! The services of section 5.3: a replicated state, and a database with a leader.

use crate::layer::{Service, Value};
use crate::node::{NodeId, Time};
use crate::service::{AtLeast, Broadcast, Deliver, Invoke, Return};
use crate::stable::Stable;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::marker::PhantomData;

// ANCHOR: machine
/// A replicated state, and the effect of updates on it.
pub trait Machine: Value {
    /// Type of the updates.
    type Update: Value + Ord;
    /// The weakest broadcast that keeps the replicas equal.
    type Needs: Service<Request = Broadcast<Self::Update>, Indication = Deliver<Self::Update>>;
    /// Applies an update. The new state may depend only on the old state and on the update.
    fn apply(&mut self, update: &Self::Update);
}
// ANCHOR_END: machine

/// Request for an update.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Perform<U>(pub U);

/// Indication that an update was applied at this node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Applied<U, S> {
    /// The node that requested the update.
    pub from: NodeId,
    /// The update.
    pub update: U,
    /// The state after the update.
    pub state: S,
}

/// A state with a copy at every node.
#[derive(Clone, Copy, Debug)]
pub struct ReplicatedState<S>(PhantomData<S>);
impl<S: Machine> Service for ReplicatedState<S> {
    type Request = Perform<S::Update>;
    type Indication = Applied<S::Update, S>;
}
impl<S: Machine> AtLeast<ReplicatedState<S>> for ReplicatedState<S> {
    fn request(request: Perform<S::Update>) -> Perform<S::Update> {
        request
    }
    fn indication(indication: Applied<S::Update, S>) -> Applied<S::Update, S> {
        indication
    }
}

/// A replicated state that survives crashes and on which clients operate. Each change is an
/// operation with a result, which [`Stable::apply`] discards.
pub trait Object: Stable {
    /// Result of an operation.
    type Return: Value;
    /// Applies the operation and returns its result, which depends only on the state and the
    /// operation.
    fn call(&mut self, operation: &Self::Change) -> Self::Return;
}

/// An object on which clients operate.
#[derive(Clone, Copy, Debug)]
pub struct Operations<O>(PhantomData<O>);
impl<O: Object> Service for Operations<O> {
    type Request = Invoke<O::Change>;
    type Indication = Return<O::Return>;
}
impl<O: Object> AtLeast<Operations<O>> for Operations<O> {
    fn request(request: Self::Request) -> Self::Request {
        request
    }
    fn indication(indication: Self::Indication) -> Self::Indication {
        indication
    }
}

/// A transaction that takes time to execute.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Work {
    /// Name of the transaction.
    pub name: u32,
    /// Time that it takes to execute.
    pub takes: Time,
    /// Keys that it writes, each with the transaction's name as the value.
    pub keys: Vec<char>,
}

/// Content of a database: for each key, the name of the last transaction that wrote it.
pub type Data = BTreeMap<char, u32>;

/// Indications about transactions.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum DatabaseEvent {
    /// At a replica: the transaction has committed there, and led to this content of the database.
    Committed(u32, Data),
    /// At a client: its transaction has committed.
    Done(u32),
}

/// A database with a copy at every node except the clients.
#[derive(Clone, Copy, Debug)]
pub struct ReplicatedDatabase;
impl Service for ReplicatedDatabase {
    type Request = Work;
    type Indication = DatabaseEvent;
}
impl AtLeast<ReplicatedDatabase> for ReplicatedDatabase {
    fn request(request: Self::Request) -> Self::Request {
        request
    }
    fn indication(indication: Self::Indication) -> Self::Indication {
        indication
    }
}
