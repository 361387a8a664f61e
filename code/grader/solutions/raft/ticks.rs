//! Raft in the manner of etcd: one tick, pre-vote, check-quorum, a blank entry for each new leader,
//! and probed, then pipelined batches. An event writes its records first, and sends only at its end.

use distsys::facts::{COMMIT_LENGTH, FactValue, LEADER, LOG, ROLE, TERM};
use distsys::layer::*;
use distsys::service::{Broadcast, Deliver, FairLossLink, FifoTotalOrderBroadcast};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::Range;

/// The jitter keeps nodes from ticking in step.
const TICK: Range<Time> = 45 * MILLIS..55 * MILLIS;
/// Ticks between heartbeats, and between retries of proposals.
const HEARTBEAT_TICKS: u32 = 3;
/// The shortest election timeout. The longest is just under twice as long.
const ELECTION_TICKS: u32 = 10;
/// A leader must hear from a majority within this many ticks.
const QUORUM_TICKS: u32 = 2 * ELECTION_TICKS;
/// The most entries in one append.
const MAX_BATCH: usize = 32;

type Term = u64;
/// A position in the log, from 1. Index 0 is before the first entry, and has term 0.
type Index = usize;

/// The only timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Tick;

/// A broadcast message, numbered by its origin so that retries keep the order and count once.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Proposal<M> {
    origin: NodeId,
    seq: u64,
    msg: M,
}

/// An entry of the log. A leader's first one is blank.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Entry<M> {
    term: Term,
    data: Option<Proposal<M>>,
}

/// A packet, with the current term of its sender.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Packet<M> {
    term: Term,
    body: Body<M>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
enum Body<M> {
    /// Asks for a vote; with `pre`, only whether there would be one in the next term.
    Vote { pre: bool, last: (Term, Index) },
    /// Grants it. A refusal is silence.
    Granted { pre: bool },
    /// Entries that follow `prev`.
    Append { prev: Index, prev_term: Term, entries: Vec<Entry<M>>, commit: Index },
    /// The logs agree up to `index`.
    Accepted { index: Index },
    /// The logs differ at `prev`, and agree at most up to `hint`.
    Rejected { prev: Index, hint: Index },
    /// The leader lives, and the receiver may commit up to `commit`.
    Heartbeat { commit: Index },
    /// The follower lives.
    HeartbeatAck,
    /// Messages for the leader to append.
    Propose(Vec<Proposal<M>>),
    /// The receiver's term is over.
    Outdated,
}

/// All that survives a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Disk<M> {
    term: Term,
    vote: Option<NodeId>,
    log: Vec<Entry<M>>,
    commit: Index,
    /// The number of own proposals so far.
    proposed: u64,
    /// Those of them that are not committed yet.
    pending: Vec<Proposal<M>>,
}

/// A record of the write-ahead log.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Record<M> {
    /// The term, and the vote in it.
    Ballot(Term, Option<NodeId>),
    /// This entry replaces everything from its index on.
    Put(Index, Entry<M>),
    /// The commit index has risen.
    Commit(Index),
    /// The application has broadcast a message.
    Proposed(Proposal<M>),
}

impl<M> Default for Disk<M> {
    fn default() -> Self {
        Disk { term: 0, vote: None, log: Vec::new(), commit: 0, proposed: 0, pending: Vec::new() }
    }
}

impl<M: Value> Stable for Disk<M> {
    type Change = Record<M>;

    fn apply(&mut self, record: Record<M>) {
        match record {
            Record::Ballot(term, vote) => (self.term, self.vote) = (term, vote),
            Record::Put(index, entry) => {
                self.log.truncate(index - 1);
                self.log.push(entry);
            }
            Record::Commit(index) => {
                for done in proposals(&self.log[self.commit..index]) {
                    self.pending.retain(|own| (own.origin, own.seq) != (done.origin, done.seq));
                }
                self.commit = index;
            }
            Record::Proposed(proposal) => {
                self.proposed = proposal.seq + 1;
                self.pending.push(proposal);
            }
        }
    }

    fn tears(records: &[&Record<M>]) -> Vec<u32> {
        log_tears(records)
    }
}

