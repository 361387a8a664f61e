//! # Timestamps, tombstones and anti-entropy
//!
//! **Implements** [`SharedMap`]. **Uses** [`FairLossLink`].
//!
//! **Model**: fair-loss links, asynchronous, crash-recovery with stable storage.
//!
//! **Guarantees**: convergence (`shared_map::convergence`): in the end all replicas agree;
//! no creation (`shared_map::no_creation`): only what was written is held; no return of the
//! overwritten (`shared_map::overwritten`): what was seen when a key was written does not come
//! back, not even after a removal.
//!
//! **How it works**: every write has a timestamp, and a removal is a write: it leaves a
//! tombstone. Writes are sent to all replicas once, and may be lost. In the background,
//! replicas compare what they have, two at a time: first the hashes of all, then of the
//! parts that differ, and so on, until few records are left. Those they exchange; for each
//! key both keep what the [register](crate::replication::register::Register) says.
//!
//! **Source**: notes, section 5.1 (A17); the tree of hashes is that of Dynamo (DeCandia et
//! al. 2007), after Merkle (1987).
//!
//! **Departures**: the notes have this in words only, and say nothing of how replicas find
//! out where they differ. A client is a node with a copy of its own, from which its
//! timestamps come. It takes no part in the comparisons, so its write is lost unless it
//! reaches a replica. Tombstones are never dropped.

/*
ANCHOR: pseudocode
initially, on stable storage
    records[key] ← the empty record, for every key

on request to write value to key      -- a removal writes a tombstone
    record ← write(records[key], value)        -- has a newer timestamp
    store records[key] ← merge(records[key], record) -- the newer wins
    send Write(key, record) to every other replica

on request to read key
    return the values in records[key]

on receiving Write(key, record)
    store records[key] ← merge(records[key], record)

on start and on recovery, if me is a replica
    start timer Compare

on timeout of Compare                 -- anti-entropy
    other ← another replica, chosen at random
    for each key whose record differs between me and other
        exchange the two records, and merge them at both nodes
    start timer Compare
ANCHOR_END: pseudocode

ANCHOR: pseudocode_compare
on timeout of Compare
    other ← another replica, chosen at random
    send_hashes(other, the part that holds all records)
    start timer Compare

function send_hashes(node, part)
    send Hashes(part, the hashes of its 16 subparts) to node

on receiving Hashes(part, theirs) from sender
    for each subpart p of part whose hash here ≠ theirs[p]
        if p has at most 2 records here, or cannot be split
            send Ours(p, the records in p) to sender
        else
            send_hashes(sender, p)

on receiving Ours(part, received) from sender
    for each (key, record) in received
        store records[key] ← merge(records[key], record)
    theirs ← the records in part that are not in received
    if theirs ≠ {}
        send Theirs(theirs) to sender

on receiving Theirs(received)
    for each (key, record) in received
        store records[key] ← merge(records[key], record)
ANCHOR_END: pseudocode_compare
*/

use crate::layer::*;
use crate::replication::merkle::{MerkleTree, Part};
use crate::replication::register::Register;
use crate::service::*;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

// ANCHOR: packet
/// A packet from node to node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet<K, R> {
    /// A new record for this key.
    Write(K, R),
    /// "Here are my hashes of the smaller parts of this part."
    Hashes(Part, Vec<u64>),
    /// "These are my records in this part. Which of yours differ?"
    Ours(Part, Vec<(K, R)>),
    /// "These differ."
    Theirs(Vec<(K, R)>),
}
// ANCHOR_END: packet

// ANCHOR: state
/// A replica: records with timestamps.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AntiEntropy<K: Ord, R> {
    replicas: Vec<NodeId>,
    /// The time between two comparisons with another replica; 0 means never.
    every: Time,
    /// On stable storage. A map that also knows its parts and their hashes.
    records: MerkleTree<K, R>,
}
// ANCHOR_END: state

/// Time to compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Compare;

impl<K: Value + Ord, R: Register> AntiEntropy<K, R> {
    /// With these replicas; other nodes are clients.
    pub fn new(replicas: impl IntoIterator<Item = NodeId>, every: Time) -> Self {
        let replicas = replicas.into_iter().collect();
        AntiEntropy { replicas, every, records: MerkleTree::new(BTreeMap::new()) }
    }

    /// With these records at first. They survive a crash, like those that it stores later.
    pub fn holding(self, records: BTreeMap<K, R>) -> Self {
        AntiEntropy { records: MerkleTree::new(records), ..self }
    }

    // ANCHOR: merge
    // ANCHOR: beside on receiving Write
    /// Merges a record with the stored one, and stores the result if it differs.
    fn merge(&mut self, key: K, other: &R, ctx: &mut Context<Self>) {
        let own = self.records.get(&key).cloned().unwrap_or_default();
        let merged = own.merge(other);
        if merged != own {
            self.store(key, merged, ctx);
        }
    }

    fn store(&mut self, key: K, record: R, ctx: &mut Context<Self>) {
        // A crash between two records does no harm: the next comparison finds what is missing.
        ctx.store((key.clone(), record.clone()));
        ctx.indicate(Holds { key: key.clone(), values: record.values() });
        self.records.insert(key, record);
    }
    // ANCHOR_END: merge

