//! Two-phase commit in which participants ask for the outcome.
//!
//! In the notebook, the coordinator repeats its decision until all participants have acknowledged
//! it. Here it sends the decision once, and nothing is acknowledged: a participant that has voted
//! yes repeats its vote until it hears the outcome.
//!
//! The coordinator stores its decisions, but not the participants that it has asked. If it knows
//! nothing of a transaction, because it has crashed, it aborts the transaction when a participant
//! asks ("presumed abort", Mohan and Lindsay 1983). A participant that is not asked to vote aborts
//! by itself after a while.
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
    /// Client to coordinator: commit, at these participants.
    Commit(Transaction, BTreeSet<NodeId>),
    /// Coordinator to participant: can you commit?
    Prepare(Transaction),
    /// Participant to coordinator: my vote is yes (`true`) or no. What is the outcome?
    Vote(Transaction, bool),
    /// Coordinator to participant: this is the outcome.
    End(Transaction, Outcome),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CommitByAsking {
    coordinator: NodeId,
    patience: Time,
    /// As a client: the participants of its transactions.
    begun: BTreeMap<Transaction, BTreeSet<NodeId>>,
    /// As the coordinator: for each undecided transaction, the participants, and those of them that
    /// have voted yes.
    open: BTreeMap<Transaction, (BTreeSet<NodeId>, BTreeSet<NodeId>)>,
    /// As a participant: the writes and locks of transactions that have not ended.
    workspace: Workspace,
    kept: CommitState,
}

/// The packets that a node waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// As the coordinator: the votes on a transaction.
    Votes(Transaction),
    /// As a participant: the request to vote, and then the outcome.
    Word(Transaction),
}

impl CommitByAsking {
    pub fn new(coordinator: NodeId, patience: Time) -> Self {
        let (begun, open) = (BTreeMap::new(), BTreeMap::new());
        let (workspace, kept) = (Workspace::default(), CommitState::default());
        CommitByAsking { coordinator, patience, begun, open, workspace, kept }
    }

    fn store(&mut self, step: CommitWrite, ctx: &mut Context<Self>) {
        self.kept.apply(step.clone());
        ctx.store(step);
    }

    /// At the coordinator: a client asks to commit.
    fn on_commit(
        &mut self,
        tx: Transaction,
        participants: BTreeSet<NodeId>,
        ctx: &mut Context<Self>,
    ) {
        if self.kept.decided.contains_key(&tx) || self.open.contains_key(&tx) {
            return;
        }
        for &node in &participants {
            ctx.send(node, Packet::Prepare(tx));
        }
        self.open.insert(tx, (participants, BTreeSet::new()));
        ctx.set_timer(Timer::Votes(tx), self.patience..self.patience + 1);
    }

    /// At the coordinator: a participant votes, and asks for the outcome.
    fn on_vote(&mut self, from: NodeId, tx: Transaction, yes: bool, ctx: &mut Context<Self>) {
        if let Some(&outcome) = self.kept.decided.get(&tx) {
            ctx.send(from, Packet::End(tx, outcome));
            return;
        }
        match self.open.get_mut(&tx) {
            Some((participants, voters)) if yes => {
                voters.insert(from);
                if voters == participants {
                    self.decide(tx, Outcome::Commit, ctx);
                }
            }
            // The vote is no, or this node knows nothing of the transaction, because it has
            // crashed.
            _ => self.decide(tx, Outcome::Abort, ctx),
        }
    }

    fn decide(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        self.store(CommitWrite::Decided(tx, outcome), ctx);
        ctx.indicate(CommitEvent::Decided(tx, outcome));
        ctx.cancel_timer(Timer::Votes(tx));
        let (participants, _) = self.open.remove(&tx).unwrap_or_default();
        for node in participants {
            ctx.send(node, Packet::End(tx, outcome));
        }
    }

    /// At a participant: the coordinator asks for its vote.
    fn on_prepare(&mut self, tx: Transaction, ctx: &mut Context<Self>) {
        if self.kept.ended.contains_key(&tx) {
            return;
        }
        if !self.kept.ready.contains_key(&tx) && self.workspace.can_commit(tx) {
            self.store(CommitWrite::Ready(tx, self.workspace.writes(tx)), ctx);
            ctx.indicate(CommitEvent::Ready(tx));
        }
        self.vote(tx, ctx);
    }

