//! The messages between nodes of Raft, and the entries of their logs.

use crate::layer::*;
use serde::{Deserialize, Serialize};

/// A number that only grows. Each term has at most one leader.
pub type Term = u64;

/// An entry of the log.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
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
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet<M> {
    /// A candidate asks for a vote.
    VoteRequest(VoteRequest),
    /// The answer to it.
    VoteResponse(VoteResponse),
    /// The leader sends the end of its log.
    LogRequest(LogRequest<M>),
    /// The answer to it.
    LogResponse(LogResponse),
    /// A node passes a message on to the leader.
    Forward(Forward<M>),
}

impl<M> Packet<M> {
    /// Returns the sender's term, which every packet names but a forwarded message.
    pub(super) fn term(&self) -> Option<Term> {
        match self {
            Packet::VoteRequest(request) => Some(request.c_term),
            Packet::VoteResponse(response) => Some(response.term),
            Packet::LogRequest(request) => Some(request.term),
            Packet::LogResponse(response) => Some(response.term),
            Packet::Forward(_) => None,
        }
    }
}

/// A candidate's request for a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct VoteRequest {
    /// The candidate's term.
    pub c_term: Term,
    /// The length of its log.
    pub c_log_length: u64,
    /// The term of its last entry; 0 if its log is empty.
    pub c_log_term: Term,
}

/// A voter's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct VoteResponse {
    /// The voter's term.
    pub term: Term,
    /// Whether the candidate has its vote.
    pub granted: bool,
}

/// The end of the leader's log. Without entries it is a heartbeat.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct LogRequest<M> {
    /// The leader's term.
    pub term: Term,
    /// The number of entries before the suffix.
    pub prefix_len: u64,
    /// The term of the last of them; 0 if there is none.
    pub prefix_term: Term,
    /// The number of entries that the leader has committed.
    pub leader_commit: u64,
    /// The entries after the prefix.
    pub suffix: Vec<Entry<M>>,
}

/// A follower's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct LogResponse {
    /// The follower's term.
    pub term: Term,
    /// The number of entries that its log and the leader's are known to share.
    pub ack: u64,
    /// Whether it has accepted the entries.
    pub success: bool,
}

/// A message for the leader to append.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Forward<M> {
    /// The number of messages that the sender had broadcast before.
    pub number: u64,
    /// The message.
    pub msg: M,
}
