//! Centralised two-phase commit with a DT log, after Bernstein, Hadzilacos and Goodman, chapter 7.
//! Decisions are sent once; whoever stays uncertain runs the cooperative termination protocol.

use distsys::commit::Workspace;
use distsys::layer::*;
use distsys::service::*;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

type Sites = BTreeSet<NodeId>;

/// What sites say to each other about a transaction.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Message {
    Execute(Transaction, Vec<Write>),
    Finish(Transaction, Sites),
    /// Names all participants, so that they can ask each other later.
    VoteReq(Transaction, Sites),
    Yes(Transaction),
    No(Transaction),
    Decision(Transaction, Outcome),
    DecisionReq(Transaction),
}

/// The two waits that have a timeout action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Wait {
    ForVotes(Transaction),
    ForDecision(Transaction),
}

/// A record of the DT log. The coordinator writes the first two kinds, a participant the others.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Record {
    Start(Transaction, Sites),
    Verdict(Transaction, Outcome),
    Yes(Transaction, Sites, Vec<Write>),
    Done(Transaction, Outcome),
}

/// The DT log, indexed by transaction, and the database.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct DtLog {
    started: BTreeMap<Transaction, Sites>,
    verdicts: BTreeMap<Transaction, Outcome>,
    uncertain: BTreeMap<Transaction, (Sites, Vec<Write>)>,
    done: BTreeMap<Transaction, Outcome>,
    database: BTreeMap<char, u64>,
}

impl Stable for DtLog {
    type Change = Record;
    fn apply(&mut self, record: Record) {
        match record {
            Record::Start(tx, sites) => {
                self.started.insert(tx, sites);
            }
            Record::Verdict(tx, outcome) => {
                self.started.remove(&tx);
                self.verdicts.insert(tx, outcome);
            }
            Record::Yes(tx, sites, writes) => {
                self.uncertain.insert(tx, (sites, writes));
            }
            Record::Done(tx, outcome) => {
                if let (Some((_, writes)), Outcome::Commit) = (self.uncertain.remove(&tx), outcome)
                {
                    self.database.extend(writes.iter().map(|write| (write.key, write.value)));
                }
                self.done.insert(tx, outcome);
            }
        }
    }
}

/// A site, which can be client, coordinator and participant at once.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TwoPhaseCommit {
    coordinator: NodeId,
    timeout: Time,
    log: DtLog,
    /// Client: where its transactions run.
    begun: BTreeMap<Transaction, Sites>,
    /// Coordinator: whose votes are still missing.
    missing: BTreeMap<Transaction, Sites>,
    /// Participant: vote requests that have overtaken the writes.
    early: BTreeMap<Transaction, Sites>,
    locks: Workspace,
}

impl TwoPhaseCommit {
    /// Makes a site. The coordinator waits `timeout` for votes.
    pub fn new(coordinator: NodeId, timeout: Time) -> Self {
        TwoPhaseCommit {
            coordinator,
            timeout,
            log: DtLog::default(),
            begun: BTreeMap::new(),
            missing: BTreeMap::new(),
            early: BTreeMap::new(),
            locks: Workspace::default(),
        }
    }

    /// The committed data of this site.
    pub fn data(&self) -> &BTreeMap<char, u64> {
        &self.log.database
    }

    fn force(&mut self, record: Record, ctx: &mut Context<Self>) {
        self.log.apply(record.clone());
        ctx.store(record);
    }

    /// Coordinator: opens the vote, at most once for each transaction.
    fn start(&mut self, tx: Transaction, sites: Sites, ctx: &mut Context<Self>) {
        if self.log.started.contains_key(&tx) || self.log.verdicts.contains_key(&tx) {
            return;
        }
        self.force(Record::Start(tx, sites.clone()), ctx);
        if sites.is_empty() {
            return self.decide(tx, Outcome::Commit, ctx);
        }
        for &site in &sites {
            ctx.send(site, Message::VoteReq(tx, sites.clone()));
        }
        self.missing.insert(tx, sites);
        ctx.set_timer(Wait::ForVotes(tx), self.timeout..self.timeout + 1);
    }

    fn count_yes(&mut self, tx: Transaction, voter: NodeId, ctx: &mut Context<Self>) {
        let Some(missing) = self.missing.get_mut(&tx) else { return };
        missing.remove(&voter);
        if missing.is_empty() {
            self.decide(tx, Outcome::Commit, ctx);
        }
    }

    /// Coordinator: closes the vote, if it is still open.
    fn decide(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        let Some(sites) = self.log.started.get(&tx).cloned() else { return };
        self.force(Record::Verdict(tx, outcome), ctx);
        self.missing.remove(&tx);
        ctx.cancel_timer(Wait::ForVotes(tx));
        ctx.indicate(CommitEvent::Decided(tx, outcome));
        for site in sites {
            ctx.send(site, Message::Decision(tx, outcome));
        }
    }

    /// Participant: takes the locks. It never waits for one, but aborts.
    fn execute(&mut self, tx: Transaction, writes: Vec<Write>, ctx: &mut Context<Self>) {
        if self.locks.can_commit(tx) || self.log.done.contains_key(&tx) {
            return;
        }
        let asked = self.early.remove(&tx);
        self.locks.execute(tx, writes);
        if !self.locks.can_commit(tx) {
            self.conclude(tx, Outcome::Abort, ctx);
        }
        if let Some(sites) = asked {
            self.vote(tx, sites, ctx);
        }
    }

