//! Direct mail (Demers et al.) backed by Scuttlebutt: each node numbers its writes, and peers trade
//! version vectors in turn, then the newer updates. Removals stay as death certificates.

use distsys::layer::*;
use distsys::replication::register::Register;
use distsys::service::*;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// For each origin, the version up to which all its writes are held or superseded.
pub type Digest = BTreeMap<NodeId, u64>;

fn version_of(digest: &Digest, origin: NodeId) -> u64 {
    digest.get(&origin).copied().unwrap_or(0)
}

/// The write number `version` of the node `origin`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Update<K, R> {
    origin: NodeId,
    version: u64,
    key: K,
    record: R,
}

/// A round is `Offer`, `Reply`, `Rest`. Each carries the digest of its sender.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Gossip<K, R> {
    Mail(Update<K, R>),
    Offer(Digest),
    Reply(Digest, Vec<Update<K, R>>),
    Rest(Digest, Vec<Update<K, R>>),
}

/// Time for the next round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Round;

/// A change of the database.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Step<K, R> {
    Keep(Update<K, R>),
    Advance(NodeId, u64),
}

/// The stable state: for each key, the latest update from each origin.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Database<K, R> {
    latest: BTreeMap<K, BTreeMap<NodeId, Update<K, R>>>,
    digest: Digest,
}

impl<K, R> Default for Database<K, R> {
    fn default() -> Self {
        Database { latest: BTreeMap::new(), digest: Digest::new() }
    }
}

impl<K: Value + Ord, R: Register> Stable for Database<K, R> {
    type Change = Step<K, R>;

    fn apply(&mut self, step: Step<K, R>) {
        match step {
            Step::Keep(update) => {
                self.latest.entry(update.key.clone()).or_default().insert(update.origin, update);
            }
            Step::Advance(origin, version) => {
                self.digest.insert(origin, version);
            }
        }
    }
}

impl<K: Value + Ord, R: Register> Database<K, R> {
    /// What all origins have written to the key, merged.
    fn record(&self, key: &K) -> R {
        let updates = self.latest.get(key).into_iter().flat_map(BTreeMap::values);
        updates.map(|u| u.record.clone()).reduce(|a, b| a.merge(&b)).unwrap_or_default()
    }

    fn is_news(&self, update: &Update<K, R>) -> bool {
        let held = self.latest.get(&update.key).and_then(|origins| origins.get(&update.origin));
        held.is_none_or(|held| held.version < update.version)
    }

    /// Everything that a node with this digest may lack.
    fn beyond(&self, digest: &Digest) -> Vec<Update<K, R>> {
        let updates = self.latest.values().flat_map(BTreeMap::values);
        updates.filter(|u| u.version > version_of(digest, u.origin)).cloned().collect()
    }
}

/// A node with a full copy of the map.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AntiEntropy<K, R> {
    replicas: BTreeSet<NodeId>,
    period: Time,
    /// The peer of the last round.
    partner: Option<NodeId>,
    db: Database<K, R>,
}

impl<K: Value + Ord, R: Register> AntiEntropy<K, R> {
    /// Makes a node that gossips with one of the replicas in each `period`; 0 means never.
    pub fn new(replicas: impl IntoIterator<Item = NodeId>, period: Time) -> Self {
        let replicas = replicas.into_iter().collect();
        AntiEntropy { replicas, period, partner: None, db: Database::default() }
    }

    fn peers(&self, me: NodeId) -> impl Iterator<Item = NodeId> {
        self.replicas.iter().copied().filter(move |peer| *peer != me)
    }

    fn persist(&mut self, step: Step<K, R>, ctx: &mut Context<Self>) {
        self.db.apply(step.clone());
        ctx.store(step);
    }

    fn show(&self, key: K, ctx: &mut Context<Self>) {
        let values = self.db.record(&key).values();
        ctx.indicate(Holds { key, values });
    }

    fn schedule(&self, ctx: &mut Context<Self>) {
        if self.period > 0 {
            ctx.set_timer(Round, self.period * 3 / 4..self.period + 1);
        }
    }

