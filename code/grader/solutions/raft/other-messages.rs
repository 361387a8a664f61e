//! Raft with other packets and other writes to stable storage than the notebook's.
//!
//! In the notebook, each packet is a struct with the names from the course, and a log response has
//! both a length and a flag for success. Here the fields are in the variants of one enum, and the
//! length is missing if the entries did not fit. A commit is stored with the node's identifier
//! instead of the number of its own messages.
//!
//! Projects that were begun before the template was made from `code/src/algorithms/raft/course`
//! have solutions like this one. The grader must go on accepting them.
//!
//! It was written with the grader, so it is not independent.

use distsys::facts::{COMMIT_LENGTH, FactValue, LEADER, LOG, ROLE, TERM};
use distsys::layer::*;
use distsys::service::{Broadcast, Deliver, FairLossLink, FifoTotalOrderBroadcast};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeSet, VecDeque};
use std::ops::Range;

/// A number that only grows. Each term has at most one leader.
pub type Term = u64;

/// The time that a node waits for a leader, or for votes.
pub const ELECTION: Range<Time> = 500 * MILLIS..1_000 * MILLIS;
/// The time between two heartbeats.
pub const HEARTBEAT: Range<Time> = 200 * MILLIS..200 * MILLIS + 1;

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// The leader has been silent for too long, or the election has lasted too long.
    Election,
    /// Time for the next heartbeat.
    Heartbeat,
}

/// The role of a node in its term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// It follows a leader, or waits for one.
    Follower,
    /// It stands for election.
    Candidate,
    /// It leads.
    Leader,
}

/// An entry of the log.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Entry<M> {
    /// The term of the leader that appended it.
    pub term: Term,
    /// The node that broadcast the message.
    pub from: NodeId,
    /// The number of messages that this node had broadcast before.
    pub number: u64,
    /// The message.
    pub msg: M,
}

/// The packets between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Packet<M> {
    /// A candidate asks for a vote in its term. Its log has `length` entries, and the last one is
    /// from `last_term`.
    VoteRequest { term: Term, length: u64, last_term: Term },
    /// A voter's answer, with its term.
    VoteResponse { term: Term, granted: bool },
    /// The leader sends the end of its log. Before it are `prefix` entries, the last one from
    /// `prefix_term`. `committed` entries are committed.
    LogRequest { term: Term, prefix: u64, prefix_term: Term, suffix: Vec<Entry<M>>, committed: u64 },
    /// A follower's answer: its log is the leader's up to the length `ack`. Without a length, the
    /// entries did not fit.
    LogResponse { term: Term, ack: Option<u64> },
    /// A message for the leader to append, with its number at the node that broadcast it.
    Forward { number: u64, msg: M },
}

/// A node of Raft.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Raft<M> {
    /// The state that is also on stable storage. Only [`Raft::keep`] changes it.
    kept: RaftState<M>,
    role: Role,
    /// The leader of the current term, if known.
    leader: Option<NodeId>,
    /// As a candidate: the nodes that voted for this one.
    votes: BTreeSet<NodeId>,
    /// As the leader: the number of entries that each node is assumed to have …
    sent: PerNode<u64>,
    /// … and the number that it has acknowledged.
    acked: PerNode<u64>,
}