/// The contents of the entries that are not blank.
fn proposals<M>(entries: &[Entry<M>]) -> impl DoubleEndedIterator<Item = &Proposal<M>> {
    entries.iter().filter_map(|entry| entry.data.as_ref())
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Role {
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

/// How the leader sends to a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Flow {
    /// It is not known where the logs agree; one append may go out.
    Probe,
    /// That append is under way.
    Paused,
    /// Appends go out without waiting for answers.
    Pipeline,
}

/// The leader's view of a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Progress {
    matched: Index,
    /// The next append follows this index.
    sent: Index,
    flow: Flow,
}

/// A node of Raft.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Raft<M> {
    /// A copy of the stable storage, changed only by `write`.
    disk: Disk<M>,
    role: Role,
    leader: Option<NodeId>,
    /// The voters of a campaign, or those whom a leader has heard since its last quorum check.
    support: BTreeSet<NodeId>,
    progress: PerNode<Progress>,
    /// Ticks since the election timeout, or the leader's quorum check, began.
    elapsed: u32,
    /// The election timeout in ticks, drawn for each term and campaign.
    timeout: u32,
    /// Ticks since the last heartbeat or retry.
    beat: u32,
    /// The index up to which entries have been delivered.
    applied: Index,
    /// Packets that leave at the end of the event.
    outbox: Vec<(NodeId, Packet<M>)>,
}

impl<M: Value> Layer for Raft<M> {
    type Implements = FifoTotalOrderBroadcast<M>;
    type Uses = FairLossLink<Packet<M>>;
    type Timer = Tick;
    type Stable = Disk<M>;
    const MODEL: Model = Model {
        links: Links::FairLoss,
        nodes: Nodes::CrashRecovery,
        timing: Timing::PartiallySynchronous,
    };

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.assume(Role::Follower, ctx);
        ctx.set_timer(Tick, TICK);
    }

    fn on_recovery(fresh: Self, disk: Disk<M>, ctx: &mut Context<Self>) -> Self {
        let mut node = Raft { applied: disk.commit, disk, ..fresh };
        node.on_start(ctx);
        node
    }

    fn on_timeout(&mut self, _: Tick, ctx: &mut Context<Self>) {
        self.tick(ctx);
        self.flush(ctx);
        ctx.set_timer(Tick, TICK);
    }

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        let proposal = Proposal { origin: ctx.me, seq: self.disk.proposed, msg };
        self.write(Record::Proposed(proposal.clone()), ctx);
        self.submit(vec![proposal], ctx);
        self.flush(ctx);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet<M>>, ctx: &mut Context<Self>) {
        if msg.term > self.disk.term {
            self.write(Record::Ballot(msg.term, None), ctx);
            self.assume(Role::Follower, ctx);
        }
        if msg.term == self.disk.term {
            self.step(from, msg.body, ctx);
        } else if let Body::Vote { .. } | Body::Append { .. } | Body::Heartbeat { .. } = msg.body {
            self.post(from, Body::Outdated);
        }
        self.flush(ctx);
    }

    /// Blank entries are internal: the facts neither list nor count them.
    fn facts(&self) -> Vec<Fact> {
        let show = |entry: &Entry<M>| {
            entry.data.as_ref().map(|data| format!("{:?}/{}", data.msg, entry.term))
        };
        let log = FactValue::List(self.disk.log.iter().filter_map(show).collect());
        let mut facts = self.outline();
        facts.insert(2, Fact { name: LOG.into(), value: log });
        facts
    }

    fn outline(&self) -> Vec<Fact> {
        let role = match self.role {
            Role::Follower => "follower",
            Role::PreCandidate => "pre-candidate",
            Role::Candidate => "candidate",
            Role::Leader => LEADER,
        };
        let committed = self.disk.log.iter().take(self.disk.commit).filter(|e| e.data.is_some());
        vec![
            Fact::text(ROLE, role),
            Fact::number(TERM, self.disk.term),
            Fact::number(COMMIT_LENGTH, committed.count() as u64),
        ]
    }
}

