//! An eventually consistent store that tracks which replicas lack which records.
//!
//! In the notebook, replicas compare hashes from time to time. Here they never compare anything. A
//! replica with a new record puts it into an outbox for each other replica, and repeats it until
//! that replica has acknowledged it. So nothing is sent while nothing changes.
//!
//! It was written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::replication::LastWriterWins;
use distsys::replication::register::Register;
use distsys::scenarios::{Scenario, stores};
use distsys::service::*;
use std::collections::{BTreeMap, BTreeSet};

type Record = LastWriterWins<u64>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet {
    /// This is my record for this key.
    Have(char, Record),
    /// I have received this record.
    Ack(char, Record),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StoreByOutbox {
    replicas: Vec<NodeId>,
    patience: Time,
    /// The replicas that may lack this node's record, each with the key.
    outbox: BTreeSet<(NodeId, char)>,
    disk: Disk,
}

/// Time to send the records in the outbox again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Again;

impl StoreByOutbox {
    pub fn new(replicas: Vec<NodeId>, patience: Time) -> Self {
        StoreByOutbox { replicas, patience, outbox: BTreeSet::new(), disk: Disk::default() }
    }

    fn own(&self, key: char) -> Record {
        self.disk.0.get(&key).cloned().unwrap_or_default()
    }

    /// Takes over a record that is newer than its own, and passes it on.
    fn learn(&mut self, key: char, record: &Record, ctx: &mut Context<Self>) {
        let merged = self.own(key).merge(record);
        if merged != self.own(key) {
            self.disk.apply((key, merged.clone()));
            ctx.store((key, merged.clone()));
            ctx.indicate(Holds { key, values: merged.values() });
            self.tell_others(key, ctx);
        }
    }

    fn tell_others(&mut self, key: char, ctx: &mut Context<Self>) {
        let me = ctx.me;
        for &node in self.replicas.iter().filter(|&&node| node != me) {
            self.outbox.insert((node, key));
            ctx.send(node, Packet::Have(key, self.own(key)));
        }
        ctx.set_timer(Again, self.patience..self.patience + 1);
    }
}

impl Layer for StoreByOutbox {
    type Implements = SharedMap<char, Option<u64>>;
    type Uses = FairLossLink<Packet>;
    type Timer = Again;
    type Stable = Disk;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_request(&mut self, request: MapRequest<char, Option<u64>>, ctx: &mut Context<Self>) {
        match request {
            MapRequest::Read { key } => {
                ctx.indicate(Holds { key, values: self.own(key).values() });
            }
            MapRequest::Set { key, value } => {
                let record = self.own(key).write(ctx.me, ctx.clock().latest, value);
                self.learn(key, &record, ctx);
            }
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
        match msg {
            Packet::Have(key, record) => {
                self.learn(key, &record, ctx);
                ctx.send(from, Packet::Ack(key, record));
            }
            // An acknowledgement of an older record says nothing about the current one.
            Packet::Ack(key, record) if record == self.own(key) => {
                self.outbox.remove(&(from, key));
            }
            Packet::Ack(..) => {}
        }
    }

    fn on_timeout(&mut self, Again: Again, ctx: &mut Context<Self>) {
        for &(node, key) in &self.outbox {
            ctx.send(node, Packet::Have(key, self.own(key)));
            ctx.set_timer(Again, self.patience..self.patience + 1);
        }
    }

    /// The outbox is lost in a crash, so the node sends all its records to all replicas.
    fn on_recovery(fresh: Self, disk: Disk, ctx: &mut Context<Self>) -> Self {
        let mut node = StoreByOutbox { disk, ..fresh };
        for key in node.disk.0.clone().into_keys() {
            node.tell_others(key, ctx);
        }
        node
    }
}

/// The records, on stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk(BTreeMap<char, Record>);

impl Stable for Disk {
    type Change = (char, Record);
    fn apply(&mut self, (key, record): (char, Record)) {
        self.0.insert(key, record);
    }
}

/// Makes the scenario, because this type lacks the template's type parameters.
pub fn scenario() -> Scenario {
    stores::last_writer("anti-entropy", StoreByOutbox::new)
}
