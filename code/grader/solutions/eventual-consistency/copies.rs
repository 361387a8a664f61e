//! An eventually consistent store whose replicas send each other all their records.
//!
//! In the notebook, replicas compare hashes to find the records that differ. Here a replica sends
//! all its records after each write, and again from time to time, because packets may be lost. No
//! solution is simpler, but its cost grows with the number of records.
//!
//! It was written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::replication::LastWriterWins;
use distsys::replication::register::Register;
use distsys::scenarios::{Scenario, stores};
use distsys::service::*;
use std::collections::BTreeMap;

type Records = BTreeMap<char, LastWriterWins<u64>>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StoreByCopies {
    replicas: Vec<NodeId>,
    every: Time,
    disk: Disk,
}

/// Time to send all records again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SendAll;

impl StoreByCopies {
    pub fn new(replicas: Vec<NodeId>, every: Time) -> Self {
        StoreByCopies { replicas, every, disk: Disk::default() }
    }

    /// Takes over the records that are newer than its own.
    fn merge(&mut self, records: Records, ctx: &mut Context<Self>) {
        for (key, record) in records {
            let own = self.disk.0.get(&key).cloned().unwrap_or_default();
            let merged = own.merge(&record);
            if merged != own {
                self.disk.apply((key, merged.clone()));
                ctx.store((key, merged.clone()));
                ctx.indicate(Holds { key, values: merged.values() });
            }
        }
    }

    fn send_all(&self, ctx: &mut Context<Self>) {
        let me = ctx.me;
        for &node in self.replicas.iter().filter(|&&node| node != me) {
            ctx.send(node, self.disk.0.clone());
        }
    }
}

impl Layer for StoreByCopies {
    type Implements = SharedMap<char, Option<u64>>;
    type Uses = FairLossLink<Records>;
    type Timer = SendAll;
    type Stable = Disk;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        ctx.set_timer(SendAll, self.every..self.every + 1);
    }

    fn on_request(&mut self, request: MapRequest<char, Option<u64>>, ctx: &mut Context<Self>) {
        match request {
            MapRequest::Read { key } => {
                let values = self.disk.0.get(&key).map(Register::values).unwrap_or_default();
                ctx.indicate(Holds { key, values });
            }
            MapRequest::Set { key, value } => {
                let own = self.disk.0.get(&key).cloned().unwrap_or_default();
                let record = own.write(ctx.me, ctx.clock().latest, value);
                self.merge([(key, record)].into(), ctx);
                self.send_all(ctx);
            }
        }
    }

    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Records>, ctx: &mut Context<Self>) {
        self.merge(msg, ctx);
    }

    fn on_timeout(&mut self, SendAll: SendAll, ctx: &mut Context<Self>) {
        self.send_all(ctx);
        self.on_start(ctx);
    }

    fn on_recovery(fresh: Self, disk: Disk, ctx: &mut Context<Self>) -> Self {
        let mut node = StoreByCopies { disk, ..fresh };
        node.on_start(ctx);
        node
    }
}

/// The records, on stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk(Records);

impl Stable for Disk {
    type Change = (char, LastWriterWins<u64>);
    fn apply(&mut self, (key, record): Self::Change) {
        self.0.insert(key, record);
    }
}

/// Makes the scenario, because this type lacks the template's type parameters.
pub fn scenario() -> Scenario {
    stores::last_writer("anti-entropy", StoreByCopies::new)
}
