//! An always-writable store after Dynamo: a put is kept locally and pushed once to all replicas.
//! Replicas take turns to compare a hash tree over the key ring, and repair the arcs that differ.

use distsys::layer::*;
use distsys::replication::register::Register;
use distsys::service::*;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::ops::Range;

const FANOUT: u32 = 4;
/// The number of leaves, a power of `FANOUT`.
const RING: u32 = FANOUT.pow(4);
/// With no more keys than this in an arc, sending them is cheaper than descending.
const BATCH: usize = 6;

/// FNV-1a with a final mix: the same at every node and in every run.
struct Fnv(u64);

impl Hasher for Fnv {
    fn write(&mut self, bytes: &[u8]) {
        for &byte in bytes {
            self.0 = (self.0 ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
        }
    }

    fn finish(&self) -> u64 {
        let mixed = (self.0 ^ (self.0 >> 32)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        mixed ^ (mixed >> 29)
    }
}

fn digest(value: &impl Hash) -> u64 {
    let mut hasher = Fnv(0xcbf2_9ce4_8422_2325);
    value.hash(&mut hasher);
    hasher.finish()
}

/// The position of a key on the ring.
fn token(key: &impl Hash) -> u32 {
    (digest(key) % u64::from(RING)) as u32
}

/// An arc of the ring, and so a node of the tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Span {
    start: u32,
    width: u32,
}

impl Span {
    const ROOT: Span = Span { start: 0, width: RING };

    fn tokens(self) -> Range<u32> {
        self.start..self.start + self.width
    }

    fn children(self) -> impl Iterator<Item = Span> {
        let width = self.width / FANOUT;
        (0..FANOUT).map(move |i| Span { start: self.start + i * width, width })
    }
}

/// The hash tree. Only leaves that have keys are kept; inner nodes are computed when needed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Tree {
    leaves: BTreeMap<u32, u64>,
}

impl Tree {
    /// A leaf is the sum of the digests of its items, so that one can be exchanged in place.
    fn update<K: Hash, R: Hash>(&mut self, key: &K, old: Option<&R>, new: &R) {
        let item = |version: &R| digest(&(key, version));
        let leaf = self.leaves.entry(token(key)).or_default();
        *leaf = leaf.wrapping_sub(old.map_or(0, item)).wrapping_add(item(new));
    }

    fn hash(&self, span: Span) -> u64 {
        match self.leaves.range(span.tokens()).next() {
            None => 0,
            Some((_, &leaf)) if span.width == 1 => leaf,
            Some(_) => digest(&self.below(span)),
        }
    }

    fn below(&self, span: Span) -> Vec<u64> {
        span.children().map(|child| self.hash(child)).collect()
    }
}

/// What nodes send. Each message stands alone, so any may be lost, late or repeated.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Message<K, R> {
    /// A version that the sender has just written.
    Put(K, R),
    /// The sender's hashes of the children of an arc.
    Branches(Span, Vec<u64>),
    /// All that the sender has in an arc.
    Items(Span, Vec<(K, R)>),
    /// What `Items` lacked.
    Repair(Vec<(K, R)>),
}

/// Time for the next exchange of trees.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Gossip;

/// The latest version of each key. Tombstones stay for ever.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<K, R>(BTreeMap<K, R>);

impl<K, R> Default for Disk<K, R> {
    fn default() -> Self {
        Disk(BTreeMap::new())
    }
}

impl<K: Value + Ord, R: Value> Stable for Disk<K, R> {
    type Change = (K, R);
    fn apply(&mut self, (key, version): (K, R)) {
        self.0.insert(key, version);
    }
}

/// A storage node. Every key has the same preference list: all replicas.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AntiEntropy<K, R> {
    replicas: Vec<NodeId>,
    period: Time,
    /// The partner of the last exchange.
    partner: Option<NodeId>,
    items: BTreeMap<K, R>,
    tree: Tree,
}

impl<K: Value + Ord, R: Register> AntiEntropy<K, R> {
    /// Makes a node that compares trees with one replica each `period`, or never if that is 0.
    pub fn new(replicas: impl IntoIterator<Item = NodeId>, period: Time) -> Self {
        let mut replicas: Vec<_> = replicas.into_iter().collect();
        replicas.sort();
        let (items, tree) = (BTreeMap::new(), Tree::default());
        AntiEntropy { replicas, period, partner: None, items, tree }
    }

    fn peers(&self, me: NodeId) -> impl Iterator<Item = NodeId> {
        self.replicas.iter().copied().filter(move |&node| node != me)
    }

    fn version(&self, key: &K) -> R {
        self.items.get(key).cloned().unwrap_or_default()
    }

