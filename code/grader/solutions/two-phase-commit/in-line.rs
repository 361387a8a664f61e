//! Two-phase commit in which the participants vote one after the other.
//!
//! In the notebook, the coordinator asks all participants at once. Here it asks only the first one.
//! A participant that can commit passes the question on to the next one, and the last one reports
//! to the coordinator that all can. This takes fewer packets, but more time (Gray 1978).
//!
//! On stable storage, a node has only a log, and looks up there everything that it needs to know
//! about a transaction.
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
    Commit(Transaction, Vec<NodeId>),
    /// To the next participant: all participants before you can commit. If you can, too, ask these.
    Line(Transaction, Vec<NodeId>),
    /// To the coordinator: all participants can commit, or one cannot.
    Result(Transaction, Outcome),
    /// Coordinator to participant: this is the decision.
    End(Transaction, Outcome),
    /// Participant to coordinator: I have carried out the decision.
    Ack(Transaction),
}

/// A log entry about a transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Entry {
    /// The coordinator asks these participants.
    Asked(Vec<NodeId>),
    /// The coordinator has decided.
    Decided(Outcome),
    /// This participant has acknowledged the decision.
    Told(NodeId),
    /// The participant can now commit these writes, even after a crash.
    Ready(Vec<Write>),
    /// The transaction has ended at this participant.
    Ended(Outcome),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CommitInLine {
    coordinator: NodeId,
    patience: Time,
    /// As a client: the participants of its transactions.
    begun: BTreeMap<Transaction, Vec<NodeId>>,
    /// As a participant: the writes and locks of transactions that have not ended.
    workspace: Workspace,
    log: Log,
}

impl CommitInLine {
    pub fn new(coordinator: NodeId, patience: Time) -> Self {
        let (begun, workspace, log) = (BTreeMap::new(), Workspace::default(), Log::default());
        CommitInLine { coordinator, patience, begun, workspace, log }
    }

    fn write(&mut self, tx: Transaction, entry: Entry, ctx: &mut Context<Self>) {
        self.log.apply((tx, entry.clone()));
        ctx.store((tx, entry));
    }

    /// At the coordinator: a client asks to commit.
    fn on_commit(&mut self, tx: Transaction, participants: &[NodeId], ctx: &mut Context<Self>) {
        if self.log.asked(tx).is_none() {
            // The participants vote one after the other, so the coordinator waits longer if there
            // are more.
            let wait = self.patience * participants.len() as u64;
            self.write(tx, Entry::Asked(participants.to_vec()), ctx);
            pass_on(tx, participants, self.coordinator, ctx);
            ctx.set_timer(tx, wait..wait + 1);
        }
    }

    fn decide(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        if self.log.asked(tx).is_some() && self.log.decided(tx).is_none() {
            self.write(tx, Entry::Decided(outcome), ctx);
            ctx.indicate(CommitEvent::Decided(tx, outcome));
            self.tell(tx, ctx);
        }
    }

    /// Sends the decision to all participants that have not acknowledged it, and repeats this after
    /// a while.
    fn tell(&self, tx: Transaction, ctx: &mut Context<Self>) {
        let Some(outcome) = self.log.decided(tx) else { return };
        let told = |node: &&NodeId| self.log.of(tx).any(|entry| *entry == Entry::Told(**node));
        for &node in self.log.asked(tx).into_iter().flatten().filter(|node| !told(node)) {
            ctx.send(node, Packet::End(tx, outcome));
            ctx.set_timer(tx, self.patience..self.patience + 1);
        }
    }

    /// At a participant: the participant before it, or the coordinator, asks for its vote.
    fn on_line(&mut self, tx: Transaction, next: &[NodeId], ctx: &mut Context<Self>) {
        if self.log.has_voted(tx) {
            return;
        }
        if self.workspace.can_commit(tx) {
            self.write(tx, Entry::Ready(self.workspace.writes(tx)), ctx);
            ctx.indicate(CommitEvent::Ready(tx));
            pass_on(tx, next, self.coordinator, ctx);
        } else {
            self.end(tx, Outcome::Abort, ctx);
            ctx.send(self.coordinator, Packet::Result(tx, Outcome::Abort));
        }
    }

    fn end(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        if self.log.ended(tx).is_none() {
            self.workspace.release(tx);
            self.write(tx, Entry::Ended(outcome), ctx);
            ctx.indicate(CommitEvent::Ended(tx, outcome));
        }
    }
}

