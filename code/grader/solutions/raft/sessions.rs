//! Tick-driven Raft with pre-votes, a quorum check, a blank entry per term and pipelined batches.
//! The commit length and the outbox are volatile; messages are named by their sender's boot count.

use distsys::facts::{COMMIT_LENGTH, FactValue, LEADER, LOG, ROLE, TERM};
use distsys::layer::*;
use distsys::service::{Broadcast, Deliver, FairLossLink, FifoTotalOrderBroadcast};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

const TICK: Time = 25 * MILLIS;
const HEARTBEAT_TICKS: u32 = 2;
/// The shortest election timeout; the longest is about twice that.
const ELECTION_TICKS: u32 = 13;
/// A leader resigns after a period of this length without answers from a majority.
const QUORUM_TICKS: u32 = 32;
/// The most entries in one packet.
const BATCH: usize = 4;

/// The only timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Tick;

/// The name of a message among those of its sender.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Id {
    boot: u64,
    seq: u64,
}

impl Id {
    /// Whether this may come right after `last`. A new boot abandons what the old one left over.
    fn follows(self, last: Option<Id>) -> bool {
        match last {
            Some(last) if last.boot == self.boot => self.seq == last.seq + 1,
            Some(last) if last.boot > self.boot => false,
            _ => self.seq == 0,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Command<M> {
    origin: NodeId,
    id: Id,
    msg: M,
}

/// An entry of the log; blank if it has no command.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Entry<M> {
    term: u64,
    command: Option<Command<M>>,
}

/// The end of a prefix of a log. The greater one is more up to date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Position {
    term: u64,
    len: usize,
}

/// Every packet carries the current term of its sender.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Packet<M> {
    term: u64,
    body: Body<M>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
enum Body<M> {
    AskPreVote { last: Position },
    PreVote,
    AskVote { last: Position },
    Vote,
    Append { prev: Position, entries: Vec<Entry<M>>, commit: usize },
    Accepted { len: usize },
    Rejected { prev_len: usize, retry: usize },
    Outdated,
    Submit(Vec<Command<M>>),
}

/// What survives a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Disk<M> {
    term: u64,
    vote: Option<NodeId>,
    log: Vec<Entry<M>>,
    delivered: usize,
    boot: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Write<M> {
    Ballot { term: u64, vote: Option<NodeId> },
    Splice { keep: usize, entries: Vec<Entry<M>> },
    Delivered(usize),
    Boot(u64),
}

impl<M> Default for Disk<M> {
    fn default() -> Self {
        Disk { term: 0, vote: None, log: Vec::new(), delivered: 0, boot: 0 }
    }
}

impl<M: Value> Stable for Disk<M> {
    type Change = Write<M>;