    fn write(&mut self, key: K, value: Option<R::Written>, ctx: &mut Context<Self>) {
        let origin = ctx.me;
        let version = version_of(&self.db.digest, origin) + 1;
        let record = self.db.record(&key).write(origin, ctx.clock().latest, value);
        let update = Update { origin, version, key, record };
        self.absorb(Digest::from([(origin, version)]), vec![update.clone()], ctx);
        for peer in self.peers(origin) {
            ctx.send(peer, Gossip::Mail(update.clone()));
        }
    }

    /// Stores the updates and the versions that they complete in one step, and then shows them.
    fn absorb(&mut self, covered: Digest, updates: Vec<Update<K, R>>, ctx: &mut Context<Self>) {
        let mut touched = BTreeSet::new();
        for update in updates {
            if self.db.is_news(&update) {
                touched.insert(update.key.clone());
                self.persist(Step::Keep(update), ctx);
            }
        }
        for (origin, version) in covered {
            if version > version_of(&self.db.digest, origin) {
                self.persist(Step::Advance(origin, version), ctx);
            }
        }
        for key in touched {
            self.show(key, ctx);
        }
    }

    /// Mail is lost and reordered, so it moves the digest only if it leaves no gap.
    fn on_mail(&mut self, update: Update<K, R>, ctx: &mut Context<Self>) {
        let mut covered = Digest::new();
        if update.version == version_of(&self.db.digest, update.origin) + 1 {
            covered.insert(update.origin, update.version);
        }
        self.absorb(covered, vec![update], ctx);
    }

    fn on_offer(&self, from: NodeId, theirs: &Digest, ctx: &mut Context<Self>) {
        let updates = self.db.beyond(theirs);
        if !updates.is_empty() || *theirs != self.db.digest {
            ctx.send(from, Gossip::Reply(self.db.digest.clone(), updates));
        }
    }

    /// Digests only grow, so even a late reply fills every gap below the digest that it carries.
    fn on_reply(
        &mut self,
        from: NodeId,
        theirs: Digest,
        updates: Vec<Update<K, R>>,
        ctx: &mut Context<Self>,
    ) {
        self.absorb(theirs.clone(), updates, ctx);
        let rest = self.db.beyond(&theirs);
        if !rest.is_empty() {
            ctx.send(from, Gossip::Rest(self.db.digest.clone(), rest));
        }
    }
}

impl<K: Value + Ord, R: Register> Layer for AntiEntropy<K, R> {
    type Implements = SharedMap<K, Option<R::Written>>;
    type Uses = FairLossLink<Gossip<K, R>>;
    type Timer = Round;
    type Stable = Database<K, R>;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.schedule(ctx);
    }

    fn on_request(&mut self, request: MapRequest<K, Option<R::Written>>, ctx: &mut Context<Self>) {
        match request {
            MapRequest::Set { key, value } => self.write(key, value, ctx),
            MapRequest::Read { key } => self.show(key, ctx),
        }
    }

    fn on_receive(&mut self, packet: Deliver<Gossip<K, R>>, ctx: &mut Context<Self>) {
        match packet.msg {
            Gossip::Mail(update) => self.on_mail(update, ctx),
            Gossip::Offer(theirs) => self.on_offer(packet.from, &theirs, ctx),
            Gossip::Reply(theirs, updates) => self.on_reply(packet.from, theirs, updates, ctx),
            Gossip::Rest(theirs, updates) => self.absorb(theirs, updates, ctx),
        }
    }

    /// Goes round the ring of peers, so that every pair meets again and again.
    fn on_timeout(&mut self, Round: Round, ctx: &mut Context<Self>) {
        let last = self.partner.unwrap_or(ctx.me);
        let next = self.peers(ctx.me).find(|peer| *peer > last);
        self.partner = next.or_else(|| self.peers(ctx.me).next());
        if let Some(peer) = self.partner {
            ctx.send(peer, Gossip::Offer(self.db.digest.clone()));
            self.schedule(ctx);
        }
    }

    fn on_recovery(fresh: Self, db: Database<K, R>, ctx: &mut Context<Self>) -> Self {
        let node = AntiEntropy { db, ..fresh };
        // The crash may have come between storing a value and showing it.
        for key in node.db.latest.keys() {
            node.show(key.clone(), ctx);
        }
        node.schedule(ctx);
        node
    }
}
