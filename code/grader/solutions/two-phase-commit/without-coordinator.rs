//! Two-phase commit without a coordinator.
//!
//! In the notebook, a coordinator collects the votes, and stores and sends its decision. Here every
//! participant sends its vote to all others, and counts the votes itself (Skeen 1981). There is no
//! decision to store, because the outcome follows from the votes, and no vote ever changes. A vote
//! contains the participants, so a node that receives it knows that it has to vote, too.
//!
//! It was written with the grader, so it is not independent.

use distsys::commit::Workspace;
use distsys::layer::*;
use distsys::scenarios::{Scenario, commit};
use distsys::service::*;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet {
    /// Client to participant: write this.
    Work(Transaction, Vec<Write>),
    /// Client to participant: these are the participants. Vote.
    Commit(Transaction, BTreeSet<NodeId>),
    /// Participant to participant: these are the participants, and this is my vote. What is yours?
    Ask(Transaction, BTreeSet<NodeId>, bool),
    /// Participant to participant: this is my vote.
    Answer(Transaction, bool),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CommitWithoutCoordinator {
    patience: Time,
    /// As a client: the participants of its transactions.
    begun: BTreeMap<Transaction, BTreeSet<NodeId>>,
    /// The writes and locks of transactions that have not ended.
    workspace: Workspace,
    /// The votes that this node knows.
    votes: BTreeMap<Transaction, BTreeMap<NodeId, bool>>,
    kept: CommitState,
}

impl CommitWithoutCoordinator {
    /// Makes a node. The first argument is the coordinator, which this solution does not need.
    pub fn new(_: NodeId, patience: Time) -> Self {
        let (begun, votes) = (BTreeMap::new(), BTreeMap::new());
        let (workspace, kept) = (Workspace::default(), CommitState::default());
        CommitWithoutCoordinator { patience, begun, workspace, votes, kept }
    }

    fn store(&mut self, step: CommitWrite, ctx: &mut Context<Self>) {
        self.kept.apply(step.clone());
        ctx.store(step);
    }

    /// Votes, unless the node has already voted, and returns its vote.
    fn vote(
        &mut self,
        tx: Transaction,
        participants: BTreeSet<NodeId>,
        ctx: &mut Context<Self>,
    ) -> bool {
        if let Some((_, work)) = self.kept.voted.get(&tx) {
            return work.is_some();
        }
        let yes = self.workspace.can_commit(tx);
        let work = yes.then(|| self.workspace.writes(tx));
        self.store(CommitWrite::Voted(tx, participants, work), ctx);
        if yes {
            ctx.indicate(CommitEvent::Ready(tx));
        }
        self.on_vote(ctx.me, tx, yes, ctx);
        self.ask(tx, ctx);
        yes
    }

    /// Asks the participants whose votes it does not know, and repeats this after a while.
    fn ask(&self, tx: Transaction, ctx: &mut Context<Self>) {
        let (Some((participants, work)), Some(votes)) =
            (self.kept.voted.get(&tx), self.votes.get(&tx))
        else {
            return;
        };
        for &node in participants.iter().filter(|node| !votes.contains_key(node)) {
            ctx.send(node, Packet::Ask(tx, participants.clone(), work.is_some()));
            ctx.set_timer(tx, self.patience..self.patience + 1);
        }
    }

    /// Counts a vote. One no aborts the transaction, and yes from all participants commits it.
    fn on_vote(&mut self, of: NodeId, tx: Transaction, yes: bool, ctx: &mut Context<Self>) {
        let Some((participants, _)) = self.kept.voted.get(&tx) else { return };
        let votes = self.votes.entry(tx).or_default();
        votes.insert(of, yes);
        if !yes {
            self.end(tx, Outcome::Abort, ctx);
        } else if participants.iter().all(|node| votes.get(node) == Some(&true)) {
            self.end(tx, Outcome::Commit, ctx);
        }
    }

    fn end(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        if !self.kept.ended.contains_key(&tx) {
            self.workspace.release(tx);
            self.store(CommitWrite::Ended(tx, outcome), ctx);
            ctx.indicate(CommitEvent::Ended(tx, outcome));
        }
    }
}

impl Layer for CommitWithoutCoordinator {
    type Implements = AtomicCommit;
    type Uses = FairLossLink<Packet>;
    /// Time to ask again for the votes on this transaction.
    type Timer = Transaction;
    type Stable = CommitState;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_request(&mut self, request: CommitRequest, ctx: &mut Context<Self>) {
        match request {
            CommitRequest::Begin(tx, work) => {
                self.begun.insert(tx, work.keys().copied().collect());
                for (node, writes) in work {
                    ctx.send(node, Packet::Work(tx, writes));
                }
            }
            CommitRequest::Commit(tx) => {
                let participants = self.begun.remove(&tx).unwrap_or_default();
                for &node in &participants {
                    ctx.send(node, Packet::Commit(tx, participants.clone()));
                }
            }
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
        match msg {
            Packet::Work(tx, writes) => {
                if !self.kept.voted.contains_key(&tx) {
                    self.workspace.execute(tx, writes);
                }
            }
            Packet::Commit(tx, participants) => _ = self.vote(tx, participants, ctx),
            Packet::Ask(tx, participants, yes) => {
                let own = self.vote(tx, participants, ctx);
                ctx.send(from, Packet::Answer(tx, own));
                self.on_vote(from, tx, yes, ctx);
            }
            Packet::Answer(tx, yes) => self.on_vote(from, tx, yes, ctx),
        }
    }

    fn on_timeout(&mut self, tx: Transaction, ctx: &mut Context<Self>) {
        self.ask(tx, ctx);
    }

    /// Only the node's own votes are on stable storage, so it asks for the others again.
    fn on_recovery(fresh: Self, kept: CommitState, ctx: &mut Context<Self>) -> Self {
        let mut node = CommitWithoutCoordinator { kept, ..fresh };
        let mut in_doubt = BTreeMap::new();
        for (tx, (_, work)) in node.kept.voted.clone() {
            node.votes.insert(tx, [(ctx.me, work.is_some())].into());
            match (node.kept.ended.get(&tx), work) {
                (Some(&outcome), _) => ctx.indicate(CommitEvent::WasOver(tx, outcome)),
                (None, Some(work)) => {
                    ctx.indicate(CommitEvent::Ready(tx));
                    in_doubt.insert(tx, work);
                }
                // The node crashed after it had voted no, and before it ended the transaction.
                (None, None) => node.end(tx, Outcome::Abort, ctx),
            }
            node.ask(tx, ctx);
        }
        node.workspace = Workspace::new(in_doubt.clone());
        // A sole participant gets no further vote that would make it count.
        for tx in in_doubt.into_keys() {
            node.on_vote(ctx.me, tx, true, ctx);
        }
        node
    }
}

/// The state on stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct CommitState {
    /// The node's own votes: the participants, and the writes if it has voted yes.
    voted: BTreeMap<Transaction, (BTreeSet<NodeId>, Option<Vec<Write>>)>,
    /// The outcome of each transaction that has ended.
    ended: BTreeMap<Transaction, Outcome>,
    /// The writes of the committed transactions.
    data: BTreeMap<char, u64>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CommitWrite {
    Voted(Transaction, BTreeSet<NodeId>, Option<Vec<Write>>),
    Ended(Transaction, Outcome),
}

impl Stable for CommitState {
    type Change = CommitWrite;
    fn apply(&mut self, step: CommitWrite) {
        match step {
            CommitWrite::Voted(tx, participants, work) => {
                _ = self.voted.insert(tx, (participants, work));
            }
            CommitWrite::Ended(tx, outcome) => {
                self.ended.insert(tx, outcome);
                if outcome == Outcome::Commit {
                    self.data.extend(self.voted[&tx].1.iter().flatten().map(|it| (it.key, it.value)));
                }
            }
        }
    }
}

pub fn scenario() -> Scenario {
    commit::two_phase_with_data("two-phase-commit", CommitWithoutCoordinator::new, |node| node.kept.data.clone())
}
