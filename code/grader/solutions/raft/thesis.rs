//! Raft after the paper and Ongaro's thesis: pre-vote, a no-op per term, and back-off by whole terms.
//! Each node is also a client, which resubmits its numbered commands until it sees them committed.

use distsys::facts::{COMMIT_LENGTH, FactValue, LEADER, LOG, ROLE, TERM};
use distsys::layer::*;
use distsys::service::{Broadcast, Deliver, FairLossLink, FifoTotalOrderBroadcast};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::Range;

const ELECTION_TIMEOUT: Range<Time> = 600 * MILLIS..1_200 * MILLIS;
const HEARTBEAT_INTERVAL: Range<Time> = 150 * MILLIS..151 * MILLIS;
const RESUBMIT_INTERVAL: Range<Time> = 300 * MILLIS..301 * MILLIS;

/// A broadcast message; `serial` counts the broadcasts of `client` from 0.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Command<M> {
    client: NodeId,
    serial: u64,
    msg: M,
}

/// A log entry; without a command, it is a leader's no-op. Indexes start at 1.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Entry<M> {
    term: u64,
    command: Option<Command<M>>,
}

/// Identifies an entry. Of two logs, the one with the greater last position is more up to date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Position {
    term: u64,
    index: usize,
}

/// A call or a reply, with the sender's current term.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Packet<M> {
    term: u64,
    rpc: Rpc<M>,
}

/// What servers say to each other. A pre-vote asks about the term after the sender's.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Rpc<M> {
    PreVote {
        last: Position,
    },
    PreVoteReply {
        granted: bool,
    },
    RequestVote {
        last: Position,
    },
    VoteReply {
        granted: bool,
    },
    AppendEntries {
        prev: Position,
        entries: Vec<Entry<M>>,
        leader_commit: usize,
    },
    Appended {
        match_index: usize,
    },
    Rejected {
        retry_from: usize,
    },
    Submit {
        commands: Vec<Command<M>>,
    },
    /// Tells a sender that its term is over.
    Outdated,
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    Election,
    Heartbeat,
    Resubmit,
}

/// The persistent state. It includes the commit index, because deliveries must not be repeated.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Disk<M> {
    term: u64,
    voted_for: Option<NodeId>,
    log: Vec<Entry<M>>,
    commit_index: usize,
    next_serial: u64,
    /// Own commands that are not known to be committed, oldest first.
    outbox: Vec<Command<M>>,
}

/// An atomic change of the persistent state.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Record<M> {
    Term { term: u64, voted_for: Option<NodeId> },
    Splice { keep: usize, entries: Vec<Entry<M>> },
    Commit { index: usize },
    Enqueue(Command<M>),
}

impl<M> Default for Disk<M> {
    fn default() -> Self {
        let (log, outbox) = (Vec::new(), Vec::new());
        Disk { term: 0, voted_for: None, log, commit_index: 0, next_serial: 0, outbox }
    }
}

impl<M: Value> Stable for Disk<M> {
    type Change = Record<M>;

    fn apply(&mut self, record: Record<M>) {
        match record {
            Record::Term { term, voted_for } => (self.term, self.voted_for) = (term, voted_for),
            Record::Splice { keep, entries } => {
                self.log.truncate(keep);
                self.log.extend(entries);
            }
            Record::Commit { index } => {
                let entries = self.log.iter().take(index).skip(self.commit_index);
                for done in entries.filter_map(|entry| entry.command.as_ref()) {
                    self.outbox.retain(|command| command != done);
                }
                self.commit_index = index;
            }
            Record::Enqueue(command) => {
                self.next_serial = command.serial + 1;
                self.outbox.push(command);
            }
        }
    }
}

impl<M> Disk<M> {
    /// The position at `index`, with term 0 if there is no such entry.
    fn position(&self, index: usize) -> Position {
        let entry = index.checked_sub(1).and_then(|offset| self.log.get(offset));
        Position { term: entry.map_or(0, |entry| entry.term), index }
    }

    fn last(&self) -> Position {
        self.position(self.log.len())
    }

    /// Whether a log that ends at `last` is at least as up to date as this one.
    fn is_covered_by(&self, last: Position) -> bool {
        last >= self.last()
    }

    /// Where a leader should try next if the entry at `index` is missing or does not match.
    fn retry_from(&self, index: usize) -> usize {
        if index > self.log.len() {
            return self.log.len() + 1;
        }
        let conflict = self.position(index).term;
        self.log.partition_point(|entry| entry.term < conflict) + 1
    }