// Plumbing.
impl<M: Value> Raft<M> {
    /// For a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        Raft {
            disk: Disk::default(),
            role: Role::Follower,
            leader: None,
            support: BTreeSet::new(),
            progress: PerNode::new(n, Progress { matched: 0, sent: 0, flow: Flow::Probe }),
            elapsed: 0,
            timeout: ELECTION_TICKS,
            beat: 0,
            applied: 0,
            outbox: Vec::new(),
        }
    }

    fn peers(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<M> {
        self.progress.nodes().filter(move |&node| node != me)
    }

    fn majority(&self) -> usize {
        self.progress.nodes().count() / 2 + 1
    }

    fn last_index(&self) -> Index {
        self.disk.log.len()
    }

    fn term_at(&self, index: Index) -> Option<Term> {
        index.checked_sub(1).map_or(Some(0), |slot| self.disk.log.get(slot).map(|e| e.term))
    }

    /// The greater this is, the more up to date is the log.
    fn last_id(&self) -> (Term, Index) {
        (self.disk.log.last().map_or(0, |entry| entry.term), self.last_index())
    }

    fn write(&mut self, record: Record<M>, ctx: &mut Context<Self>) {
        self.disk.apply(record.clone());
        ctx.store(record);
    }

    fn post(&mut self, to: NodeId, body: Body<M>) {
        self.outbox.push((to, Packet { term: self.disk.term, body }));
    }

    /// Ends an event: all is on disk now, so deliveries and packets may go out.
    fn flush(&mut self, ctx: &mut Context<Self>) {
        for entry in self.disk.log.iter().take(self.disk.commit).skip(self.applied) {
            if let Some(data) = &entry.data {
                ctx.deliver(data.origin, data.msg.clone());
            }
        }
        self.applied = self.disk.commit;
        for (to, packet) in self.outbox.drain(..) {
            ctx.send(to, packet);
        }
    }

    fn tick(&mut self, ctx: &mut Context<Self>) {
        self.elapsed += 1;
        self.beat = (self.beat + 1) % HEARTBEAT_TICKS;
        match self.role {
            Role::Leader if self.elapsed >= QUORUM_TICKS => self.check_quorum(ctx),
            Role::Leader => {}
            _ if self.elapsed >= self.timeout => self.campaign(true, ctx),
            _ => {}
        }
        if self.beat == 0 && self.role == Role::Leader {
            self.send_heartbeats(ctx.me);
        } else if self.beat == 0 {
            self.submit(self.disk.pending.clone(), ctx);
        }
    }

    /// Handles a packet of the current term.
    fn step(&mut self, from: NodeId, body: Body<M>, ctx: &mut Context<Self>) {
        let leads = self.role == Role::Leader;
        if leads
            && matches!(body, Body::Accepted { .. } | Body::Rejected { .. } | Body::HeartbeatAck)
        {
            self.support.insert(from);
        }
        match body {
            Body::Vote { pre, last } => self.on_vote(from, pre, last, ctx),
            Body::Granted { pre } => self.tally(from, pre, ctx),
            Body::Append { prev, prev_term, entries, commit } => {
                self.follow(from, ctx);
                let reply = self.on_append(prev, prev_term, entries, commit, ctx);
                self.post(from, reply);
            }
            Body::Heartbeat { commit } => {
                self.follow(from, ctx);
                self.commit_to(commit.min(self.last_index()), ctx);
                self.post(from, Body::HeartbeatAck);
            }
            Body::Accepted { index } if leads => self.on_accepted(from, index, ctx),
            Body::Rejected { prev, hint } if leads => self.on_rejected(from, prev, hint),
            Body::HeartbeatAck if leads => self.on_heartbeat_ack(from),
            Body::Propose(batch) if leads => self.on_propose(batch, ctx),
            _ => {}
        }
    }
}

// Elections.
impl<M: Value> Raft<M> {
    /// Takes a role afresh, with no known leader and a new timeout.
    fn assume(&mut self, role: Role, ctx: &mut Context<Self>) {
        (self.role, self.leader, self.elapsed) = (role, None, 0);
        self.timeout = ELECTION_TICKS + ctx.choose(ELECTION_TICKS);
        self.support.clear();
    }

