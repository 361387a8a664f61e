//! Two-phase commit with no start record and no acknowledgements: a participant in doubt repeats
//! its yes until it is answered. Keys are locked only at prepare, with a bounded wait for them.

use distsys::layer::*;
use distsys::service::*;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// How often the coordinator asks for a vote before it aborts.
const ROUNDS: u32 = 4;
/// How many times `patience` a participant keeps writes that nobody asks it to prepare.
const IDLE_PERIODS: Time = 10;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Message {
    Stage(Transaction, Vec<Write>),
    Finish(Transaction, BTreeSet<NodeId>),
    Prepare(Transaction),
    /// A vote, and also an inquiry about the outcome.
    Yes(Transaction),
    No(Transaction),
    Verdict(Transaction, Outcome),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Alarm {
    /// The coordinator still misses votes.
    Poll(Transaction),
    /// A participant has not been able to vote.
    GiveUp(Transaction),
    /// A participant is still in doubt.
    Inquire(Transaction),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Record {
    Decided(Transaction, Outcome),
    Prepared(Transaction, Vec<Write>),
    Closed(Transaction, Outcome),
}

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Disk {
    verdicts: BTreeMap<Transaction, Outcome>,
    in_doubt: BTreeMap<Transaction, Vec<Write>>,
    closed: BTreeMap<Transaction, Outcome>,
    values: BTreeMap<char, u64>,
}

impl Stable for Disk {
    type Change = Record;

    fn apply(&mut self, record: Record) {
        match record {
            Record::Decided(tx, outcome) => {
                self.verdicts.insert(tx, outcome);
            }
            Record::Prepared(tx, writes) => {
                self.in_doubt.insert(tx, writes);
            }
            Record::Closed(tx, outcome) => {
                self.closed.insert(tx, outcome);
                if let (Some(writes), Outcome::Commit) = (self.in_doubt.remove(&tx), outcome) {
                    for write in writes {
                        self.values.insert(write.key, write.value);
                    }
                }
            }
        }
    }
}

/// A vote in progress at the coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Ballot {
    members: BTreeSet<NodeId>,
    missing: BTreeSet<NodeId>,
    rounds: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TwoPhaseCommit {
    coordinator: NodeId,
    patience: Time,
    disk: Disk,
    /// Client: the participants of each transaction that awaits its `Commit`.
    begun: BTreeMap<Transaction, BTreeSet<NodeId>>,
    ballots: BTreeMap<Transaction, Ballot>,
    /// Participant: writes that are not prepared yet, and hold no locks.
    staged: BTreeMap<Transaction, Vec<Write>>,
    /// Participant: asked to prepare, but short of writes or locks; oldest first.
    waiting: Vec<Transaction>,
    locked: BTreeSet<char>,
}

impl TwoPhaseCommit {
    pub fn new(coordinator: NodeId, patience: Time) -> Self {
        Self {
            coordinator,
            patience,
            disk: Disk::default(),
            begun: BTreeMap::new(),
            ballots: BTreeMap::new(),
            staged: BTreeMap::new(),
            waiting: Vec::new(),
            locked: BTreeSet::new(),
        }
    }

    /// The committed values.
    pub fn data(&self) -> &BTreeMap<char, u64> {
        &self.disk.values
    }

    fn log(&mut self, record: Record, ctx: &mut Context<Self>) {
        ctx.store(record.clone());
        self.disk.apply(record);
    }

    fn arm(&self, alarm: Alarm, periods: Time, ctx: &mut Context<Self>) {
        let delay = periods * self.patience;
        ctx.set_timer(alarm, delay..delay);
    }
}

// The coordinator.
impl TwoPhaseCommit {
    fn open_ballot(&mut self, tx: Transaction, members: BTreeSet<NodeId>, ctx: &mut Context<Self>) {
        if !self.disk.verdicts.contains_key(&tx) && !self.ballots.contains_key(&tx) {
            self.ballots.insert(tx, Ballot { missing: members.clone(), members, rounds: 0 });
            self.poll(tx, ctx);
        }
    }

    fn poll(&mut self, tx: Transaction, ctx: &mut Context<Self>) {
        let Some(ballot) = self.ballots.get_mut(&tx) else { return };
        if ballot.rounds == ROUNDS {
            return self.close_ballot(tx, Outcome::Abort, ctx);
        }
        ballot.rounds += 1;
        for &node in &ballot.missing {
            ctx.send(node, Message::Prepare(tx));
        }
        self.arm(Alarm::Poll(tx), 1, ctx);
    }

    fn on_yes(&mut self, from: NodeId, tx: Transaction, ctx: &mut Context<Self>) {
        if let Some(&outcome) = self.disk.verdicts.get(&tx) {
            ctx.send(from, Message::Verdict(tx, outcome));
        } else if let Some(ballot) = self.ballots.get_mut(&tx) {
            ballot.missing.remove(&from);
            if ballot.missing.is_empty() {
                self.close_ballot(tx, Outcome::Commit, ctx);
            }
        } else {
            self.presume_abort(from, tx, ctx);
        }
    }

    /// The ballot was lost in a crash. A late `Finish` must not be able to open it again.
    fn presume_abort(&mut self, asker: NodeId, tx: Transaction, ctx: &mut Context<Self>) {
        self.log(Record::Decided(tx, Outcome::Abort), ctx);
        ctx.send(asker, Message::Verdict(tx, Outcome::Abort));
    }

    /// Announces the outcome once. Whoever misses it will ask, or give up.
    fn close_ballot(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        let Some(ballot) = self.ballots.remove(&tx) else { return };
        self.log(Record::Decided(tx, outcome), ctx);
        ctx.cancel_timer(Alarm::Poll(tx));
        for node in ballot.members {
            ctx.send(node, Message::Verdict(tx, outcome));
        }
    }
}

// A participant.
impl TwoPhaseCommit {
    fn has_voted(&self, tx: Transaction) -> bool {
        self.disk.in_doubt.contains_key(&tx) || self.disk.closed.contains_key(&tx)
    }

    fn on_stage(&mut self, tx: Transaction, writes: Vec<Write>, ctx: &mut Context<Self>) {
        if self.has_voted(tx) || self.staged.contains_key(&tx) {
            return;
        }
        self.staged.insert(tx, writes);
        if self.waiting.contains(&tx) {
            self.try_prepare(tx, ctx);
        } else {
            self.arm(Alarm::GiveUp(tx), IDLE_PERIODS, ctx);
        }
    }

    fn on_prepare(&mut self, tx: Transaction, ctx: &mut Context<Self>) {
        if self.disk.in_doubt.contains_key(&tx) {
            self.say_yes(tx, ctx);
        } else if self.disk.closed.get(&tx) == Some(&Outcome::Abort) {
            ctx.send(self.coordinator, Message::No(tx));
        } else if !self.has_voted(tx) && !self.waiting.contains(&tx) {
            // The short wait breaks deadlocks, and is over well before the ballot is.
            self.waiting.push(tx);
            self.arm(Alarm::GiveUp(tx), 1, ctx);
            self.try_prepare(tx, ctx);
        }
    }

    /// Votes yes for a waiting transaction, if its writes are here and all its keys are free.
    fn try_prepare(&mut self, tx: Transaction, ctx: &mut Context<Self>) {
        let free = |writes: &&Vec<Write>| writes.iter().all(|w| !self.locked.contains(&w.key));
        let Some(writes) = self.staged.get(&tx).filter(free).cloned() else { return };
        self.locked.extend(writes.iter().map(|write| write.key));
        self.log(Record::Prepared(tx, writes), ctx);
        self.unstage(tx, ctx);
        ctx.indicate(CommitEvent::Ready(tx));
        self.say_yes(tx, ctx);
    }

    fn unstage(&mut self, tx: Transaction, ctx: &mut Context<Self>) {
        self.staged.remove(&tx);
        self.waiting.retain(|&other| other != tx);
        ctx.cancel_timer(Alarm::GiveUp(tx));
    }

    fn say_yes(&self, tx: Transaction, ctx: &mut Context<Self>) {
        if self.disk.in_doubt.contains_key(&tx) {
            ctx.send(self.coordinator, Message::Yes(tx));
            self.arm(Alarm::Inquire(tx), 2, ctx);
        }
    }

    fn give_up(&mut self, tx: Transaction, ctx: &mut Context<Self>) {
        if !self.has_voted(tx) {
            self.conclude(tx, Outcome::Abort, ctx);
            ctx.send(self.coordinator, Message::No(tx));
        }
    }

    /// Ends the transaction here, and hands its locks to those that wait.
    fn conclude(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        if self.disk.closed.contains_key(&tx) {
            return;
        }
        for write in self.disk.in_doubt.get(&tx).into_iter().flatten() {
            self.locked.remove(&write.key);
        }
        self.log(Record::Closed(tx, outcome), ctx);
        self.unstage(tx, ctx);
        ctx.cancel_timer(Alarm::Inquire(tx));
        ctx.indicate(CommitEvent::Ended(tx, outcome));
        for next in self.waiting.clone() {
            self.try_prepare(next, ctx);
        }
    }
}

impl Layer for TwoPhaseCommit {
    type Implements = AtomicCommit;
    type Uses = FairLossLink<Message>;
    type Timer = Alarm;
    type Stable = Disk;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_request(&mut self, request: CommitRequest, ctx: &mut Context<Self>) {
        match request {
            CommitRequest::Begin(tx, work) => {
                self.begun.insert(tx, work.keys().copied().collect());
                for (node, writes) in work {
                    ctx.send(node, Message::Stage(tx, writes));
                }
            }
            CommitRequest::Commit(tx) => {
                // If a crash took the list, the participants give up by themselves.
                if let Some(members) = self.begun.remove(&tx) {
                    ctx.send(self.coordinator, Message::Finish(tx, members));
                }
            }
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        match msg {
            Message::Stage(tx, writes) => self.on_stage(tx, writes, ctx),
            Message::Finish(tx, members) => self.open_ballot(tx, members, ctx),
            Message::Prepare(tx) => self.on_prepare(tx, ctx),
            Message::Yes(tx) => self.on_yes(from, tx, ctx),
            Message::No(tx) => self.close_ballot(tx, Outcome::Abort, ctx),
            Message::Verdict(tx, outcome) => self.conclude(tx, outcome, ctx),
        }
    }

    fn on_timeout(&mut self, alarm: Alarm, ctx: &mut Context<Self>) {
        match alarm {
            Alarm::Poll(tx) => self.poll(tx, ctx),
            Alarm::GiveUp(tx) => self.give_up(tx, ctx),
            Alarm::Inquire(tx) => self.say_yes(tx, ctx),
        }
    }

    fn on_recovery(fresh: Self, disk: Disk, ctx: &mut Context<Self>) -> Self {
        let mut node = Self { disk, ..fresh };
        node.locked = node.disk.in_doubt.values().flatten().map(|write| write.key).collect();
        for (&tx, &outcome) in &node.disk.closed {
            ctx.indicate(CommitEvent::WasOver(tx, outcome));
        }
        for &tx in node.disk.in_doubt.keys() {
            ctx.indicate(CommitEvent::Ready(tx));
            node.say_yes(tx, ctx);
        }
        node
    }
}