    /// Votes yes, and sets a timer to repeat the vote; or votes no, and aborts.
    fn vote(&mut self, tx: Transaction, ctx: &mut Context<Self>) {
        let yes = self.kept.ready.contains_key(&tx);
        if yes {
            ctx.set_timer(Timer::Word(tx), self.patience..self.patience + 1);
        } else {
            self.end(tx, Outcome::Abort, ctx);
        }
        ctx.send(self.coordinator, Packet::Vote(tx, yes));
    }

    fn end(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        if !self.kept.ended.contains_key(&tx) {
            self.workspace.release(tx);
            ctx.cancel_timer(Timer::Word(tx));
            self.store(CommitWrite::Ended(tx, outcome), ctx);
            ctx.indicate(CommitEvent::Ended(tx, outcome));
        }
    }
}

impl Layer for CommitByAsking {
    type Implements = AtomicCommit;
    type Uses = FairLossLink<Packet>;
    type Timer = Timer;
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
                if let Some(participants) = self.begun.remove(&tx) {
                    ctx.send(self.coordinator, Packet::Commit(tx, participants));
                }
            }
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
        match msg {
            Packet::Work(tx, writes) => {
                if !self.kept.ready.contains_key(&tx) && !self.kept.ended.contains_key(&tx) {
                    self.workspace.execute(tx, writes);
                    ctx.set_timer(Timer::Word(tx), 10 * self.patience..10 * self.patience + 1);
                }
            }
            Packet::Commit(tx, participants) => self.on_commit(tx, participants, ctx),
            Packet::Prepare(tx) => self.on_prepare(tx, ctx),
            Packet::Vote(tx, yes) => self.on_vote(from, tx, yes, ctx),
            Packet::End(tx, outcome) => self.end(tx, outcome, ctx),
        }
    }

    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            Timer::Votes(tx) => self.decide(tx, Outcome::Abort, ctx),
            Timer::Word(tx) => self.vote(tx, ctx),
        }
    }

    /// A participant asks for the outcome of each transaction that it is in doubt about. A
    /// coordinator waits until it is asked.
    fn on_recovery(fresh: Self, kept: CommitState, ctx: &mut Context<Self>) -> Self {
        for (&tx, &outcome) in &kept.ended {
            ctx.indicate(CommitEvent::WasOver(tx, outcome));
        }
        let mut in_doubt = kept.ready.clone();
        in_doubt.retain(|tx, _| !kept.ended.contains_key(tx));
        let mut node =
            CommitByAsking { workspace: Workspace::new(in_doubt.clone()), kept, ..fresh };
        for tx in in_doubt.into_keys() {
            ctx.indicate(CommitEvent::Ready(tx));
            node.vote(tx, ctx);
        }
        node
    }
}

/// The state on stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct CommitState {
    /// As the coordinator: its decisions.
    decided: BTreeMap<Transaction, Outcome>,
    /// As a participant: the writes of each transaction that it has voted yes on.
    ready: BTreeMap<Transaction, Vec<Write>>,
    /// As a participant: the outcome of each transaction that has ended.
    ended: BTreeMap<Transaction, Outcome>,
    /// The writes of the committed transactions.
    data: BTreeMap<char, u64>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CommitWrite {
    Decided(Transaction, Outcome),
    Ready(Transaction, Vec<Write>),
    Ended(Transaction, Outcome),
}

impl Stable for CommitState {
    type Change = CommitWrite;
    fn apply(&mut self, step: CommitWrite) {
        match step {
            CommitWrite::Decided(tx, outcome) => _ = self.decided.insert(tx, outcome),
            CommitWrite::Ready(tx, writes) => _ = self.ready.insert(tx, writes),
            CommitWrite::Ended(tx, outcome) => {
                self.ended.insert(tx, outcome);
                if outcome == Outcome::Commit {
                    self.data.extend(self.ready.get(&tx).into_iter().flatten().map(|it| (it.key, it.value)));
                }
            }
        }
    }
}

pub fn scenario() -> Scenario {
    commit::two_phase_with_data("two-phase-commit", CommitByAsking::new, |node| node.kept.data.clone())
}