    /// Starts a pre-vote, which leaves the term alone, or a real election.
    fn campaign(&mut self, pre: bool, ctx: &mut Context<Self>) {
        self.assume(if pre { Role::PreCandidate } else { Role::Candidate }, ctx);
        if !pre {
            self.write(Record::Ballot(self.disk.term + 1, Some(ctx.me)), ctx);
        }
        for peer in self.peers(ctx.me) {
            self.post(peer, Body::Vote { pre, last: self.last_id() });
        }
        self.tally(ctx.me, pre, ctx);
    }

    fn on_vote(&mut self, from: NodeId, pre: bool, last: (Term, Index), ctx: &mut Context<Self>) {
        let has_leader =
            self.role == Role::Leader || (self.leader.is_some() && self.elapsed < ELECTION_TICKS);
        let willing = if pre { !has_leader } else { self.disk.vote.is_none_or(|to| to == from) };
        if !willing || last < self.last_id() {
            return;
        }
        if !pre && self.disk.vote.is_none() {
            self.write(Record::Ballot(self.disk.term, Some(from)), ctx);
            (self.role, self.elapsed) = (Role::Follower, 0);
        }
        self.post(from, Body::Granted { pre });
    }

    fn tally(&mut self, voter: NodeId, pre: bool, ctx: &mut Context<Self>) {
        if !matches!((self.role, pre), (Role::PreCandidate, true) | (Role::Candidate, false)) {
            return;
        }
        self.support.insert(voter);
        if self.support.len() >= self.majority() {
            if pre { self.campaign(false, ctx) } else { self.take_office(ctx) }
        }
    }

    /// The blank entry lets the entries of earlier terms commit without a new message.
    fn take_office(&mut self, ctx: &mut Context<Self>) {
        self.assume(Role::Leader, ctx);
        (self.leader, self.beat) = (Some(ctx.me), 0);
        let unknown = Progress { matched: 0, sent: self.last_index(), flow: Flow::Probe };
        self.progress.0.fill(unknown);
        self.push(None, ctx);
        self.admit(self.disk.pending.clone(), ctx);
        self.advance_commit(ctx);
        self.send_appends(ctx.me);
    }

    /// A leader that a majority no longer answers steps down.
    fn check_quorum(&mut self, ctx: &mut Context<Self>) {
        if self.support.len() + 1 < self.majority() {
            self.assume(Role::Follower, ctx);
        }
        self.support.clear();
        self.elapsed = 0;
    }

    /// The leader of this term has been heard.
    fn follow(&mut self, leader: NodeId, ctx: &mut Context<Self>) {
        (self.role, self.elapsed) = (Role::Follower, 0);
        if self.leader.replace(leader).is_none() {
            self.submit(self.disk.pending.clone(), ctx);
        }
    }
}

// Replication.
impl<M: Value> Raft<M> {
    /// Hands own proposals to the leader, if there is one.
    fn submit(&mut self, batch: Vec<Proposal<M>>, ctx: &mut Context<Self>) {
        match self.leader {
            Some(leader) if leader == ctx.me => self.on_propose(batch, ctx),
            Some(leader) if !batch.is_empty() => self.post(leader, Body::Propose(batch)),
            _ => {}
        }
    }

    fn on_propose(&mut self, batch: Vec<Proposal<M>>, ctx: &mut Context<Self>) {
        let before = self.last_index();
        self.admit(batch, ctx);
        if self.last_index() > before {
            self.advance_commit(ctx);
            self.send_appends(ctx.me);
        }
    }

    /// Appends each proposal that is the next one of its origin.
    fn admit(&mut self, batch: Vec<Proposal<M>>, ctx: &mut Context<Self>) {
        for proposal in batch {
            let latest = proposals(&self.disk.log).rfind(|p| p.origin == proposal.origin);
            if proposal.seq == latest.map_or(0, |p| p.seq + 1) {
                self.push(Some(proposal), ctx);
            }
        }
    }

    fn push(&mut self, data: Option<Proposal<M>>, ctx: &mut Context<Self>) {
        let index = self.last_index() + 1;
        self.write(Record::Put(index, Entry { term: self.disk.term, data }), ctx);
        self.progress[ctx.me].matched = index;
    }

