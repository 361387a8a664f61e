//! The service of section 8.2: transactions on a database, each with a timestamp.

use crate::beside::Both;
use crate::layer::{Indication, Request, Service, Value};
use crate::node::Time;
use crate::service::{AtLeast, Broadcast, Deliver, FifoTotalOrderBroadcast, Invoke, Key, Return};
use crate::stack::Either;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;

/// Request for a whole transaction.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Tx {
    /// Read some keys, then write some keys.
    Update {
        /// The keys to read.
        reads: BTreeSet<Key>,
        /// The new value of each key to write.
        writes: BTreeMap<Key, u64>,
    },
    /// Read the keys as they were at one time.
    Snapshot {
        /// The keys to read.
        keys: BTreeSet<Key>,
        /// The time of day on the nodes' clocks, which does not start at 0; `None` for now.
        at: Option<Time>,
    },
}

/// Result of a transaction.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum TxResult {
    /// The whole transaction has taken effect.
    Committed {
        /// Timestamp of the transaction, which gives its place in the order of transactions. For a
        /// snapshot, the time at which it reads.
        at: Time,
        /// The values read.
        read: BTreeMap<Key, Option<u64>>,
    },
    /// The transaction has had no effect.
    Aborted,
}

/// Transactions on a database. Each request needs an `OpId` of its own: a retry is a new transaction.
#[derive(Clone, Copy, Debug)]
pub struct Transactions;
impl Service for Transactions {
    type Request = Invoke<Tx>;
    type Indication = Return<TxResult>;
}
impl AtLeast<Transactions> for Transactions {
    fn request(request: Invoke<Tx>) -> Invoke<Tx> {
        request
    }
    fn indication(indication: Return<TxResult>) -> Return<TxResult> {
        indication
    }
}

/// One of two shards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Shard {
    /// The first.
    First,
    /// The second.
    Second,
}

/// Two total order broadcasts side by side, one for each shard.
#[derive(Clone, Debug)]
pub struct Shards<M>(PhantomData<M>);
impl<M: Value> Service for Shards<M> {
    type Request = (Shard, Broadcast<M>);
    type Indication = (Shard, Deliver<M>);
}
impl<M: Value> AtLeast<Shards<M>> for Shards<M> {
    fn request(request: Self::Request) -> Self::Request {
        request
    }
    fn indication(indication: Self::Indication) -> Self::Indication {
        indication
    }
}
impl<M, A, B> AtLeast<Shards<M>> for Both<A, B>
where
    M: Value,
    A: AtLeast<FifoTotalOrderBroadcast<M>>,
    B: AtLeast<FifoTotalOrderBroadcast<M>>,
{
    fn request((shard, request): (Shard, Broadcast<M>)) -> Request<Self> {
        match shard {
            Shard::First => Either::First(A::request(request)),
            Shard::Second => Either::Second(B::request(request)),
        }
    }
    fn indication(indication: Indication<Self>) -> (Shard, Deliver<M>) {
        match indication {
            Either::First(indication) => (Shard::First, A::indication(indication)),
            Either::Second(indication) => (Shard::Second, B::indication(indication)),
        }
    }
}
