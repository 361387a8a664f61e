//! Workloads of state machines, databases and the shop.

use super::Requests;
use super::schedule::Schedule;
#[cfg(feature = "generals")]
use algorithms::generals::Order;
#[cfg(feature = "replication")]
use algorithms::replication::updates::Banking;
use contract::layer::{MILLIS, NodeId};
#[cfg(feature = "spanner")]
use contract::service::{Invoke, Tx};
use contract::service::{Perform, Work};

/// Lets the shop A get orders, some of them for goods that are sold out.
#[cfg(feature = "generals")]
pub fn orders(nodes: u32, seed: u64) -> Requests<Order> {
    let (mut it, mut requests) = (Schedule::new(nodes, seed, 6), Vec::new());
    while it.advance() {
        let order = Order { number: it.number as u32, sold_out: it.below(3) == 0 };
        requests.push((it.at, NodeId(0), order));
    }
    requests
}

/// Deposits money and adds interest. All amounts differ.
#[cfg(feature = "replication")]
pub fn banking(nodes: u32, seed: u64) -> Requests<Perform<Banking>> {
    let (mut it, mut requests) = (Schedule::new(nodes, seed, 12), Vec::new());
    while it.advance() {
        let update = match it.below(2) {
            0 => Banking::Deposit(1_000 + it.number),
            _ => Banking::Interest(10 + it.number),
        };
        requests.push((it.at, it.node, Perform(update)));
    }
    requests
}

/// Performs updates that are numbers. All differ, and later ones are not always greater.
pub fn numbers(nodes: u32, seed: u64) -> Requests<Perform<u64>> {
    let (mut it, mut requests) = (Schedule::new(nodes, seed, 12), Vec::new());
    while it.advance() {
        requests.push((it.at, it.node, Perform(it.number * 37 % 457)));
    }
    requests
}

/// Returns how many nodes are clients in [`work`].
pub(crate) fn clients_among(nodes: u32) -> u32 {
    if nodes >= 5 { 2 } else { 1 }
}

/// Lets the last node, or the last two of five or more, start transactions of any length. All of them write z.
pub fn work(nodes: u32, seed: u64) -> Requests<Work> {
    let (mut it, mut requests) = (Schedule::new(nodes, seed, 10), Vec::new());
    let clients = clients_among(nodes);
    while it.advance() {
        let client = NodeId(nodes - 1 - it.number as u32 % clients);
        let (name, takes) = (it.number as u32, (1 + it.below(50)) * MILLIS);
        requests.push((it.at, client, Work { name, takes, keys: vec![it.key(), 'z'] }));
    }
    requests
}

/// Lets each of up to three nodes update its own key, x, y or z, and take snapshots of all keys.
#[cfg(feature = "spanner")]
pub fn updates_and_snapshots(nodes: u32, seed: u64) -> Requests<Invoke<Tx>> {
    use simulator::clock::EPOCH;
    use std::collections::{BTreeMap, BTreeSet};

    let (mut it, mut requests) = (Schedule::new(nodes, seed, 14), Vec::new());
    let key_of = |node: NodeId| char::from(b'x' + node.0 as u8);
    while it.advance() {
        let (mut keys, mut writes) = (BTreeSet::new(), BTreeMap::new());
        let call = if it.below(3) > 0 {
            keys.insert(key_of(it.node));
            writes.insert(key_of(it.node), it.number);
            Tx::Update { reads: keys, writes }
        } else {
            for node in NodeId::all(nodes) {
                keys.insert(key_of(node));
            }
            // Some snapshots are of a time up to 50 ms in the past.
            let time = EPOCH + it.at - it.below(it.at.min(50 * MILLIS));
            Tx::Snapshot { keys, at: (it.below(4) == 0).then_some(time) }
        };
        requests.push((it.at, it.node, Invoke { op: it.op(), call }));
    }
    requests
}

/// Starts the small Spanner's transactions of all kinds.
#[cfg(feature = "spanner")]
pub fn across_shards(nodes: u32, seed: u64) -> Requests<Invoke<Tx>> {
    let (mut it, mut requests) = (Schedule::new(nodes, seed, 8), Vec::new());
    while it.advance() {
        let call = crate::spanner::transaction(it.below(6) as u32, it.number as u32);
        requests.push((it.at, it.node, Invoke { op: it.op(), call }));
    }
    requests
}