impl<M: Value> Raft<M> {
    /// Makes a node for a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        let (sent, acked) = (PerNode::new(n, 0), PerNode::new(n, 0));
        let (kept, votes) = (RaftState::default(), BTreeSet::new());
        Raft { kept, role: Role::Follower, leader: None, votes, sent, acked }
    }

    /// Starts an election, because the leader has been silent or the last election has taken too
    /// long.
    fn start_election(&mut self, ctx: &mut Context<Self>) {
        self.keep(RaftWrite::Vote(self.kept.term + 1, Some(ctx.me)), ctx);
        (self.role, self.leader) = (Role::Candidate, None);
        self.votes = [ctx.me].into();
        let (term, length) = (self.kept.term, self.length());
        let last_term = self.term_of_last(length);
        for node in self.nodes() {
            ctx.send(node, Packet::VoteRequest { term, length, last_term });
        }
        ctx.set_timer(Timer::Election, ELECTION);
    }

    /// A candidate, which may be this node itself, asks for a vote.
    fn on_vote_request(
        &mut self,
        candidate: NodeId,
        (term, length, last_term): (Term, u64, Term),
        ctx: &mut Context<Self>,
    ) {
        self.look_at_term(term, ctx);
        let own = (self.term_of_last(self.length()), self.length());
        let free = self.kept.voted_for.is_none_or(|node| node == candidate);
        let granted = term == self.kept.term && free && (last_term, length) >= own;
        if granted && self.role != Role::Leader {
            self.keep(RaftWrite::Vote(term, Some(candidate)), ctx);
            ctx.set_timer(Timer::Election, ELECTION);
        }
        ctx.send(candidate, Packet::VoteResponse { term: self.kept.term, granted });
    }

    /// A node has voted for this one, or refused.
    fn on_vote_response(
        &mut self,
        voter: NodeId,
        (term, granted): (Term, bool),
        ctx: &mut Context<Self>,
    ) {
        self.look_at_term(term, ctx);
        if self.role != Role::Candidate || term != self.kept.term || !granted {
            return;
        }
        self.votes.insert(voter);
        if self.votes.len() >= self.quorum() {
            (self.role, self.leader) = (Role::Leader, Some(ctx.me));
            ctx.cancel_timer(Timer::Election);
            for node in self.nodes() {
                (self.sent[node], self.acked[node]) = (self.length(), 0);
            }
            self.on_heartbeat(ctx);
        }
    }

    /// Adopts the term of a packet if it is higher than the node's own.
    fn look_at_term(&mut self, term: Term, ctx: &mut Context<Self>) {
        if term > self.kept.term {
            self.keep(RaftWrite::Vote(term, None), ctx);
            if self.role == Role::Leader {
                ctx.set_timer(Timer::Election, ELECTION);
            }
            (self.role, self.leader) = (Role::Follower, None);
        }
    }

    /// As the leader, sends a heartbeat to the followers. Any node forwards its waiting messages
    /// again.
    fn on_heartbeat(&mut self, ctx: &mut Context<Self>) {
        if self.role == Role::Leader {
            for follower in self.others(ctx.me) {
                self.replicate(follower, ctx);
            }
        }
        self.forward_waiting(ctx);
        ctx.set_timer(Timer::Heartbeat, HEARTBEAT);
    }

    /// Forwards the waiting messages to the leader, if it is known.
    fn forward_waiting(&mut self, ctx: &mut Context<Self>) {
        let Some(leader) = self.leader else { return };
        for (number, msg) in self.kept.waiting.clone() {
            ctx.send(leader, Packet::Forward { number, msg });
        }
    }

    /// At the leader: the node `from` forwards a message, perhaps not for the first time.
    fn on_forward(&mut self, from: NodeId, number: u64, msg: M, ctx: &mut Context<Self>) {
        if self.role == Role::Leader && number == self.next_number(from) {
            self.keep(RaftWrite::Append(Entry { term: self.kept.term, from, number, msg }), ctx);
            self.acked[ctx.me] = self.length();
            for follower in self.others(ctx.me) {
                self.replicate(follower, ctx);
            }
            self.commit_what_a_quorum_has(ctx);
        }
    }

    /// Sends the follower the entries that it is assumed to lack.
    fn replicate(&mut self, follower: NodeId, ctx: &mut Context<Self>) {
        let prefix = self.sent[follower];
        let request = Packet::LogRequest {
            term: self.kept.term,
            prefix,
            prefix_term: self.term_of_last(prefix),
            suffix: self.kept.log[prefix as usize..].to_vec(),
            committed: self.kept.committed,
        };
        ctx.send(follower, request);
    }

    /// The leader of this term sends the end of its log. `prefix` is the number of entries before
    /// it, and `prefix_term` the term of the last of them.
    fn on_log_request(
        &mut self,
        (leader, term): (NodeId, Term),
        (prefix, prefix_term): (u64, Term),
        suffix: Vec<Entry<M>>,
        committed: u64,
        ctx: &mut Context<Self>,
    ) {
        self.look_at_term(term, ctx);
        let fits = self.length() >= prefix && self.term_of_last(prefix) == prefix_term;
        let mut ack = None;
        if term == self.kept.term {
            (self.role, self.leader) = (Role::Follower, Some(leader));
            ctx.set_timer(Timer::Election, ELECTION);
            if fits {
                let end = prefix + suffix.len() as u64;
                self.append_entries(prefix, suffix, ctx);
                self.commit(committed.min(end), ctx);
                ack = Some(end);
            }
        }
        ctx.send(leader, Packet::LogResponse { term: self.kept.term, ack });
    }

    /// Appends the leader's entries after the first `prefix` ones. If an entry differs, the node
    /// first discards its own from there on.
    fn append_entries(&mut self, prefix: u64, suffix: Vec<Entry<M>>, ctx: &mut Context<Self>) {
        for (at, entry) in (prefix..).zip(suffix) {
            if self.length() > at && self.kept.log[at as usize].term != entry.term {
                self.keep(RaftWrite::Truncate(at), ctx);
            }
            if self.length() == at {
                self.keep(RaftWrite::Append(entry), ctx);
            }
        }
    }

    /// A follower answers: its log is this node's up to `ack`, or the entries did not fit.
    fn on_log_response(
        &mut self,
        follower: NodeId,
        (term, ack): (Term, Option<u64>),
        ctx: &mut Context<Self>,
    ) {
        self.look_at_term(term, ctx);
        if self.role != Role::Leader || term != self.kept.term {
            return;
        }
        match ack {
            Some(ack) if ack >= self.acked[follower] => {
                (self.sent[follower], self.acked[follower]) = (ack, ack);
                self.commit_what_a_quorum_has(ctx);
            }
            None if self.sent[follower] > 0 => {
                self.sent[follower] -= 1;
                self.replicate(follower, ctx);
            }
            _ => {}
        }
    }

    /// As the leader, commits the entries that a quorum has acknowledged, if the last of them is
    /// from its own term.
    fn commit_what_a_quorum_has(&mut self, ctx: &mut Context<Self>) {
        let mut acked: Vec<_> = self.nodes().map(|node| self.acked[node]).collect();
        acked.sort_unstable();
        let ready = acked[acked.len() - self.quorum()];
        if self.term_of_last(ready) == self.kept.term {
            self.commit(ready, ctx);
        }
    }

    /// Commits the first `length` entries, and delivers those that were not committed before.
    fn commit(&mut self, length: u64, ctx: &mut Context<Self>) {
        let before = self.kept.committed;
        if length > before {
            self.keep(RaftWrite::Commit(length, ctx.me), ctx);
            for entry in &self.kept.log[before as usize..length as usize] {
                ctx.deliver(entry.from, entry.msg.clone());
            }
        }
    }

    // The template gives the functions that follow.

    /// Changes the state in memory and on stable storage alike.
    fn keep(&mut self, step: RaftWrite<M>, ctx: &mut Context<Self>) {
        self.kept.apply(step.clone());
        ctx.store(step);
    }

    fn length(&self) -> u64 {
        self.kept.log.len() as u64
    }

    /// Returns the term of the last of the first `length` entries; 0 if `length` is 0. The log must
    /// have this many entries.
    fn term_of_last(&self, length: u64) -> Term {
        length.checked_sub(1).map_or(0, |last| self.kept.log[last as usize].term)
    }

    /// Returns the number that a message of this node must have to come next in the log. Waiting
    /// messages are not in the log.
    fn next_number(&self, from: NodeId) -> u64 {
        let last = self.kept.log.iter().rev().find(|entry| entry.from == from);
        last.map_or(0, |entry| entry.number + 1)
    }

    /// Returns the size of a quorum: any two sets of this many nodes have a node in common.
    fn quorum(&self) -> usize {
        self.nodes().count() / 2 + 1
    }

    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<M> {
        self.sent.nodes()
    }

    fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<M> {
        self.nodes().filter(move |&node| node != me)
    }
}