    /// Participant: answers a vote request, the same way each time.
    fn vote(&mut self, tx: Transaction, sites: Sites, ctx: &mut Context<Self>) {
        match self.log.done.get(&tx) {
            Some(Outcome::Abort) => ctx.send(self.coordinator, Message::No(tx)),
            Some(Outcome::Commit) => {}
            None if self.log.uncertain.contains_key(&tx) => {
                ctx.send(self.coordinator, Message::Yes(tx));
            }
            None if self.locks.can_commit(tx) => {
                self.force(Record::Yes(tx, sites, self.locks.writes(tx)), ctx);
                ctx.indicate(CommitEvent::Ready(tx));
                ctx.send(self.coordinator, Message::Yes(tx));
                self.await_decision(tx, ctx);
            }
            // If the writes never come, the coordinator times out.
            None => {
                self.early.insert(tx, sites);
            }
        }
    }

    /// Outlasts the coordinator's own timeout, so that a healthy vote is not disturbed.
    fn await_decision(&self, tx: Transaction, ctx: &mut Context<Self>) {
        let wait = self.timeout + self.timeout / 2;
        ctx.set_timer(Wait::ForDecision(tx), wait..wait + 1);
    }

    /// Termination protocol, initiator: asks everybody who might know, again and again.
    fn ask_around(&self, tx: Transaction, ctx: &mut Context<Self>) {
        let Some((sites, _)) = self.log.uncertain.get(&tx) else { return };
        let mut asked = sites.clone();
        asked.remove(&ctx.me);
        asked.insert(self.coordinator);
        for site in asked {
            ctx.send(site, Message::DecisionReq(tx));
        }
        self.await_decision(tx, ctx);
    }

    /// Termination protocol, responder: a site that has not voted may abort; an uncertain one
    /// cannot help.
    fn respond(&mut self, tx: Transaction, asker: NodeId, ctx: &mut Context<Self>) {
        if self.locks.can_commit(tx) && !self.log.uncertain.contains_key(&tx) {
            self.conclude(tx, Outcome::Abort, ctx);
        }
        if let Some(&outcome) = self.log.verdicts.get(&tx).or(self.log.done.get(&tx)) {
            ctx.send(asker, Message::Decision(tx, outcome));
        }
    }

    /// Participant: ends the transaction, once.
    fn conclude(&mut self, tx: Transaction, outcome: Outcome, ctx: &mut Context<Self>) {
        if self.log.done.contains_key(&tx) {
            return;
        }
        self.force(Record::Done(tx, outcome), ctx);
        self.locks.release(tx);
        self.early.remove(&tx);
        ctx.cancel_timer(Wait::ForDecision(tx));
        ctx.indicate(CommitEvent::Ended(tx, outcome));
    }

    fn restart_participant(&mut self, ctx: &mut Context<Self>) {
        for (&tx, &outcome) in &self.log.done {
            ctx.indicate(CommitEvent::WasOver(tx, outcome));
        }
        for (&tx, (_, writes)) in &self.log.uncertain {
            self.locks.execute(tx, writes.clone());
            ctx.indicate(CommitEvent::Ready(tx));
            self.ask_around(tx, ctx);
        }
    }

    fn restart_coordinator(&mut self, ctx: &mut Context<Self>) {
        for (&tx, &outcome) in &self.log.verdicts {
            ctx.indicate(CommitEvent::Decided(tx, outcome));
        }
        // A start record without a verdict: nobody can have committed.
        for tx in self.log.started.clone().into_keys() {
            self.decide(tx, Outcome::Abort, ctx);
        }
    }
}

impl Layer for TwoPhaseCommit {
    type Implements = AtomicCommit;
    type Uses = FairLossLink<Message>;
    type Timer = Wait;
    type Stable = DtLog;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_request(&mut self, request: CommitRequest, ctx: &mut Context<Self>) {
        match request {
            CommitRequest::Begin(tx, work) => {
                self.begun.insert(tx, work.keys().copied().collect());
                for (site, writes) in work {
                    ctx.send(site, Message::Execute(tx, writes));
                }
            }
            CommitRequest::Commit(tx) => {
                if let Some(sites) = self.begun.get(&tx) {
                    ctx.send(self.coordinator, Message::Finish(tx, sites.clone()));
                }
            }
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        match msg {
            Message::Execute(tx, writes) => self.execute(tx, writes, ctx),
            Message::Finish(tx, sites) => self.start(tx, sites, ctx),
            Message::VoteReq(tx, sites) => self.vote(tx, sites, ctx),
            Message::Yes(tx) => self.count_yes(tx, from, ctx),
            Message::No(tx) => self.decide(tx, Outcome::Abort, ctx),
            Message::Decision(tx, outcome) => self.conclude(tx, outcome, ctx),
            Message::DecisionReq(tx) => self.respond(tx, from, ctx),
        }
    }

    fn on_timeout(&mut self, wait: Wait, ctx: &mut Context<Self>) {
        match wait {
            Wait::ForVotes(tx) => self.decide(tx, Outcome::Abort, ctx),
            Wait::ForDecision(tx) => self.ask_around(tx, ctx),
        }
    }

    fn on_recovery(fresh: Self, log: DtLog, ctx: &mut Context<Self>) -> Self {
        let mut site = TwoPhaseCommit { log, ..fresh };
        site.restart_participant(ctx);
        site.restart_coordinator(ctx);
        site
    }
}
