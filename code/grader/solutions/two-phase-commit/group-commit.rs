//! Presumed abort with group commit. The writes travel with the request to prepare, so `Begin` sends nothing. The
//! coordinator stores its commits in batches, on a timer. A participant in doubt asks the coordinator and its peers.
//!
//! It was written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::service::*;
use std::collections::{BTreeMap, BTreeSet};

type Work = BTreeMap<NodeId, Vec<Write>>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet {
    Submit(Work),
    Prepare(Work),
    Vote(bool),
    End(Outcome),
    AskCoordinator,
    AskPeer,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    Votes(Transaction),
    Batch,
    Inquiry(Transaction),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    Decided(Outcome),
    Prepared(Work),
    Ended(Outcome, Vec<Write>),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    decided: BTreeMap<Transaction, Outcome>,
    prepared: BTreeMap<Transaction, Work>,
    ended: BTreeMap<Transaction, Outcome>,
    data: BTreeMap<char, u64>,
}

impl Stable for Disk {
    type Change = (Transaction, Record);
    fn apply(&mut self, (tx, record): Self::Change) {
        match record {
            Record::Decided(outcome) => _ = self.decided.insert(tx, outcome),
            Record::Prepared(work) => _ = self.prepared.insert(tx, work),
            Record::Ended(outcome, writes) => {
                self.prepared.remove(&tx);
                self.ended.insert(tx, outcome);
                self.data.extend(writes.iter().map(|it| (it.key, it.value)));
            }
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TwoPhaseCommit {
    coordinator: NodeId,
    patience: Time,
    begun: BTreeMap<Transaction, Work>,
    /// For each undecided transaction, its participants and whether each has voted yes.
    ballots: BTreeMap<Transaction, BTreeMap<NodeId, bool>>,
    /// Those of them that commit with the next batch.
    batch: BTreeSet<Transaction>,
    disk: Disk,
}

impl TwoPhaseCommit {
    pub fn new(coordinator: NodeId, patience: Time) -> Self {
        let (begun, ballots, batch, disk) = Default::default();
        TwoPhaseCommit { coordinator, patience, begun, ballots, batch, disk }
    }

    pub fn data(&self) -> &BTreeMap<char, u64> {
        &self.disk.data
    }

    fn store(&mut self, tx: Transaction, record: Record, ctx: &mut Context<Self>) {
        self.disk.apply((tx, record.clone()));
        ctx.store((tx, record));
    }

    fn is_known(&self, tx: Transaction) -> bool {
        self.ballots.contains_key(&tx) || self.disk.decided.contains_key(&tx)
    }

    fn is_voting(&self, tx: Transaction) -> bool {
        self.ballots.contains_key(&tx) && !self.batch.contains(&tx)
    }

    fn has_voted(&self, tx: Transaction) -> bool {
        self.disk.prepared.contains_key(&tx) || self.disk.ended.contains_key(&tx)
    }

    fn decide(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        self.store(tx, Record::Decided(outcome), ctx);
        self.announce(tx, outcome, ctx);
    }

    fn announce(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        for node in self.ballots.remove(&tx).unwrap_or_default().into_keys() {
            ctx.send(node, (tx, Packet::End(outcome)));
        }
    }

    fn count_yes(&mut self, tx: Transaction, voter: NodeId, ctx: &mut Context<Self>) {
        let ballot = self.ballots.entry(tx).or_default();
        ballot.insert(voter, true);
        if ballot.values().all(|yes| *yes) && self.batch.insert(tx) && self.batch.len() == 1 {
            ctx.set_timer(Timer::Batch, 5 * MILLIS..5 * MILLIS);
        }
    }

    fn prepare(&mut self, tx: Transaction, work: Work, ctx: &mut Context<Self>) {
        let mut locks = self.disk.prepared.values().flat_map(|other| &other[&ctx.me]);
        if locks.any(|lock| work[&ctx.me].iter().any(|it| it.key == lock.key)) {
            return self.end(tx, Outcome::Abort, ctx);
        }
        self.store(tx, Record::Prepared(work), ctx);
        ctx.indicate(CommitEvent::Ready(tx));
        self.ask_later(tx, ctx);
    }

    fn ask_later(&self, tx: Transaction, ctx: &mut Context<Self>) {
        let delay = self.patience * 3 / 2;
        ctx.set_timer(Timer::Inquiry(tx), delay..delay);
    }

    fn answer_peer(&mut self, tx: Transaction, peer: NodeId, ctx: &mut Context<Self>) {
        if !self.has_voted(tx) {
            self.end(tx, Outcome::Abort, ctx);
        }
        if let Some(&outcome) = self.disk.ended.get(&tx) {
            ctx.send(peer, (tx, Packet::End(outcome)));
        }
    }

    fn end(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        if !self.disk.ended.contains_key(&tx) {
            let work = self.disk.prepared.get(&tx).filter(|_| outcome == Outcome::Commit);
            let writes = work.map(|work| work[&ctx.me].clone()).unwrap_or_default();
            self.store(tx, Record::Ended(outcome, writes), ctx);
            ctx.cancel_timer(Timer::Inquiry(tx));
            ctx.indicate(CommitEvent::Ended(tx, outcome));
        }
    }
}

impl Layer for TwoPhaseCommit {
    type Implements = AtomicCommit;
    type Uses = FairLossLink<(Transaction, Packet)>;
    type Timer = Timer;
    type Stable = Disk;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, request: CommitRequest, ctx: &mut Context<Self>) {
        match request {
            CommitRequest::Begin(tx, work) => _ = self.begun.insert(tx, work),
            CommitRequest::Commit(tx) => {
                if let Some(work) = self.begun.remove(&tx) {
                    ctx.send(self.coordinator, (tx, Packet::Submit(work)));
                }
            }
        }
    }

    fn on_receive(&mut self, delivery: Indication<Self::Uses>, ctx: &mut Context<Self>) {
        let Deliver { from, msg: (tx, packet) } = delivery;
        match packet {
            Packet::Submit(work) if !self.is_known(tx) => {
                self.ballots.insert(tx, work.keys().map(|node| (*node, false)).collect());
                for &node in work.keys() {
                    ctx.send(node, (tx, Packet::Prepare(work.clone())));
                }
                ctx.set_timer(Timer::Votes(tx), self.patience..self.patience);
            }
            Packet::Prepare(work) => {
                if !self.has_voted(tx) {
                    self.prepare(tx, work, ctx);
                }
                let yes = self.disk.ended.get(&tx) != Some(&Outcome::Abort);
                ctx.send(from, (tx, Packet::Vote(yes)));
            }
            Packet::Vote(true) if self.is_voting(tx) => self.count_yes(tx, from, ctx),
            Packet::Vote(false) if self.is_voting(tx) => self.decide(tx, Outcome::Abort, ctx),
            Packet::Submit(_) | Packet::Vote(_) => {}
            Packet::End(outcome) => self.end(tx, outcome, ctx),
            Packet::AskCoordinator => {
                if !self.is_known(tx) {
                    self.decide(tx, Outcome::Abort, ctx);
                }
                if let Some(&outcome) = self.disk.decided.get(&tx) {
                    ctx.send(from, (tx, Packet::End(outcome)));
                }
            }
            Packet::AskPeer => self.answer_peer(tx, from, ctx),
        }
    }

    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            Timer::Votes(tx) if self.is_voting(tx) => self.decide(tx, Outcome::Abort, ctx),
            Timer::Votes(_) => {}
            Timer::Batch => {
                while let Some(tx) = self.batch.pop_first() {
                    self.decide(tx, Outcome::Commit, ctx);
                }
            }
            Timer::Inquiry(tx) => {
                ctx.send(self.coordinator, (tx, Packet::AskCoordinator));
                let me = ctx.me;
                for &peer in self.disk.prepared[&tx].keys().filter(|it| **it != me) {
                    ctx.send(peer, (tx, Packet::AskPeer));
                }
                self.ask_later(tx, ctx);
            }
        }
    }

    fn on_recovery(fresh: Self, disk: Disk, ctx: &mut Context<Self>) -> Self {
        for (&tx, &outcome) in &disk.ended {
            ctx.indicate(CommitEvent::WasOver(tx, outcome));
        }
        for &tx in disk.prepared.keys() {
            ctx.indicate(CommitEvent::Ready(tx));
            fresh.ask_later(tx, ctx);
        }
        TwoPhaseCommit { disk, ..fresh }
    }
}