impl<M: Value> Layer for Raft<M> {
    type Implements = FifoTotalOrderBroadcast<M>;
    type Uses = FairLossLink<Packet<M>>;
    type Timer = Timer;
    type Stable = RaftState<M>;
    const MODEL: Model = Model {
        links: Links::FairLoss,
        nodes: Nodes::CrashRecovery,
        timing: Timing::PartiallySynchronous,
    };

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        ctx.set_timer(Timer::Election, ELECTION);
        ctx.set_timer(Timer::Heartbeat, HEARTBEAT);
    }

    /// The application broadcasts a message, which waits until it is delivered.
    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        let last = self.kept.waiting.back().map(|(number, _)| number + 1);
        let number = last.unwrap_or_else(|| self.next_number(ctx.me));
        self.keep(RaftWrite::Wait(number, msg), ctx);
        self.forward_waiting(ctx);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet<M>>, ctx: &mut Context<Self>) {
        match msg {
            Packet::VoteRequest { term, length, last_term } => {
                self.on_vote_request(from, (term, length, last_term), ctx);
            }
            Packet::VoteResponse { term, granted } => {
                self.on_vote_response(from, (term, granted), ctx);
            }
            Packet::LogRequest { term, prefix, prefix_term, suffix, committed } => {
                self.on_log_request((from, term), (prefix, prefix_term), suffix, committed, ctx);
            }
            Packet::LogResponse { term, ack } => self.on_log_response(from, (term, ack), ctx),
            Packet::Forward { number, msg } => self.on_forward(from, number, msg, ctx),
        }
    }

    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            Timer::Election => self.start_election(ctx),
            Timer::Heartbeat => self.on_heartbeat(ctx),
        }
    }

    /// The node recovers with its state on stable storage.
    fn on_recovery(fresh: Self, kept: RaftState<M>, ctx: &mut Context<Self>) -> Self {
        let mut node = Raft { kept, ..fresh };
        node.on_start(ctx);
        node
    }

    /// Returns the facts that the grader checks.
    fn facts(&self) -> Vec<Fact> {
        let role = match self.role {
            Role::Follower => "follower",
            Role::Candidate => "candidate",
            Role::Leader => LEADER,
        };
        let log = self.kept.log.iter().map(|entry| format!("{:?}/{}", entry.msg, entry.term));
        vec![
            Fact::text(ROLE, role),
            Fact::number(TERM, self.kept.term),
            Fact { name: LOG.into(), value: FactValue::List(log.collect()) },
            Fact::number(COMMIT_LENGTH, self.kept.committed),
        ]
    }
}

