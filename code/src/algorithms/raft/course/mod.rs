//! # Raft, the nine parts of the course
//!
//! **Implements** [`FifoTotalOrderBroadcast`]. **Uses** [`FairLossLink`].
//!
//! **Model**: fair-loss links, crash-recovery, partially synchronous. Messages are delivered while a majority of the
//! nodes is up, and all running nodes reach each other in time. A partial partition can stop deliveries even if a
//! majority is connected. Entries of earlier terms are delivered only together with one of the current term.
//!
//! **Guarantees**: election safety (`raft::election_safety`), log matching
//! (`raft::log_matching`), leader completeness (`raft::leader_completeness`), state machine
//! safety (`raft::state_machine_safety`); committed entries never change (`raft::committed_stays`) and stay on
//! a quorum (`raft::committed_is_kept`); deliveries in the order of the log
//! (`raft::deliveries`), the same order (`total_order::same_order`) everywhere, no creation
//! (`reliable_broadcast::no_creation`) and no duplication (`reliable_broadcast::no_duplication`), in the order of each
//! sender (`raft::fifo`); no needless election (`raft::no_needless_election`); and progress (`raft::progress`) once
//! faults are over.
//!
//! **How it works**: one node leads. It puts all messages in order, in its log, and the other nodes copy that log. An
//! entry that a quorum has copied is committed, and delivered. If the leader is silent, another node stands for
//! election in a new *term*. A node votes once in a term, and only for a candidate whose log is no less up to date than
//! its own; a quorum of votes elects. So a term has at most one leader, and a leader has every committed entry.
//!
//! **Source**: notes, section 6.2 (A25, parts 1 to 9), with the correction of later
//! editions to part 6; after Ongaro and Ousterhout (2014).
//!
//! **Departures**:
//! - Messages do not name their senders, because links do.
//! - Terms are compared in one place, when a packet arrives, and not in each part.
//! - One timer serves as election timer and as timeout for the leader. Where the notes cancel it, it starts again,
//!   because the node then waits for a leader. It also starts again when the node grants its vote.
//! - A new term makes a node forget the former leader.
//! - The notes forward messages to the leader over a FIFO link, and leave open what happens to them while no leader is
//!   known, or when the leader crashes. Here a node numbers its messages, keeps them on stable storage until they are
//!   delivered, and forwards them periodically and to each new leader. A leader appends a message only if its number
//!   comes next in the log, and buffers one that arrives early. So each message is in the log once, and in order,
//!   although links lose and reorder packets.
//! - The commit length is stored before the messages are delivered. A crash between the two skips these
//!   deliveries; no message is delivered twice.
//! - A leader ignores its own request for a vote if that arrives late.
//! - A follower commits only entries that the request covers, as in the paper.
//! - Where the logs differ, the notes discard everything after the prefix, and append the suffix. But if a leader goes
//!   back further than necessary, the follower has acknowledged some of these entries, and a crash in the middle of the
//!   writes would lose them. So a follower discards only what comes from the first difference on, as in the paper.

/*
ANCHOR: pseudocode_state
initially, on stable storage
    current_term ← 0
    voted_for ← none              -- my vote in current_term
    log ← []                      -- entries (msg, term)
    commit_length ← 0             -- how many entries I have delivered

initially, and on recovery
    current_role ← Follower
    current_leader ← none
    votes_received ← {}                     -- used by a candidate
    sent_length[j] ← 0 for every node j     -- used by a leader
    acked_length[j] ← 0 for every node j    -- used by a leader
    start timer Election

function last_term(length)        -- of the first length entries of log
    return 0 if length = 0, else log[length − 1].term

function quorum()                 -- a majority of the n nodes
    return ⌈(n + 1) / 2⌉
ANCHOR_END: pseudocode_state

ANCHOR: pseudocode_terms
on receiving any packet, before its handler
    if its term > current_term
        step_down(its term)
        if it is a response       -- to a request of an earlier term
            start timer Election, and skip the handler

function step_down(term)
    store current_term ← term, voted_for ← none
    if current_role = Leader
        start timer Election
    current_role ← Follower, current_leader ← none
ANCHOR_END: pseudocode_terms
*/

mod election;
mod log;
mod messages;
mod stable;

pub use messages::{
    Entry, Forward, LogRequest, LogResponse, Packet, Term, VoteRequest, VoteResponse,
};
pub use stable::{RaftState, RaftWrite};

use crate::facts::{COMMIT_LENGTH, FactValue, LEADER, LOG, ROLE, TERM};
use crate::layer::*;
use crate::service::{Broadcast, Deliver, FairLossLink, FifoTotalOrderBroadcast};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::Range;

/// How long a node waits for a leader, or for votes.
pub const ELECTION: Range<Time> = 500 * MILLIS..1_000 * MILLIS;
/// The time between two heartbeats.
pub const HEARTBEAT: Range<Time> = 200 * MILLIS..200 * MILLIS + 1;

/// The role of a node in its term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Role {
    /// It follows a leader, or waits for one.
    Follower,
    /// It stands for election.
    Candidate,
    /// It leads.
    Leader,
}

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// The leader has been silent for too long, or the election has taken too long.
    Election,
    /// The next heartbeat is due.
    Heartbeat,
}