    /// A heartbeat checks no log, so it must not commit more than the follower is known to share.
    fn send_heartbeats(&mut self, me: NodeId) {
        for peer in self.peers(me) {
            let commit = self.disk.commit.min(self.progress[peer].matched);
            self.post(peer, Body::Heartbeat { commit });
        }
    }

    fn send_appends(&mut self, me: NodeId) {
        for peer in self.peers(me) {
            self.send_append(peer);
        }
    }

    /// Sends the next batch. An empty one still carries the commit index, and uncovers losses.
    fn send_append(&mut self, peer: NodeId) {
        let prev = self.progress[peer].sent;
        let Some(prev_term) = self.term_at(prev) else { return };
        let end = self.last_index().min(prev + MAX_BATCH);
        let progress = &mut self.progress[peer];
        match progress.flow {
            Flow::Paused => return,
            Flow::Probe => progress.flow = Flow::Paused,
            Flow::Pipeline => progress.sent = end,
        }
        let entries = self.disk.log[prev..end].to_vec();
        self.post(peer, Body::Append { prev, prev_term, entries, commit: self.disk.commit });
    }

    /// Merges the leader's entries into the log, and returns the answer.
    fn on_append(
        &mut self,
        prev: Index,
        prev_term: Term,
        entries: Vec<Entry<M>>,
        commit: Index,
        ctx: &mut Context<Self>,
    ) -> Body<M> {
        if self.term_at(prev) != Some(prev_term) {
            // Entries of a term after `prev_term` cannot be in the leader's prefix.
            let plausible = self.disk.log.partition_point(|entry| entry.term <= prev_term);
            return Body::Rejected { prev, hint: plausible.min(prev.saturating_sub(1)) };
        }
        let end = prev + entries.len();
        for (index, entry) in (prev + 1..).zip(entries) {
            if self.term_at(index) != Some(entry.term) {
                self.write(Record::Put(index, entry), ctx);
            }
        }
        self.commit_to(commit.min(end), ctx);
        Body::Accepted { index: end }
    }

    fn on_accepted(&mut self, peer: NodeId, index: Index, ctx: &mut Context<Self>) {
        let old = self.progress[peer];
        if index <= old.matched {
            return;
        }
        let sent = if old.flow == Flow::Pipeline { old.sent.max(index) } else { index };
        self.progress[peer] = Progress { matched: index, sent, flow: Flow::Pipeline };
        let committed = self.disk.commit;
        self.advance_commit(ctx);
        if self.disk.commit > committed {
            self.send_appends(ctx.me);
        } else if sent < self.last_index() || old.flow != Flow::Pipeline {
            self.send_append(peer);
        }
    }

    fn on_rejected(&mut self, peer: NodeId, prev: Index, hint: Index) {
        let progress = &mut self.progress[peer];
        let other_probe = progress.flow != Flow::Pipeline && prev != progress.sent;
        if prev <= progress.matched || other_probe {
            return;
        }
        (progress.sent, progress.flow) = (hint.max(progress.matched), Flow::Probe);
        self.send_append(peer);
    }

    /// The follower is reachable: if it lags, an append may have been lost, so try again.
    fn on_heartbeat_ack(&mut self, peer: NodeId) {
        if self.progress[peer].flow == Flow::Paused {
            self.progress[peer].flow = Flow::Probe;
        }
        if self.progress[peer].matched < self.last_index() {
            self.send_append(peer);
        }
    }

    /// Commits what a majority holds, if it ends with an entry of this term.
    fn advance_commit(&mut self, ctx: &mut Context<Self>) {
        let mut matched: Vec<Index> = self.progress.iter().map(|(_, p)| p.matched).collect();
        matched.sort_unstable();
        let index = matched[matched.len() - self.majority()];
        if self.term_at(index) == Some(self.disk.term) {
            self.commit_to(index, ctx);
        }
    }

    fn commit_to(&mut self, index: Index, ctx: &mut Context<Self>) {
        if index > self.disk.commit {
            self.write(Record::Commit(index), ctx);
        }
    }
}