    /// The serial that the next command of `client` in this log must have.
    fn expected_serial(&self, client: NodeId) -> u64 {
        let mut commands = self.log.iter().rev().filter_map(|entry| entry.command.as_ref());
        commands.find(|command| command.client == client).map_or(0, |command| command.serial + 1)
    }
}

/// How far a leader has come with one follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Peer {
    next_index: usize,
    match_index: usize,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum State {
    Follower { leader: Option<NodeId> },
    PreCandidate { votes: BTreeSet<NodeId> },
    Candidate { votes: BTreeSet<NodeId> },
    Leader { peers: PerNode<Peer> },
}

/// A Raft server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Raft<M> {
    size: u32,
    /// A copy of stable storage, changed only by `persist`.
    disk: Disk<M>,
    state: State,
}

impl<M: Value> Layer for Raft<M> {
    type Implements = FifoTotalOrderBroadcast<M>;
    type Uses = FairLossLink<Packet<M>>;
    type Timer = Timer;
    type Stable = Disk<M>;
    const MODEL: Model = Model {
        links: Links::FairLoss,
        nodes: Nodes::CrashRecovery,
        timing: Timing::PartiallySynchronous,
    };

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.become_follower(None, ctx);
    }

    fn on_recovery(fresh: Self, disk: Disk<M>, ctx: &mut Context<Self>) -> Self {
        let mut server = Raft { disk, ..fresh };
        server.become_follower(None, ctx);
        server.resubmit(ctx);
        server
    }

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        let command = Command { client: ctx.me, serial: self.disk.next_serial, msg };
        self.persist(Record::Enqueue(command), ctx);
        self.resubmit(ctx);
    }

    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            Timer::Election => self.start_pre_vote(ctx),
            Timer::Heartbeat => self.replicate(ctx),
            Timer::Resubmit => self.resubmit(ctx),
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet<M>>, ctx: &mut Context<Self>) {
        if msg.term > self.disk.term {
            self.enter_term(msg.term, ctx);
        }
        let is_stale = msg.term < self.disk.term;
        match msg.rpc {
            Rpc::Submit { commands } => self.on_submit(from, commands, ctx),
            Rpc::PreVote { .. } | Rpc::RequestVote { .. } | Rpc::AppendEntries { .. }
                if is_stale =>
            {
                self.send(from, Rpc::Outdated, ctx);
            }
            _ if is_stale => {}
            Rpc::PreVote { last } => self.on_pre_vote(from, last, ctx),
            Rpc::PreVoteReply { granted: true } => self.count_pre_vote(from, ctx),
            Rpc::RequestVote { last } => self.on_request_vote(from, last, ctx),
            Rpc::VoteReply { granted: true } => self.count_vote(from, ctx),
            Rpc::AppendEntries { prev, entries, leader_commit } => {
                self.on_append_entries(from, prev, entries, leader_commit, ctx);
            }
            Rpc::Appended { match_index } => self.on_appended(from, match_index, ctx),
            Rpc::Rejected { retry_from } => self.on_rejected(from, retry_from, ctx),
            Rpc::PreVoteReply { .. } | Rpc::VoteReply { .. } | Rpc::Outdated => {}
        }
    }

    /// No-ops carry no message, so the log and the commit length are reported without them.
    fn facts(&self) -> Vec<Fact> {
        let show = |entry: &Entry<M>| {
            entry.command.as_ref().map(|command| format!("{:?}/{}", command.msg, entry.term))
        };
        let log = self.disk.log.iter().filter_map(show).collect();
        let mut facts = self.outline();
        facts.push(Fact { name: LOG.into(), value: FactValue::List(log) });
        facts
    }

    fn outline(&self) -> Vec<Fact> {
        let role = match self.state {
            State::Follower { .. } | State::PreCandidate { .. } => "follower",
            State::Candidate { .. } => "candidate",
            State::Leader { .. } => LEADER,
        };
        let committed = self.disk.log.iter().take(self.disk.commit_index);
        let commands = committed.filter(|entry| entry.command.is_some()).count();
        vec![
            Fact::text(ROLE, role),
            Fact::number(TERM, self.disk.term),
            Fact::number(COMMIT_LENGTH, commands as u64),
        ]
    }
}

impl<M: Value> Raft<M> {
    /// A server in a cluster of `size`.
    pub fn new(size: u32) -> Self {
        Raft { size, disk: Disk::default(), state: State::Follower { leader: None } }
    }

    fn majority(&self) -> usize {
        self.size as usize / 2 + 1
    }

    fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<M> {
        NodeId::all(self.size).filter(move |&node| node != me)
    }

    fn persist(&mut self, record: Record<M>, ctx: &mut Context<Self>) {
        ctx.store(record.clone());
        self.disk.apply(record);
    }