    fn apply(&mut self, write: Write<M>) {
        match write {
            Write::Ballot { term, vote } => (self.term, self.vote) = (term, vote),
            Write::Splice { keep, entries } => {
                self.log.truncate(keep);
                self.log.extend(entries);
            }
            Write::Delivered(len) => self.delivered = len,
            Write::Boot(boot) => self.boot = boot,
        }
    }
}

/// A leader's view of a follower: how much is on its way, and how much has arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Peer {
    sent: usize,
    matched: usize,
    answered: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Role {
    Follower { leader: Option<NodeId> },
    PreCandidate(BTreeSet<NodeId>),
    Candidate(BTreeSet<NodeId>),
    Leader(BTreeMap<NodeId, Peer>),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Raft<M> {
    size: u32,
    /// A copy of the stable storage.
    disk: Disk<M>,
    role: Role,
    commit: usize,
    /// Own messages of this boot that are not committed yet.
    outbox: Vec<Command<M>>,
    next_seq: u64,
    /// Ticks since the timeout began, and the count at which it ends.
    elapsed: u32,
    timeout: u32,
    /// Ticks since the last heartbeat or resubmission.
    beat: u32,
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
        self.restart_timeout(ctx);
        ctx.set_timer(Tick, TICK..TICK);
    }

    fn on_recovery(fresh: Self, disk: Disk<M>, ctx: &mut Context<Self>) -> Self {
        let mut node = Raft { disk, ..fresh };
        node.write(Write::Boot(node.disk.boot + 1), ctx);
        node.on_start(ctx);
        node
    }

    fn on_timeout(&mut self, _: Tick, ctx: &mut Context<Self>) {
        self.elapsed += 1;
        if self.elapsed >= self.timeout {
            match self.role {
                Role::Leader(_) => self.check_quorum(ctx),
                _ => self.canvass(ctx),
            }
        }
        self.beat = (self.beat + 1) % HEARTBEAT_TICKS;
        if self.beat == 0 {
            self.submit(self.outbox.clone(), ctx);
            self.replicate_all(ctx);
        }
        ctx.set_timer(Tick, TICK..TICK);
    }

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        let id = Id { boot: self.disk.boot, seq: self.next_seq };
        let command = Command { origin: ctx.me, id, msg };
        self.next_seq += 1;
        self.outbox.push(command.clone());
        self.submit(vec![command], ctx);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet<M>>, ctx: &mut Context<Self>) {
        if msg.term > self.disk.term {
            self.write(Write::Ballot { term: msg.term, vote: None }, ctx);
            self.stand_down(ctx);
        }
        let stale = msg.term < self.disk.term;
        match msg.body {
            Body::Submit(commands) => self.admit(commands, ctx),
            Body::AskPreVote { .. } | Body::AskVote { .. } | Body::Append { .. } if stale => {
                self.send(from, Body::Outdated, ctx);
            }
            _ if stale => {}
            Body::Outdated => {}
            Body::AskPreVote { last } => self.on_ask_pre_vote(from, last, ctx),
            Body::PreVote => self.on_pre_vote(from, ctx),
            Body::AskVote { last } => self.on_ask_vote(from, last, ctx),
            Body::Vote => self.on_vote(from, ctx),
            Body::Append { prev, entries, commit } => {
                self.on_append(from, prev, entries, commit, ctx);
            }
            Body::Accepted { len } => self.on_accepted(from, len, ctx),
            Body::Rejected { prev_len, retry } => self.on_rejected(from, prev_len, retry, ctx),
        }
    }

    fn facts(&self) -> Vec<Fact> {
        let log = self.disk.log.iter().map(|Entry { term, command }| match command {
            Some(command) => format!("{:?}/{term}", command.msg),
            None => format!("blank/{term}"),
        });
        let mut facts = self.outline();
        facts.push(Fact { name: LOG.into(), value: FactValue::List(log.collect()) });
        facts
    }

    fn outline(&self) -> Vec<Fact> {
        let role = match self.role {
            Role::Follower { .. } => "follower",
            Role::PreCandidate(_) => "pre-candidate",
            Role::Candidate(_) => "candidate",
            Role::Leader(_) => LEADER,
        };
        vec![
            Fact::text(ROLE, role),
            Fact::number(TERM, self.disk.term),
            Fact::number(COMMIT_LENGTH, self.commit as u64),
        ]
    }
}

impl<M: Value> Raft<M> {
    /// A node of a cluster of `size` nodes.
    pub fn new(size: u32) -> Self {
        Raft {
            size,
            disk: Disk::default(),
            role: Role::Follower { leader: None },
            commit: 0,
            outbox: Vec::new(),
            next_seq: 0,
            elapsed: 0,
            timeout: ELECTION_TICKS,
            beat: 0,
        }
    }

    fn majority(&self) -> usize {
        self.size as usize / 2 + 1
    }

    fn others(&self, me: NodeId) -> Vec<NodeId> {
        NodeId::all(self.size).filter(|&node| node != me).collect()
    }

    fn position(&self, len: usize) -> Position {
        Position { term: self.disk.log[..len].last().map_or(0, |entry| entry.term), len }
    }

    fn last(&self) -> Position {
        self.position(self.disk.log.len())
    }

    fn peer(&mut self, node: NodeId) -> Option<&mut Peer> {
        let Role::Leader(peers) = &mut self.role else { return None };
        peers.get_mut(&node)
    }

    fn write(&mut self, write: Write<M>, ctx: &mut Context<Self>) {
        ctx.store(write.clone());
        self.disk.apply(write);
    }

    fn send(&self, to: NodeId, body: Body<M>, ctx: &mut Context<Self>) {
        ctx.send(to, Packet { term: self.disk.term, body });
    }

    fn send_all(&self, body: Body<M>, ctx: &mut Context<Self>) {
        for node in self.others(ctx.me) {
            self.send(node, body.clone(), ctx);
        }
    }
}