/// Asks the next participant in the line. After the last one, reports to the coordinator that all
/// can commit.
fn pass_on(tx: Transaction, line: &[NodeId], end: NodeId, ctx: &mut Context<CommitInLine>) {
    match line.split_first() {
        Some((&next, rest)) => ctx.send(next, Packet::Line(tx, rest.to_vec())),
        None => ctx.send(end, Packet::Result(tx, Outcome::Commit)),
    }
}

impl Layer for CommitInLine {
    type Implements = AtomicCommit;
    type Uses = FairLossLink<Packet>;
    /// The coordinator has waited long enough for the result, or for acknowledgements.
    type Timer = Transaction;
    type Stable = Log;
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
                if !self.log.has_voted(tx) {
                    self.workspace.execute(tx, writes);
                }
            }
            Packet::Commit(tx, participants) => self.on_commit(tx, &participants, ctx),
            Packet::Line(tx, next) => self.on_line(tx, &next, ctx),
            Packet::Result(tx, outcome) => self.decide(tx, outcome, ctx),
            Packet::End(tx, outcome) => {
                self.end(tx, outcome, ctx);
                ctx.send(from, Packet::Ack(tx));
            }
            Packet::Ack(tx) => self.write(tx, Entry::Told(from), ctx),
        }
    }

    fn on_timeout(&mut self, tx: Transaction, ctx: &mut Context<Self>) {
        match self.log.decided(tx) {
            Some(_) => self.tell(tx, ctx),
            None => self.decide(tx, Outcome::Abort, ctx),
        }
    }

    fn on_recovery(fresh: Self, log: Log, ctx: &mut Context<Self>) -> Self {
        let mut node = CommitInLine { log, ..fresh };
        let mut in_doubt = BTreeMap::new();
        for tx in node.log.transactions() {
            match (node.log.ended(tx), node.log.ready(tx)) {
                (Some(outcome), _) => ctx.indicate(CommitEvent::WasOver(tx, outcome)),
                (None, Some(work)) => {
                    ctx.indicate(CommitEvent::Ready(tx));
                    in_doubt.insert(tx, work.clone());
                }
                (None, None) => {}
            }
            node.on_timeout(tx, ctx);
        }
        CommitInLine { workspace: Workspace::new(in_doubt), ..node }
    }
}

/// The log, on stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log(Vec<(Transaction, Entry)>);

impl Stable for Log {
    type Change = (Transaction, Entry);
    fn apply(&mut self, entry: (Transaction, Entry)) {
        self.0.push(entry);
    }
}

impl Log {
    fn transactions(&self) -> BTreeSet<Transaction> {
        self.0.iter().map(|(tx, _)| *tx).collect()
    }
    fn of(&self, tx: Transaction) -> impl Iterator<Item = &Entry> {
        self.0.iter().filter(move |(of, _)| *of == tx).map(|(_, entry)| entry)
    }
    fn asked(&self, tx: Transaction) -> Option<&Vec<NodeId>> {
        self.of(tx).find_map(|it| if let Entry::Asked(nodes) = it { Some(nodes) } else { None })
    }
    fn decided(&self, tx: Transaction) -> Option<Outcome> {
        self.of(tx).find_map(|it| if let Entry::Decided(it) = it { Some(*it) } else { None })
    }
    fn ready(&self, tx: Transaction) -> Option<&Vec<Write>> {
        self.of(tx).find_map(|it| if let Entry::Ready(writes) = it { Some(writes) } else { None })
    }
    fn ended(&self, tx: Transaction) -> Option<Outcome> {
        self.of(tx).find_map(|it| if let Entry::Ended(it) = it { Some(*it) } else { None })
    }
    fn data(&self) -> BTreeMap<char, u64> {
        let committed = self.0.iter().filter(|(_, entry)| *entry == Entry::Ended(Outcome::Commit));
        committed.filter_map(|(tx, _)| self.ready(*tx)).flatten().map(|it| (it.key, it.value)).collect()
    }
    fn has_voted(&self, tx: Transaction) -> bool {
        self.ready(tx).is_some() || self.ended(tx).is_some()
    }
}

pub fn scenario() -> Scenario {
    commit::two_phase_with_data("two-phase-commit", CommitInLine::new, |node| node.log.data())
}