/// The state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RaftState<M> {
    /// The highest term that this node has seen.
    term: Term,
    /// The node that it voted for in this term.
    voted_for: Option<NodeId>,
    /// The log.
    log: Vec<Entry<M>>,
    /// The number of entries that are committed and delivered.
    committed: u64,
    /// The node's own messages that have not been delivered, with their numbers.
    waiting: VecDeque<(u64, M)>,
}

/// A change of the state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum RaftWrite<M> {
    /// The term, and the vote in it.
    Vote(Term, Option<NodeId>),
    /// The log gets one more entry.
    Append(Entry<M>),
    /// The log keeps only this many entries, from the first one on.
    Truncate(u64),
    /// This many entries are committed. The messages of this node among them no longer wait.
    Commit(u64, NodeId),
    /// The node broadcasts this message, which has this number.
    Wait(u64, M),
}

impl<M> Default for RaftState<M> {
    fn default() -> Self {
        let (log, waiting) = (Vec::new(), VecDeque::new());
        RaftState { term: 0, voted_for: None, log, committed: 0, waiting }
    }
}

impl<M: Value> Stable for RaftState<M> {
    type Change = RaftWrite<M>;
    fn apply(&mut self, step: RaftWrite<M>) {
        match step {
            RaftWrite::Vote(term, candidate) => (self.term, self.voted_for) = (term, candidate),
            RaftWrite::Append(entry) => self.log.push(entry),
            RaftWrite::Truncate(length) => self.log.truncate(length as usize),
            RaftWrite::Commit(length, me) => {
                let own = self.log[..length as usize].iter().rev().find(|entry| entry.from == me);
                let next = own.map_or(0, |entry| entry.number + 1);
                self.waiting.retain(|(number, _)| *number >= next);
                self.committed = length;
            }
            RaftWrite::Wait(number, msg) => self.waiting.push_back((number, msg)),
        }
    }
    /// Its writes reach the disk one after the other.
    fn tears(steps: &[&RaftWrite<M>]) -> Vec<u32> {
        log_tears(steps)
    }
}