    // ANCHOR: compare
    // ANCHOR: beside on receiving Hashes
    /// Compares the hashes of another replica with its own, and looks into parts that differ.
    fn on_hashes(&mut self, from: NodeId, part: &Part, theirs: &[u64], ctx: &mut Context<Self>) {
        for ((part, own), theirs) in part.parts().zip(self.records.hashes_in(part)).zip(theirs) {
            if own == *theirs {
                continue;
            }
            if self.records.is_leaf(&part) {
                let ours = self.records.part(&part).into_iter();
                let ours = ours.map(|(key, record)| (key.clone(), record.clone()));
                ctx.send(from, Packet::Ours(part.clone(), ours.collect()));
            } else {
                self.send_hashes(from, part, ctx);
            }
        }
    }

    // ANCHOR: beside function send_hashes
    /// Sends the hashes of the 16 smaller parts of a part.
    fn send_hashes(&mut self, to: NodeId, part: Part, ctx: &mut Context<Self>) {
        let hashes = self.records.hashes_in(&part);
        ctx.send(to, Packet::Hashes(part, hashes));
    }

    // ANCHOR: beside on receiving Ours
    /// Merges the records of another replica, and answers with its own where they differ.
    fn on_ours(
        &mut self,
        from: NodeId,
        (part, ours): (Part, Vec<(K, R)>),
        ctx: &mut Context<Self>,
    ) {
        for (key, record) in &ours {
            self.merge(key.clone(), record, ctx);
        }
        let ours = ours.into_iter().collect::<BTreeMap<_, _>>();
        let differs = |(key, record): &(&K, &R)| ours.get(*key) != Some(*record);
        let theirs = self.records.part(&part).into_iter().filter(differs);
        let theirs: Vec<_> = theirs.map(|(key, record)| (key.clone(), record.clone())).collect();
        if !theirs.is_empty() {
            ctx.send(from, Packet::Theirs(theirs));
        }
    }
    // ANCHOR_END: compare
}

impl<K: Value + Ord, R: Register> Layer for AntiEntropy<K, R> {
    type Implements = SharedMap<K, Option<R::Written>>;
    type Uses = FairLossLink<Packet<K, R>>;
    type Timer = Compare;
    type Stable = Records<K, R>;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    // ANCHOR: start
    // ANCHOR: beside on start
    fn on_start(&mut self, ctx: &mut Context<Self>) {
        if self.every > 0 && self.replicas.contains(&ctx.me) {
            ctx.set_timer(Compare, self.every..2 * self.every);
        }
    }
    // ANCHOR_END: start

    // ANCHOR: request
    /// The application reads a key, or writes it. A write is sent once to all replicas.
    fn on_request(&mut self, request: MapRequest<K, Option<R::Written>>, ctx: &mut Context<Self>) {
        match request {
            // ANCHOR: beside on request to read
            MapRequest::Read { key } => {
                let values = self.records.get(&key).map_or_default(Register::values);
                ctx.indicate(Holds { key, values });
            }
            // ANCHOR: beside on request to write
            MapRequest::Set { key, value } => {
                let own = self.records.get(&key).cloned().unwrap_or_default();
                let record = own.write(ctx.me, ctx.clock().latest, value);
                self.merge(key.clone(), &record, ctx);
                let me = ctx.me;
                for &node in self.replicas.iter().filter(|&&node| node != me) {
                    ctx.send(node, Packet::Write(key.clone(), record.clone()));
                }
            }
        }
    }

    // ANCHOR_END: request

    // ANCHOR: events
    /// A packet arrives. It may be late, or a duplicate: an old record changes nothing.
    fn on_receive(
        &mut self,
        Deliver { from, msg: packet }: Deliver<Packet<K, R>>,
        ctx: &mut Context<Self>,
    ) {
        match packet {
            Packet::Write(key, record) => self.merge(key, &record, ctx),
            Packet::Hashes(part, hashes) => self.on_hashes(from, &part, &hashes, ctx),
            Packet::Ours(part, records) => self.on_ours(from, (part, records), ctx),
            // ANCHOR: beside on receiving Theirs
            Packet::Theirs(records) => {
                for (key, record) in records {
                    self.merge(key, &record, ctx);
                }
            }
        }
    }

    // ANCHOR: timeout
    // ANCHOR: beside on timeout of Compare
    /// It is time to compare: sends its hashes to any other replica.
    fn on_timeout(&mut self, Compare: Compare, ctx: &mut Context<Self>) {
        let me = ctx.me;
        let others: Vec<_> = self.replicas.iter().filter(|&&node| node != me).copied().collect();
        if !others.is_empty() {
            let other = others[ctx.choose(others.len() as u32) as usize];
            self.send_hashes(other, Part::default(), ctx);
        }
        ctx.set_timer(Compare, self.every..2 * self.every);
    }
    // ANCHOR_END: timeout
    // ANCHOR_END: events

    /// The records on disk replace those that it held at first.
    fn on_recovery(fresh: Self, kept: Records<K, R>, ctx: &mut Context<Self>) -> Self {
        let mut node = fresh;
        node.records.extend(kept.0);
        node.on_start(ctx);
        node
    }
}

/// The records on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Records<K: Ord, R>(BTreeMap<K, R>);

impl<K: Ord, R> Default for Records<K, R> {
    fn default() -> Self {
        Records(BTreeMap::new())
    }
}

impl<K: Value + Ord, R: Value> Stable for Records<K, R> {
    type Change = (K, R);
    fn apply(&mut self, (key, record): (K, R)) {
        self.0.insert(key, record);
    }
}
