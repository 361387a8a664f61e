//! # Fault-tolerant two-phase commit
//!
//! **Implements** [`AtomicCommit`]. **Uses** [`TotalOrderBroadcast`] beside [`ReliableLink`]s
//! and a [`FailureDetector`].
//!
//! **Model**: crash-stop, partially synchronous; as many crashes as the broadcast tolerates.
//!
//! **Guarantees**: agreement (`atomic_commit::agreement`): no node commits a transaction that
//! another node aborts, not even one that crashes later; validity
//! (`atomic_commit::validity`): a transaction commits only if all its participants have voted
//! yes; each participant decides once (`atomic_commit::once`); isolation
//! (`atomic_commit::isolation`): locks are held until the transaction ends; if nothing goes
//! wrong, a transaction commits if all participants can
//! (`atomic_commit::commits_when_calm`), and they can if its keys are free
//! (`atomic_commit::commits_when_free`) or abandoned (`atomic_commit::no_orphaned_locks`); and
//! termination (`atomic_commit::termination`), whichever nodes crash.
//!
//! **How it works**: there is no coordinator. The participants broadcast their votes in total
//! order, and each of them counts. A node that suspects a participant broadcasts a no on its
//! behalf. The participant may have voted yes itself, but only the first vote for each
//! participant counts, and in total order the first vote is the same at all nodes.
//!
//! **Source**: notes, section 7.1 (A27), after Gray and Lamport, *Consensus on transaction
//! commit* (2006).
//!
//! **Departures**: a vote lists the participants, so that a node can take it for the
//! *prepare* if it arrives first. In the notes, a node ignores such a vote, and then one node
//! may commit and another abort. A node remembers which nodes it suspects, for transactions
//! that it hears of later. The broadcast goes to all nodes, and those that do not take part
//! ignore it. A participant that has not voted within two seconds gives the locks to the next
//! transaction that needs them, and will vote no. Nodes only decide outcomes, and keep no data.

/*
ANCHOR: pseudocode
initially
    replicas ← {}                -- replicas[tx]: its participants
    decided ← {}                 -- the transactions that have ended

on request to commit tx with participants nodes     -- at the client
    send Prepare(tx, nodes) to each of nodes

on receiving Prepare(tx, nodes)
    replicas[tx] ← nodes
    vote(tx, me, whether tx can commit here)

on suspecting node
    for each tx not in decided with node in replicas[tx]
        vote(tx, node, false)    -- on its behalf

function vote(tx, voter, yes)    -- voter: whose vote it counts as
    broadcast Vote(tx, replicas[tx], voter, yes) by total order broadcast
ANCHOR_END: pseudocode

ANCHOR: pseudocode_count
initially
    commit_votes[tx] ← {} for every tx   -- whose first vote was yes

on delivering Vote(tx, nodes, voter, yes) by total order broadcast
    is_first ← voter is in replicas[tx], but not in commit_votes[tx]
    if is_first, and tx is not in decided
        if yes
            add voter to commit_votes[tx]
            if commit_votes[tx] = replicas[tx]
                end(tx, Commit)
        else
            end(tx, Abort)

function end(tx, outcome)
    add tx to decided
    commit or abort tx, and release its locks
ANCHOR_END: pseudocode_count

ANCHOR: pseudocode_early
initially
    suspected ← {}

function on_prepare(tx, nodes)   -- for every Prepare that arrives
    if tx is not in replicas
        handle Prepare(tx, nodes) as above
        for each node in both nodes and suspected
            vote(tx, node, false)

function on_suspect(node)        -- for every suspicion
    add node to suspected        -- removed if the suspicion is withdrawn
    handle the suspicion as above

function on_vote(tx, nodes, voter, yes)   -- nodes: the voter's replicas[tx]
    if me is in nodes
        on_prepare(tx, nodes)    -- the vote may overtake the Prepare
        handle the Vote as above
ANCHOR_END: pseudocode_early
*/

use crate::beside::ports;
use crate::commit::Workspace;
use crate::layer::*;
use crate::service::*;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

ports! {
    /// Links for the client, a total order for the votes, and a failure detector.
    pub LinkOrderDetector uses
        Link(SendTo<Packet>): ReliableLink<Packet>,
        Order(Broadcast<Vote>): TotalOrderBroadcast<Vote>,
        Detector(Never): FailureDetector;
    asks Ask, hears Hear
}

/// The messages from a client to the participants.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet {
    /// Do these writes.
    Work(Transaction, Vec<Write>),
    /// These are the participants: can you commit?
    Prepare(Transaction, BTreeSet<NodeId>),
}

/// A vote, which participants broadcast.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Vote {
    /// The transaction …
    pub tx: Transaction,
    /// … its participants …
    pub replicas: BTreeSet<NodeId>,
    /// … and the participant whose vote this is. Another node may have broadcast it.
    pub of: NodeId,
    /// Yes or no.
    pub yes: bool,
}

/// Two-phase commit in which every participant counts the votes, all in the same order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct FaultTolerantCommit {
    /// As a client: the participants of its transactions.
    participants: BTreeMap<Transaction, BTreeSet<NodeId>>,
    /// The writes and locks of transactions that are not over.
    workspace: Workspace,
    /// The participants of each transaction that this node knows of.
    replicas: BTreeMap<Transaction, BTreeSet<NodeId>>,
    /// For each transaction, the participants whose first vote was yes.
    commit_votes: BTreeMap<Transaction, BTreeSet<NodeId>>,
    /// The transactions that are decided.
    decided: BTreeSet<Transaction>,
    /// The nodes that the failure detector suspects now.
    suspected: BTreeSet<NodeId>,
}

impl FaultTolerantCommit {
    /// Makes a node, for any number of nodes.
    pub fn new() -> Self {
        FaultTolerantCommit::default()
    }