    fn send(&self, to: NodeId, rpc: Rpc<M>, ctx: &mut Context<Self>) {
        ctx.send(to, Packet { term: self.disk.term, rpc });
    }
}

// Leader election.
impl<M: Value> Raft<M> {
    fn enter_term(&mut self, term: u64, ctx: &mut Context<Self>) {
        self.persist(Record::Term { term, voted_for: None }, ctx);
        match &mut self.state {
            // A new term alone does not put off a follower's timeout.
            State::Follower { leader } => *leader = None,
            _ => self.become_follower(None, ctx),
        }
    }

    fn become_follower(&mut self, leader: Option<NodeId>, ctx: &mut Context<Self>) {
        if matches!(self.state, State::Leader { .. }) {
            ctx.cancel_timer(Timer::Heartbeat);
        }
        self.state = State::Follower { leader };
        ctx.set_timer(Timer::Election, ELECTION_TIMEOUT);
    }

    /// Finds out whether an election could be won, before it disturbs anybody's term.
    fn start_pre_vote(&mut self, ctx: &mut Context<Self>) {
        self.state = State::PreCandidate { votes: BTreeSet::new() };
        ctx.set_timer(Timer::Election, ELECTION_TIMEOUT);
        for node in self.others(ctx.me) {
            self.send(node, Rpc::PreVote { last: self.disk.last() }, ctx);
        }
        self.count_pre_vote(ctx.me, ctx);
    }

    /// A server stays loyal to its leader until its own election timer runs out.
    fn on_pre_vote(&self, from: NodeId, last: Position, ctx: &mut Context<Self>) {
        let has_leader =
            matches!(self.state, State::Leader { .. } | State::Follower { leader: Some(_) });
        let granted = !has_leader && self.disk.is_covered_by(last);
        self.send(from, Rpc::PreVoteReply { granted }, ctx);
    }

    fn count_pre_vote(&mut self, voter: NodeId, ctx: &mut Context<Self>) {
        let State::PreCandidate { votes } = &mut self.state else { return };
        votes.insert(voter);
        if votes.len() >= self.majority() {
            self.become_candidate(ctx);
        }
    }

    fn become_candidate(&mut self, ctx: &mut Context<Self>) {
        self.persist(Record::Term { term: self.disk.term + 1, voted_for: Some(ctx.me) }, ctx);
        self.state = State::Candidate { votes: BTreeSet::new() };
        ctx.set_timer(Timer::Election, ELECTION_TIMEOUT);
        for node in self.others(ctx.me) {
            self.send(node, Rpc::RequestVote { last: self.disk.last() }, ctx);
        }
        self.count_vote(ctx.me, ctx);
    }

    fn on_request_vote(&mut self, from: NodeId, last: Position, ctx: &mut Context<Self>) {
        let is_free = self.disk.voted_for.is_none();
        if is_free && self.disk.is_covered_by(last) {
            self.persist(Record::Term { term: self.disk.term, voted_for: Some(from) }, ctx);
            let leader = if let State::Follower { leader } = self.state { leader } else { None };
            self.become_follower(leader, ctx);
        }
        self.send(from, Rpc::VoteReply { granted: self.disk.voted_for == Some(from) }, ctx);
    }

    fn count_vote(&mut self, voter: NodeId, ctx: &mut Context<Self>) {
        let State::Candidate { votes } = &mut self.state else { return };
        votes.insert(voter);
        if votes.len() >= self.majority() {
            self.become_leader(ctx);
        }
    }

    fn become_leader(&mut self, ctx: &mut Context<Self>) {
        let peer = Peer { next_index: self.disk.log.len() + 1, match_index: 0 };
        self.state = State::Leader { peers: PerNode::new(self.size, peer) };
        ctx.cancel_timer(Timer::Election);
        // The no-op commits whatever earlier terms have left behind.
        let mut entries = vec![Entry { term: self.disk.term, command: None }];
        entries.extend(self.admit(ctx.me, self.disk.outbox.clone()));
        self.propose(entries, ctx);
    }
}

// Log replication.
impl<M: Value> Raft<M> {
    fn propose(&mut self, entries: Vec<Entry<M>>, ctx: &mut Context<Self>) {
        self.persist(Record::Splice { keep: self.disk.log.len(), entries }, ctx);
        self.on_appended(ctx.me, self.disk.log.len(), ctx);
        self.replicate(ctx);
    }

    /// Sends every follower what it has not confirmed, which is also the heartbeat.
    fn replicate(&self, ctx: &mut Context<Self>) {
        for node in self.others(ctx.me) {
            self.send_entries(node, ctx);
        }
        ctx.set_timer(Timer::Heartbeat, HEARTBEAT_INTERVAL);
    }

