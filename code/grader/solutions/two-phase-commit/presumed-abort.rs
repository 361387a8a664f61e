//! Presumed abort (Mohan, Lindsay, Obermarck) over a no-wait lock table: only commits are repeated
//! and acknowledged; a participant in doubt inquires, and no commit record means abort.

use distsys::layer::*;
use distsys::service::*;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

type Sites = BTreeSet<NodeId>;

/// What clients, participants and the coordinator say to each other.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Message {
    Execute(Transaction, Vec<Write>),
    Finish(Transaction, Sites),
    Prepare(Transaction),
    Yes(Transaction),
    No(Transaction),
    Inquire(Transaction),
    Commit(Transaction),
    Abort(Transaction),
    Committed(Transaction),
}

/// The timers of the coordinator, and that of a participant in doubt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Alarm {
    GiveUp(Transaction),
    Repeat(Transaction),
    InDoubt(Transaction),
}

/// A forced log record.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Record {
    Prepared(Transaction, Vec<Write>),
    Resolved(Transaction, Outcome),
    Committing(Transaction, Sites),
    Closed(Transaction),
}

/// What the log amounts to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Log {
    prepared: BTreeMap<Transaction, Vec<Write>>,
    resolved: BTreeMap<Transaction, Outcome>,
    data: BTreeMap<char, u64>,
    committing: BTreeMap<Transaction, Sites>,
    /// Numbers only, no outcomes: a replayed request must not start a second ballot.
    closed: BTreeSet<Transaction>,
}

impl Stable for Log {
    type Change = Record;

    fn apply(&mut self, record: Record) {
        match record {
            Record::Prepared(tx, writes) => {
                self.prepared.insert(tx, writes);
            }
            Record::Resolved(tx, outcome) => {
                let writes = self.prepared.remove(&tx).unwrap_or_default();
                if outcome == Outcome::Commit {
                    self.data.extend(writes.into_iter().map(|w| (w.key, w.value)));
                }
                self.resolved.insert(tx, outcome);
            }
            Record::Committing(tx, sites) => {
                self.committing.insert(tx, sites);
            }
            Record::Closed(tx) => {
                self.committing.remove(&tx);
                self.closed.insert(tx);
            }
        }
    }
}

/// Exclusive locks. Nobody waits for one, so there are no deadlocks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct LockTable(BTreeMap<char, Transaction>);

impl LockTable {
    /// Takes all the locks, or none.
    fn acquire(&mut self, tx: Transaction, writes: &[Write]) -> bool {
        let free = writes.iter().all(|w| self.0.get(&w.key).is_none_or(|owner| *owner == tx));
        if free {
            self.0.extend(writes.iter().map(|w| (w.key, tx)));
        }
        free
    }

    fn release(&mut self, tx: Transaction) {
        self.0.retain(|_, owner| *owner != tx);
    }
}

/// A participant's share of a transaction, before it votes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Branch {
    /// The call to prepare has overtaken the writes.
    Awaited,
    Locked(Vec<Write>),
    Conflicted,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Ballot {
    sites: Sites,
    silent: Sites,
}

/// A node: client, participant and, if it is the one named, coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TwoPhaseCommit {
    coordinator: NodeId,
    patience: Time,
    log: Log,
    begun: BTreeMap<Transaction, Sites>,
    branches: BTreeMap<Transaction, Branch>,
    locks: LockTable,
    ballots: BTreeMap<Transaction, Ballot>,
    unacked: BTreeMap<Transaction, Sites>,
}

impl TwoPhaseCommit {
    /// Makes a node that waits `patience` for answers.
    pub fn new(coordinator: NodeId, patience: Time) -> Self {
        TwoPhaseCommit {
            coordinator,
            patience,
            log: Log::default(),
            begun: BTreeMap::new(),
            branches: BTreeMap::new(),
            locks: LockTable::default(),
            ballots: BTreeMap::new(),
            unacked: BTreeMap::new(),
        }
    }

    /// The data committed at this node.
    pub fn data(&self) -> &BTreeMap<char, u64> {
        &self.log.data
    }

    fn force(&mut self, record: Record, ctx: &mut Context<Self>) {
        self.log.apply(record.clone());
        ctx.store(record);
    }

    fn arm(&self, alarm: Alarm, ctx: &mut Context<Self>) {
        ctx.set_timer(alarm, self.patience..self.patience + self.patience / 8 + 1);
    }
}