    // ANCHOR: handlers
    // ANCHOR: beside on request to commit
    /// At the client: asks every participant to prepare.
    fn ask(tx: Transaction, nodes: &BTreeSet<NodeId>, ctx: &mut Context<Self>) {
        for &node in nodes {
            ctx.send(node, Packet::Prepare(tx, nodes.clone()));
        }
    }

    // ANCHOR: beside on receiving Prepare
    /// Casts this node's own vote.
    fn prepare(&mut self, tx: Transaction, nodes: &BTreeSet<NodeId>, ctx: &mut Context<Self>) {
        self.replicas.insert(tx, nodes.clone());
        let yes = self.workspace.can_commit(tx);
        if yes {
            ctx.indicate(CommitEvent::Ready(tx));
        }
        self.vote(tx, ctx.me, yes, ctx);
    }

    // ANCHOR: beside on suspecting
    /// Votes no on behalf of a suspected node, in each undecided transaction that it takes part in.
    fn suspect(&mut self, node: NodeId, ctx: &mut Context<Self>) {
        for (&tx, replicas) in &self.replicas {
            if replicas.contains(&node) && !self.decided.contains(&tx) {
                self.vote(tx, node, false, ctx);
            }
        }
    }

    // ANCHOR: beside function vote
    /// Sends a vote in the name of `voter` by total order broadcast.
    fn vote(&self, tx: Transaction, voter: NodeId, yes: bool, ctx: &mut Context<Self>) {
        ctx.broadcast(Vote { tx, replicas: self.replicas[&tx].clone(), of: voter, yes });
    }
    // ANCHOR_END: handlers

    // ANCHOR: count
    // ANCHOR: beside on delivering Vote
    /// Counts a vote that the broadcast delivers, if it is the first vote of its participant.
    fn count(&mut self, tx: Transaction, voter: NodeId, yes: bool, ctx: &mut Context<Self>) {
        let replicas = &self.replicas[&tx];
        let commit_votes = self.commit_votes.entry(tx).or_default();
        let is_first = replicas.contains(&voter) && !commit_votes.contains(&voter);
        if !is_first || self.decided.contains(&tx) {
            return;
        }
        if yes {
            commit_votes.insert(voter);
            if commit_votes == replicas {
                self.end(tx, Outcome::Commit, ctx);
            }
        } else {
            self.end(tx, Outcome::Abort, ctx);
        }
    }

    // ANCHOR: beside function end
    /// Ends the transaction at this node, and releases its locks.
    fn end(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        self.decided.insert(tx);
        self.workspace.release(tx);
        ctx.indicate(CommitEvent::Ended(tx, outcome));
    }
    // ANCHOR_END: count

    // ANCHOR: early
    // ANCHOR: beside function on_prepare
    /// Prepares a transaction when this node first hears of it, and acts on earlier suspicions.
    fn on_prepare(&mut self, tx: Transaction, nodes: &BTreeSet<NodeId>, ctx: &mut Context<Self>) {
        if self.replicas.contains_key(&tx) {
            return;
        }
        self.prepare(tx, nodes, ctx);
        for &node in self.suspected.intersection(nodes) {
            self.vote(tx, node, false, ctx);
        }
    }

    // ANCHOR: beside function on_suspect
    /// Acts on a suspicion, and remembers it for transactions that this node hears of later.
    fn on_suspect(&mut self, node: NodeId, ctx: &mut Context<Self>) {
        self.suspected.insert(node);
        self.suspect(node, ctx);
    }

    // ANCHOR: beside function on_vote
    /// Counts a vote at a participant, which prepares first if the vote has overtaken the request.
    fn on_vote(&mut self, vote: &Vote, ctx: &mut Context<Self>) {
        if !vote.replicas.contains(&ctx.me) {
            return;
        }
        self.on_prepare(vote.tx, &vote.replicas, ctx);
        self.count(vote.tx, vote.of, vote.yes, ctx);
    }
    // ANCHOR_END: early
}

impl Layer for FaultTolerantCommit {
    type Implements = AtomicCommit;
    type Uses = LinkOrderDetector;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::PartiallySynchronous);

    /// The client has the participants do the work, and then asks them to prepare.
    fn on_request(&mut self, request: CommitRequest, ctx: &mut Context<Self>) {
        match request {
            CommitRequest::Begin(tx, work) => {
                self.participants.insert(tx, work.keys().copied().collect());
                for (node, writes) in work {
                    ctx.send(node, Packet::Work(tx, writes));
                }
            }
            CommitRequest::Commit(tx) => {
                let nodes = self.participants.remove(&tx).unwrap_or_default();
                Self::ask(tx, &nodes, ctx);
            }
        }
    }

    /// A client's message arrives, a vote is delivered, or the failure detector reports.
    fn on_receive(&mut self, hear: Hear, ctx: &mut Context<Self>) {
        match hear {
            Hear::Link(Deliver { msg: Packet::Work(tx, writes), .. }) => {
                if !self.replicas.contains_key(&tx) {
                    let prepared = |other| self.replicas.contains_key(&other);
                    self.workspace.execute_at(ctx.clock().monotonic, tx, writes, prepared);
                }
            }
            Hear::Link(Deliver { msg: Packet::Prepare(tx, replicas), .. }) => {
                self.on_prepare(tx, &replicas, ctx);
            }
            Hear::Order(Deliver { msg: vote, .. }) => self.on_vote(&vote, ctx),
            Hear::Detector(Suspicion::Suspect(node)) => self.on_suspect(node, ctx),
            Hear::Detector(Suspicion::Restore(node)) => {
                self.suspected.remove(&node);
            }
        }
    }

    /// Crash-stop: a node that recovers is a new node.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