    fn send_entries(&self, to: NodeId, ctx: &mut Context<Self>) {
        let State::Leader { peers } = &self.state else { return };
        let prev = self.disk.position(peers[to].next_index - 1);
        let entries = self.disk.log.iter().skip(prev.index).cloned().collect();
        let leader_commit = self.disk.commit_index;
        self.send(to, Rpc::AppendEntries { prev, entries, leader_commit }, ctx);
    }

    fn on_append_entries(
        &mut self,
        from: NodeId,
        prev: Position,
        entries: Vec<Entry<M>>,
        leader_commit: usize,
        ctx: &mut Context<Self>,
    ) {
        let is_new_leader = self.state != State::Follower { leader: Some(from) };
        self.become_follower(Some(from), ctx);
        let reply = if self.disk.position(prev.index) == prev {
            let match_index = prev.index + entries.len();
            self.merge(prev.index, entries, ctx);
            self.commit(leader_commit.min(match_index), ctx);
            Rpc::Appended { match_index }
        } else {
            Rpc::Rejected { retry_from: self.disk.retry_from(prev.index) }
        };
        self.send(from, reply, ctx);
        if is_new_leader {
            self.resubmit(ctx);
        }
    }

    /// Writes from the first entry that is new or conflicts, so a late request removes nothing.
    fn merge(&mut self, after: usize, mut entries: Vec<Entry<M>>, ctx: &mut Context<Self>) {
        let pairs = self.disk.log.iter().skip(after).zip(&entries);
        let known = pairs.take_while(|(ours, theirs)| ours.term == theirs.term).count();
        if known < entries.len() {
            let entries = entries.split_off(known);
            self.persist(Record::Splice { keep: after + known, entries }, ctx);
        }
    }

    fn on_appended(&mut self, from: NodeId, match_index: usize, ctx: &mut Context<Self>) {
        let State::Leader { peers } = &mut self.state else { return };
        let peer = &mut peers[from];
        peer.match_index = peer.match_index.max(match_index);
        peer.next_index = peer.next_index.max(match_index + 1);
        let mut matched: Vec<_> = peers.iter().map(|(_, peer)| peer.match_index).collect();
        matched.sort_unstable();
        let index = matched[matched.len() - self.majority()];
        // Counting replicas proves nothing about an entry of an earlier term.
        if self.disk.position(index).term == self.disk.term {
            self.commit(index, ctx);
        }
    }

    fn on_rejected(&mut self, from: NodeId, retry_from: usize, ctx: &mut Context<Self>) {
        let State::Leader { peers } = &mut self.state else { return };
        let peer = &mut peers[from];
        let next_index = retry_from.max(peer.match_index + 1);
        if next_index < peer.next_index {
            peer.next_index = next_index;
            self.send_entries(from, ctx);
        }
    }

    fn commit(&mut self, index: usize, ctx: &mut Context<Self>) {
        let applied = self.disk.commit_index;
        if index <= applied {
            return;
        }
        self.persist(Record::Commit { index }, ctx);
        let entries = self.disk.log.iter().take(index).skip(applied);
        for command in entries.filter_map(|entry| entry.command.as_ref()) {
            ctx.deliver(command.client, command.msg.clone());
        }
    }
}

// Client interaction.
impl<M: Value> Raft<M> {
    /// Offers the outbox to the leader, now and again until it is empty.
    fn resubmit(&mut self, ctx: &mut Context<Self>) {
        if self.disk.outbox.is_empty() {
            return;
        }
        ctx.set_timer(Timer::Resubmit, RESUBMIT_INTERVAL);
        let commands = self.disk.outbox.clone();
        match self.state {
            State::Leader { .. } => self.on_submit(ctx.me, commands, ctx),
            State::Follower { leader: Some(leader) } => {
                self.send(leader, Rpc::Submit { commands }, ctx);
            }
            _ => {}
        }
    }

    fn on_submit(&mut self, client: NodeId, commands: Vec<Command<M>>, ctx: &mut Context<Self>) {
        let State::Leader { .. } = self.state else { return };
        let entries = self.admit(client, commands);
        if !entries.is_empty() {
            self.propose(entries, ctx);
        }
    }

    /// Makes entries of the commands that continue the client's sequence in the log without a gap.
    fn admit(&self, client: NodeId, commands: Vec<Command<M>>) -> Vec<Entry<M>> {
        let expected = self.disk.expected_serial(client);
        let fresh = commands.into_iter().skip_while(|command| command.serial != expected);
        fresh.map(|command| Entry { term: self.disk.term, command: Some(command) }).collect()
    }
}