// The coordinator.
impl TwoPhaseCommit {
    fn is_logged(&self, tx: Transaction) -> bool {
        self.log.committing.contains_key(&tx) || self.log.closed.contains(&tx)
    }

    /// Nothing is logged yet: a ballot lost in a crash is presumed aborted.
    fn open_ballot(&mut self, tx: Transaction, sites: Sites, ctx: &mut Context<Self>) {
        if self.ballots.contains_key(&tx) || self.is_logged(tx) {
            return;
        }
        for &site in &sites {
            ctx.send(site, Message::Prepare(tx));
        }
        self.ballots.insert(tx, Ballot { silent: sites.clone(), sites });
        self.arm(Alarm::GiveUp(tx), ctx);
    }

    fn count_yes(&mut self, from: NodeId, tx: Transaction, ctx: &mut Context<Self>) {
        let Some(ballot) = self.ballots.get_mut(&tx) else { return };
        ballot.silent.remove(&from);
        if ballot.silent.is_empty() {
            let sites = ballot.sites.clone();
            self.ballots.remove(&tx);
            self.force(Record::Committing(tx, sites.clone()), ctx);
            ctx.cancel_timer(Alarm::GiveUp(tx));
            self.announce_commit(tx, sites, ctx);
        }
    }

    fn announce_commit(&mut self, tx: Transaction, sites: Sites, ctx: &mut Context<Self>) {
        ctx.indicate(CommitEvent::Decided(tx, Outcome::Commit));
        self.unacked.insert(tx, sites);
        self.send_commit(tx, ctx);
    }

    fn send_commit(&self, tx: Transaction, ctx: &mut Context<Self>) {
        let Some(sites) = self.unacked.get(&tx) else { return };
        for &site in sites {
            ctx.send(site, Message::Commit(tx));
        }
        self.arm(Alarm::Repeat(tx), ctx);
    }

    /// Once all have committed nobody is in doubt, and the outcome can be forgotten.
    fn count_ack(&mut self, from: NodeId, tx: Transaction, ctx: &mut Context<Self>) {
        let Some(sites) = self.unacked.get_mut(&tx) else { return };
        sites.remove(&from);
        if sites.is_empty() {
            self.unacked.remove(&tx);
            self.force(Record::Closed(tx), ctx);
            ctx.cancel_timer(Alarm::Repeat(tx));
        }
    }

    /// An abort is sent once. Whoever misses it will inquire.
    fn abandon_ballot(&mut self, tx: Transaction, ctx: &mut Context<Self>) {
        let Some(ballot) = self.ballots.remove(&tx) else { return };
        self.close_aborted(tx, ctx);
        ctx.cancel_timer(Alarm::GiveUp(tx));
        for site in ballot.sites {
            ctx.send(site, Message::Abort(tx));
        }
    }

    fn close_aborted(&mut self, tx: Transaction, ctx: &mut Context<Self>) {
        self.force(Record::Closed(tx), ctx);
        ctx.indicate(CommitEvent::Decided(tx, Outcome::Abort));
    }

    fn answer_inquiry(&mut self, from: NodeId, tx: Transaction, ctx: &mut Context<Self>) {
        if self.ballots.contains_key(&tx) {
            // Only a prepared participant inquires, so this stands in for its vote.
            self.count_yes(from, tx, ctx);
        } else if self.log.committing.contains_key(&tx) {
            ctx.send(from, Message::Commit(tx));
        } else {
            if !self.is_logged(tx) {
                self.close_aborted(tx, ctx);
            }
            ctx.send(from, Message::Abort(tx));
        }
    }
}

// A participant.
impl TwoPhaseCommit {
    fn execute(&mut self, tx: Transaction, writes: Vec<Write>, ctx: &mut Context<Self>) {
        if self.log.prepared.contains_key(&tx) || self.log.resolved.contains_key(&tx) {
            return;
        }
        let granted = self.locks.acquire(tx, &writes);
        let branch = if granted { Branch::Locked(writes) } else { Branch::Conflicted };
        if self.branches.insert(tx, branch) == Some(Branch::Awaited) {
            self.prepare(tx, ctx);
        }
    }

