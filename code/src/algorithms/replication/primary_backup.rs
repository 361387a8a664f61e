//! # Primary-backup replication
//!
//! **Implements** [`ReplicatedDatabase`]. **Uses** [`FifoLink`].
//!
//! **Model**: asynchronous, crash-stop; transactions end while the leader is up.
//!
//! **Guarantees**: a follower commits what the leader did
//! (`replicated_database::follows_leader`), in the same order; a client hears of no transaction
//! (`replicated_database::done_is_committed`) that the leader has not committed; and unless its client
//! or the leader crashes, each commits (`replicated_database::all_commit_without_crash`) at every correct replica.
//!
//! **How it works**: transactions execute at the leader, concurrently. When one is
//! finished it commits: the leader writes, and sends what was written to its followers
//! over FIFO links. They write it in the order in which it comes: that is the order of
//! commits, not that in which the transactions began. Nothing is executed twice.
//!
//! **Source**: notes, section 5.3 (A22); R5.10.
//!
//! **Departures**: the notes have this in words only. Here a transaction takes as long as
//! it says, and writes its name. How a database keeps transactions apart that execute
//! concurrently is left out.

/*
ANCHOR: pseudocode
initially
    data ← {}                    -- at the leader and at each follower
    executing ← {}               -- at the leader

on request to run the transaction work              -- at a client
    send Begin(work) to leader

on receiving Begin(work) from client                -- at the leader
    executing[work.name] ← client
    start executing work, concurrently with other transactions

on completion of the transaction name, which wrote written
    update data with written                        -- the commit
    send Ok(name) to executing[name], and remove name from executing
    send Commit(name, written) to each follower, over FIFO links

on receiving Commit(name, written)                  -- at a follower
    update data with written

on receiving Ok(name)                               -- at the client
    report that the transaction is done
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::service::*;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A packet between clients, leader and followers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet {
    /// Client to leader: execute this transaction.
    Begin(Work),
    /// Leader to client: that transaction is committed.
    Ok(u32),
    /// Leader to follower: that transaction has committed, and has written these data.
    Commit(u32, Data),
}

/// A database with a leader. Nodes that are neither leader nor follower are clients.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PrimaryBackup {
    leader: NodeId,
    followers: Vec<NodeId>,
    /// At the leader: the transactions that are executing, with their clients.
    executing: BTreeMap<u32, (NodeId, Work)>,
    /// The data that committed transactions have written.
    data: Data,
}

impl PrimaryBackup {
    /// With this leader and these followers, the same at all nodes.
    pub fn new(leader: NodeId, followers: impl IntoIterator<Item = NodeId>) -> Self {
        let (executing, data) = (BTreeMap::new(), Data::new());
        let followers = followers.into_iter().collect();
        PrimaryBackup { leader, followers, executing, data }
    }

    /// A transaction commits at this replica, and its data become visible.
    fn commit(&mut self, name: u32, written: Data, ctx: &mut Context<Self>) {
        self.data.extend(written);
        ctx.indicate(DatabaseEvent::Committed(name, self.data.clone()));
    }
}

impl Layer for PrimaryBackup {
    type Implements = ReplicatedDatabase;
    type Uses = FifoLink<Packet>;
    type Timer = u32;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: handlers
    // ANCHOR: beside on request to run
    /// A client sends its transaction to the leader.
    fn on_request(&mut self, work: Work, ctx: &mut Context<Self>) {
        ctx.send(self.leader, Packet::Begin(work));
    }

    /// A transaction begins at the leader, commits at a follower, or is done at its client.
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
        match msg {
            // ANCHOR: beside on receiving Begin
            Packet::Begin(work) => {
                ctx.set_timer(work.name, work.takes..work.takes + 1);
                self.executing.insert(work.name, (from, work));
            }
            // ANCHOR: beside on receiving Commit
            Packet::Commit(name, written) => self.commit(name, written, ctx),
            // ANCHOR: beside on receiving Ok
            Packet::Ok(name) => ctx.indicate(DatabaseEvent::Done(name)),
        }
    }

    // ANCHOR: beside on completion of the transaction
    /// At the leader a transaction is finished: it commits, here and then at the followers.
    fn on_timeout(&mut self, name: u32, ctx: &mut Context<Self>) {
        let Some((client, work)) = self.executing.remove(&name) else { return };
        let written: Data = work.keys.iter().map(|key| (*key, name)).collect();
        self.commit(name, written.clone(), ctx);
        ctx.send(client, Packet::Ok(name));
        for &follower in &self.followers {
            ctx.send(follower, Packet::Commit(name, written.clone()));
        }
    }
    // ANCHOR_END: handlers

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