// Elections.
impl<M: Value> Raft<M> {
    fn restart_timeout(&mut self, ctx: &mut Context<Self>) {
        self.elapsed = 0;
        self.timeout = ELECTION_TICKS + ctx.choose(ELECTION_TICKS);
    }

    /// Becomes a follower without a leader. One that follows already keeps its timeout.
    fn stand_down(&mut self, ctx: &mut Context<Self>) {
        if !matches!(self.role, Role::Follower { .. }) {
            self.restart_timeout(ctx);
        }
        self.role = Role::Follower { leader: None };
    }

    /// Asks whether an election could be won, without raising the term.
    fn canvass(&mut self, ctx: &mut Context<Self>) {
        self.role = Role::PreCandidate(BTreeSet::new());
        self.restart_timeout(ctx);
        self.send_all(Body::AskPreVote { last: self.last() }, ctx);
        self.on_pre_vote(ctx.me, ctx);
    }

    fn on_ask_pre_vote(&mut self, from: NodeId, last: Position, ctx: &mut Context<Self>) {
        let led = match self.role {
            Role::Leader(_) => true,
            Role::Follower { leader: Some(_) } => self.elapsed < ELECTION_TICKS - 1,
            _ => false,
        };
        if !led && last >= self.last() {
            self.send(from, Body::PreVote, ctx);
        }
    }

    fn on_pre_vote(&mut self, from: NodeId, ctx: &mut Context<Self>) {
        let Role::PreCandidate(backers) = &mut self.role else { return };
        backers.insert(from);
        if backers.len() >= self.majority() {
            self.write(Write::Ballot { term: self.disk.term + 1, vote: Some(ctx.me) }, ctx);
            self.role = Role::Candidate(BTreeSet::new());
            self.restart_timeout(ctx);
            self.send_all(Body::AskVote { last: self.last() }, ctx);
            self.on_vote(ctx.me, ctx);
        }
    }

    fn on_ask_vote(&mut self, from: NodeId, last: Position, ctx: &mut Context<Self>) {
        if self.disk.vote.is_some_and(|vote| vote != from) || last < self.last() {
            return;
        }
        self.write(Write::Ballot { term: self.disk.term, vote: Some(from) }, ctx);
        if matches!(self.role, Role::PreCandidate(_)) {
            self.role = Role::Follower { leader: None };
        }
        self.restart_timeout(ctx);
        self.send(from, Body::Vote, ctx);
    }

    fn on_vote(&mut self, from: NodeId, ctx: &mut Context<Self>) {
        let Role::Candidate(voters) = &mut self.role else { return };
        voters.insert(from);
        if voters.len() >= self.majority() {
            let peer = Peer { sent: self.disk.log.len(), matched: 0, answered: false };
            self.role = Role::Leader(self.others(ctx.me).into_iter().map(|n| (n, peer)).collect());
            (self.elapsed, self.timeout) = (0, QUORUM_TICKS);
            // Committing the blank commits what earlier terms have left.
            self.extend(vec![Entry { term: self.disk.term, command: None }], ctx);
        }
    }

    fn check_quorum(&mut self, ctx: &mut Context<Self>) {
        let Role::Leader(peers) = &mut self.role else { return };
        let reached = 1 + peers.values().filter(|peer| peer.answered).count();
        peers.values_mut().for_each(|peer| peer.answered = false);
        self.elapsed = 0;
        if reached < self.majority() {
            self.stand_down(ctx);
        }
    }
}

// Replication.
impl<M: Value> Raft<M> {
    /// Hands own messages to the leader, if one is known.
    fn submit(&mut self, commands: Vec<Command<M>>, ctx: &mut Context<Self>) {
        match self.role {
            Role::Follower { leader: Some(leader) } if !commands.is_empty() => {
                self.send(leader, Body::Submit(commands), ctx);
            }
            _ => self.admit(commands, ctx),
        }
    }

    /// As the leader, appends those commands of one sender that continue its sequence in the log.
    fn admit(&mut self, commands: Vec<Command<M>>, ctx: &mut Context<Self>) {
        let (Role::Leader(_), Some(first)) = (&self.role, commands.first()) else { return };
        let mut logged = self.disk.log.iter().rev().filter_map(|entry| entry.command.as_ref());
        let mut last = logged.find(|old| old.origin == first.origin).map(|old| old.id);
        let mut entries = Vec::new();
        for command in commands {
            if command.id.follows(last) {
                last = Some(command.id);
                entries.push(Entry { term: self.disk.term, command: Some(command) });
            }
        }
        if !entries.is_empty() {
            self.extend(entries, ctx);
        }
    }