    fn prepare(&mut self, tx: Transaction, ctx: &mut Context<Self>) {
        if self.log.prepared.contains_key(&tx) {
            return ctx.send(self.coordinator, Message::Yes(tx));
        }
        if self.log.resolved.contains_key(&tx) {
            // After a commit the ballot is over, and this is ignored.
            return ctx.send(self.coordinator, Message::No(tx));
        }
        match self.branches.remove(&tx) {
            Some(Branch::Locked(writes)) => {
                self.force(Record::Prepared(tx, writes), ctx);
                ctx.indicate(CommitEvent::Ready(tx));
                ctx.send(self.coordinator, Message::Yes(tx));
                self.arm(Alarm::InDoubt(tx), ctx);
            }
            Some(Branch::Conflicted) => {
                self.resolve(tx, Outcome::Abort, ctx);
                ctx.send(self.coordinator, Message::No(tx));
            }
            // If the writes never come, the coordinator gives up.
            Some(Branch::Awaited) | None => {
                self.branches.insert(tx, Branch::Awaited);
            }
        }
    }

    /// The first outcome stands: a stale inquiry about a forgotten commit is answered with abort.
    fn resolve(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        if self.log.resolved.contains_key(&tx) {
            return;
        }
        self.force(Record::Resolved(tx, outcome), ctx);
        self.branches.remove(&tx);
        self.locks.release(tx);
        ctx.cancel_timer(Alarm::InDoubt(tx));
        ctx.indicate(CommitEvent::Ended(tx, outcome));
    }

    fn inquire(&self, tx: Transaction, ctx: &mut Context<Self>) {
        if self.log.prepared.contains_key(&tx) {
            ctx.send(self.coordinator, Message::Inquire(tx));
            self.arm(Alarm::InDoubt(tx), ctx);
        }
    }
}

impl Layer for TwoPhaseCommit {
    type Implements = AtomicCommit;
    type Uses = FairLossLink<Message>;
    type Timer = Alarm;
    type Stable = Log;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_request(&mut self, request: CommitRequest, ctx: &mut Context<Self>) {
        match request {
            CommitRequest::Begin(tx, shares) => {
                self.begun.insert(tx, shares.keys().copied().collect());
                for (site, writes) in shares {
                    ctx.send(site, Message::Execute(tx, writes));
                }
            }
            CommitRequest::Commit(tx) => match self.begun.get(&tx) {
                Some(sites) if sites.is_empty() => {
                    ctx.indicate(CommitEvent::Decided(tx, Outcome::Commit));
                }
                Some(sites) => ctx.send(self.coordinator, Message::Finish(tx, sites.clone())),
                None => {}
            },
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        match msg {
            Message::Execute(tx, writes) => self.execute(tx, writes, ctx),
            Message::Finish(tx, sites) => self.open_ballot(tx, sites, ctx),
            Message::Prepare(tx) => self.prepare(tx, ctx),
            Message::Yes(tx) => self.count_yes(from, tx, ctx),
            Message::No(tx) => self.abandon_ballot(tx, ctx),
            Message::Inquire(tx) => self.answer_inquiry(from, tx, ctx),
            Message::Commit(tx) => {
                self.resolve(tx, Outcome::Commit, ctx);
                ctx.send(from, Message::Committed(tx));
            }
            Message::Abort(tx) => self.resolve(tx, Outcome::Abort, ctx),
            Message::Committed(tx) => self.count_ack(from, tx, ctx),
        }
    }

    fn on_timeout(&mut self, alarm: Alarm, ctx: &mut Context<Self>) {
        match alarm {
            Alarm::GiveUp(tx) => self.abandon_ballot(tx, ctx),
            Alarm::Repeat(tx) => self.send_commit(tx, ctx),
            Alarm::InDoubt(tx) => self.inquire(tx, ctx),
        }
    }

    fn on_recovery(fresh: Self, log: Log, ctx: &mut Context<Self>) -> Self {
        let mut node = TwoPhaseCommit { log: log.clone(), ..fresh };
        for (tx, outcome) in log.resolved {
            ctx.indicate(CommitEvent::WasOver(tx, outcome));
        }
        for (tx, writes) in log.prepared {
            node.locks.acquire(tx, &writes);
            ctx.indicate(CommitEvent::Ready(tx));
            node.inquire(tx, ctx);
        }
        for (tx, sites) in log.committing {
            node.announce_commit(tx, sites, ctx);
        }
        node
    }
}