    fn items_in(&self, span: Span) -> Vec<(K, R)> {
        let inside = self.items.iter().filter(|(key, _)| span.tokens().contains(&token(key)));
        inside.map(|(key, version)| (key.clone(), version.clone())).collect()
    }

    fn report(&self, key: K, ctx: &mut Context<Self>) {
        let values = self.version(&key).values();
        ctx.indicate(Holds { key, values });
    }

    /// Puts a version into memory, and keeps the tree in step.
    fn index(&mut self, key: K, version: R) {
        self.tree.update(&key, self.items.get(&key), &version);
        self.items.insert(key, version);
    }

    fn install(&mut self, key: K, version: R, ctx: &mut Context<Self>) {
        ctx.store((key.clone(), version.clone()));
        self.index(key.clone(), version);
        self.report(key, ctx);
    }

    /// Takes from a version whatever is newer than ours.
    fn reconcile(&mut self, key: K, theirs: &R, ctx: &mut Context<Self>) {
        let ours = self.version(&key);
        let merged = ours.merge(theirs);
        if merged != ours {
            self.install(key, merged, ctx);
        }
    }

    fn reconcile_all(&mut self, items: &[(K, R)], ctx: &mut Context<Self>) {
        for (key, version) in items {
            self.reconcile(key.clone(), version, ctx);
        }
    }

    fn put(&mut self, key: K, value: Option<R::Written>, ctx: &mut Context<Self>) {
        let version = self.version(&key).write(ctx.me, ctx.clock().latest, value);
        self.reconcile(key.clone(), &version, ctx);
        for peer in self.peers(ctx.me) {
            ctx.send(peer, Message::Put(key.clone(), version.clone()));
        }
    }

    /// Goes one level down wherever the trees differ.
    fn descend(&self, peer: NodeId, span: Span, theirs: Vec<u64>, ctx: &mut Context<Self>) {
        for (child, hash) in span.children().zip(theirs) {
            if self.tree.hash(child) == hash {
                continue;
            }
            let items = self.items_in(child);
            if child.width == 1 || items.len() <= BATCH {
                ctx.send(peer, Message::Items(child, items));
            } else {
                ctx.send(peer, Message::Branches(child, self.tree.below(child)));
            }
        }
    }

    /// Takes the peer's items, and returns those in which it is behind.
    fn exchange(&mut self, peer: NodeId, span: Span, theirs: &[(K, R)], ctx: &mut Context<Self>) {
        self.reconcile_all(theirs, ctx);
        let mut newer = self.items_in(span);
        newer.retain(|item| !theirs.contains(item));
        if !newer.is_empty() {
            ctx.send(peer, Message::Repair(newer));
        }
    }

    fn schedule(&self, ctx: &mut Context<Self>) {
        if self.period > 0 {
            ctx.set_timer(Gossip, self.period..self.period + self.period / 4 + 1);
        }
    }
}

impl<K: Value + Ord, R: Register> Layer for AntiEntropy<K, R> {
    type Implements = SharedMap<K, Option<R::Written>>;
    type Uses = FairLossLink<Message<K, R>>;
    type Timer = Gossip;
    type Stable = Disk<K, R>;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.schedule(ctx);
    }

    fn on_request(&mut self, request: MapRequest<K, Option<R::Written>>, ctx: &mut Context<Self>) {
        match request {
            MapRequest::Set { key, value } => self.put(key, value, ctx),
            MapRequest::Read { key } => self.report(key, ctx),
        }
    }

    fn on_receive(&mut self, packet: Deliver<Message<K, R>>, ctx: &mut Context<Self>) {
        match packet.msg {
            Message::Put(key, version) => self.reconcile(key, &version, ctx),
            Message::Branches(span, hashes) => self.descend(packet.from, span, hashes, ctx),
            Message::Items(span, items) => self.exchange(packet.from, span, &items, ctx),
            Message::Repair(items) => self.reconcile_all(&items, ctx),
        }
    }

    /// Partners go round in a circle, so that every pair meets.
    fn on_timeout(&mut self, _: Gossip, ctx: &mut Context<Self>) {
        let last = self.partner.unwrap_or(ctx.me);
        self.partner = self.peers(ctx.me).min_by_key(|&peer| (peer <= last, peer));
        if let Some(peer) = self.partner {
            ctx.send(peer, Message::Branches(Span::ROOT, self.tree.below(Span::ROOT)));
        }
        self.schedule(ctx);
    }

    /// Rebuilds the tree, and reports every key: the crash may have swallowed the last report.
    fn on_recovery(mut node: Self, disk: Disk<K, R>, ctx: &mut Context<Self>) -> Self {
        for (key, version) in disk.0 {
            node.index(key.clone(), version);
            node.report(key, ctx);
        }
        node.schedule(ctx);
        node
    }
}