    fn extend(&mut self, entries: Vec<Entry<M>>, ctx: &mut Context<Self>) {
        self.write(Write::Splice { keep: self.disk.log.len(), entries }, ctx);
        self.replicate_all(ctx);
        self.advance_commit(ctx);
    }

    fn replicate_all(&mut self, ctx: &mut Context<Self>) {
        for node in self.others(ctx.me) {
            self.replicate(node, ctx);
        }
    }

    /// As the leader, sends the next batch, perhaps empty. A loss shows as a later rejection.
    fn replicate(&mut self, to: NodeId, ctx: &mut Context<Self>) {
        let len = self.disk.log.len();
        let Some(peer) = self.peer(to) else { return };
        let (start, end) = (peer.sent, len.min(peer.sent + BATCH));
        peer.sent = end;
        let (prev, entries) = (self.position(start), self.disk.log[start..end].to_vec());
        self.send(to, Body::Append { prev, entries, commit: self.commit }, ctx);
    }

    fn on_append(
        &mut self,
        from: NodeId,
        prev: Position,
        mut entries: Vec<Entry<M>>,
        commit: usize,
        ctx: &mut Context<Self>,
    ) {
        self.role = Role::Follower { leader: Some(from) };
        self.restart_timeout(ctx);
        if let Some(retry) = self.mismatch(prev) {
            return self.send(from, Body::Rejected { prev_len: prev.len, retry }, ctx);
        }
        let len = prev.len + entries.len();
        // Only a conflict cuts the log: this packet may have been overtaken.
        let pairs = self.disk.log[prev.len..].iter().zip(&entries);
        let known = pairs.take_while(|(old, new)| old.term == new.term).count();
        if known < entries.len() {
            let entries = entries.split_off(known);
            self.write(Write::Splice { keep: prev.len + known, entries }, ctx);
        }
        self.commit_to(commit.min(len), ctx);
        self.send(from, Body::Accepted { len }, ctx);
    }

    /// If the log lacks `prev`, the length to try next: its end, or the start of the wrong term.
    fn mismatch(&self, prev: Position) -> Option<usize> {
        if prev.len > self.disk.log.len() {
            return Some(self.disk.log.len());
        }
        let own = self.position(prev.len);
        (own != prev).then(|| self.disk.log.partition_point(|entry| entry.term < own.term))
    }

    fn on_accepted(&mut self, from: NodeId, len: usize, ctx: &mut Context<Self>) {
        let Some(peer) = self.peer(from) else { return };
        peer.answered = true;
        peer.matched = peer.matched.max(len);
        peer.sent = peer.sent.max(len);
        let behind = peer.sent < self.disk.log.len();
        self.advance_commit(ctx);
        if behind {
            self.replicate(from, ctx);
        }
    }

    fn on_rejected(
        &mut self,
        from: NodeId,
        prev_len: usize,
        retry: usize,
        ctx: &mut Context<Self>,
    ) {
        let Some(peer) = self.peer(from) else { return };
        peer.answered = true;
        if prev_len > peer.matched {
            peer.sent = peer.sent.min(retry).max(peer.matched);
            self.replicate(from, ctx);
        }
    }

    /// Commits what a majority has, if it ends in the current term.
    fn advance_commit(&mut self, ctx: &mut Context<Self>) {
        let Role::Leader(peers) = &self.role else { return };
        let mut lens: Vec<usize> = peers.values().map(|peer| peer.matched).collect();
        lens.push(self.disk.log.len());
        lens.sort_unstable();
        let len = lens[lens.len() - self.majority()];
        if self.position(len).term == self.disk.term {
            self.commit_to(len, ctx);
        }
    }

    /// Raises the commit length, and delivers what no boot has delivered yet.
    fn commit_to(&mut self, len: usize, ctx: &mut Context<Self>) {
        self.commit = self.commit.max(len);
        for index in self.disk.delivered..self.commit {
            self.write(Write::Delivered(index + 1), ctx);
            if let Some(Command { origin, id, msg }) = self.disk.log[index].command.clone() {
                self.outbox.retain(|own| (own.origin, own.id) != (origin, id));
                ctx.deliver(origin, msg);
            }
        }
    }
}