// ANCHOR: state
/// A node of Raft.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Raft<M> {
    // ANCHOR: stored_variables
    // On stable storage:
    /// The newest term that this node knows.
    current_term: Term,
    /// The node that it voted for in that term.
    voted_for: Option<NodeId>,
    /// The messages in order, each with the term of the leader that appended it.
    log: Vec<Entry<M>>,
    /// The number of entries that are committed, and so delivered.
    commit_length: u64,
    // ANCHOR_END: stored_variables
    /// Its own messages that are not delivered yet.
    waiting: VecDeque<Forward<M>>,

    // ANCHOR: other_variables
    // In memory:
    current_role: Role,
    /// The leader of the current term, if known.
    current_leader: Option<NodeId>,
    /// As a candidate: the nodes that voted for it.
    votes_received: BTreeSet<NodeId>,
    /// As the leader: `sent_length` and `acked_length` of each node.
    progress: PerNode<Progress>,
    // ANCHOR_END: other_variables
    /// As the leader: forwarded messages that have arrived early, by sender and number.
    buffer: BTreeMap<(NodeId, u64), M>,
}

/// A leader's knowledge of a node's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Progress {
    /// The number of entries that the node is assumed to have.
    sent_length: u64,
    /// The number of entries that it has acknowledged.
    acked_length: u64,
}
// ANCHOR_END: state

impl<M: Value> Raft<M> {
    /// Part 1: initialisation, for a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        Raft {
            current_term: 0,
            voted_for: None,
            log: Vec::new(),
            commit_length: 0,
            waiting: VecDeque::new(),
            current_role: Role::Follower,
            current_leader: None,
            votes_received: BTreeSet::new(),
            progress: PerNode::new(n, Progress { sent_length: 0, acked_length: 0 }),
            buffer: BTreeMap::new(),
        }
    }

    /// The length of the log.
    fn length(&self) -> u64 {
        self.log.len() as u64
    }

    // ANCHOR: last_term
    // ANCHOR: beside function last_term
    /// The term of the last of the first `length` entries; 0 if `length` is 0.
    fn last_term(&self, length: u64) -> Term {
        length.checked_sub(1).map_or(0, |last| self.log[last as usize].term)
    }
    // ANCHOR_END: last_term

    // ANCHOR: quorum
    // ANCHOR: beside function quorum
    /// The size of a quorum: any two quorums have a node in common.
    fn quorum(&self) -> usize {
        (self.nodes().count() + 1).div_ceil(2)
    }
    // ANCHOR_END: quorum

    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<M> {
        self.progress.nodes()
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

    /// Part 1: a node starts as a follower, and waits for a leader.
    fn on_start(&mut self, ctx: &mut Context<Self>) {
        ctx.set_timer(Timer::Election, ELECTION);
        ctx.set_timer(Timer::Heartbeat, HEARTBEAT);
    }

    // ANCHOR: recovery
    /// Part 1: after a crash, it starts with the variables that are on stable storage.
    fn on_recovery(fresh: Self, kept: RaftState<M>, ctx: &mut Context<Self>) -> Self {
        let RaftState { current_term, voted_for, log, commit_length, waiting } = kept;
        let mut node = Raft { current_term, voted_for, log, commit_length, waiting, ..fresh };
        node.on_start(ctx);
        node
    }
    // ANCHOR_END: recovery

    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            Timer::Election => self.start_election(ctx),
            Timer::Heartbeat => self.on_heartbeat(ctx),
        }
    }

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        self.broadcast(msg, ctx);
    }

    // ANCHOR: receive
    // ANCHOR: beside on receiving any packet
    /// Adopts the term of the packet if it is higher, and then handles the packet.
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet<M>>, ctx: &mut Context<Self>) {
        // ANCHOR: higher_term
        let higher_term = msg.term().filter(|&term| term > self.current_term);
        if let Some(term) = higher_term {
            self.step_down(term, ctx);
        }
        // ANCHOR_END: higher_term
        match msg {
            // It answers a request from an earlier term. The node now waits for a new leader.
            Packet::VoteResponse(_) | Packet::LogResponse(_) if higher_term.is_some() => {
                ctx.set_timer(Timer::Election, ELECTION);
            }
            Packet::VoteRequest(request) => self.on_vote_request(from, request, ctx),
            Packet::VoteResponse(response) => self.on_vote_response(from, response, ctx),
            Packet::LogRequest(request) => self.on_log_request(from, request, ctx),
            Packet::LogResponse(response) => self.on_log_response(from, response, ctx),
            Packet::Forward(forward) => self.on_forward(from, forward, ctx),
        }
    }
    // ANCHOR_END: receive

    fn facts(&self) -> Vec<Fact> {
        let log = self.log.iter().map(|entry| format!("{:?}/{}", entry.msg, entry.term));
        let log = Fact { name: LOG.into(), value: FactValue::List(log.collect()) };
        let mut facts = self.outline();
        facts.insert(2, log);
        facts
    }

    fn outline(&self) -> Vec<Fact> {
        let role = match self.current_role {
            Role::Follower => "follower",
            Role::Candidate => "candidate",
            Role::Leader => LEADER,
        };
        vec![
            Fact::text(ROLE, role),
            Fact::number(TERM, self.current_term),
            Fact::number(COMMIT_LENGTH, self.commit_length),
        ]
    }

    /// It must be built for all nodes.
    fn fits_among(&self, nodes: u32) -> bool {
        self.progress.0.len() == nodes as usize
    }
}
