//! The state of a Raft node on stable storage.

use super::{Entry, Forward, Term};
use crate::layer::*;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// The variables on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RaftState<M> {
    /// The newest term that the node knows.
    pub current_term: Term,
    /// The node that it voted for in that term.
    pub voted_for: Option<NodeId>,
    /// The log.
    pub log: Vec<Entry<M>>,
    /// The number of entries that are committed.
    pub commit_length: u64,
    /// The node's own messages that are not delivered yet.
    pub waiting: VecDeque<Forward<M>>,
}

/// A write to stable storage.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RaftWrite<M> {
    /// The term, and the vote in it.
    Vote(Term, Option<NodeId>),
    /// The application broadcasts this message.
    Wait(Forward<M>),
    /// The log gets one more entry.
    Append(Entry<M>),
    /// The log keeps only this many entries, from the first one on.
    Truncate(u64),
    /// More entries are committed.
    Commit {
        /// The number of committed entries.
        length: u64,
        /// How many of the node's waiting messages are among the new ones.
        own: u64,
    },
}

impl<M> Default for RaftState<M> {
    fn default() -> Self {
        RaftState {
            current_term: 0,
            voted_for: None,
            log: Vec::new(),
            commit_length: 0,
            waiting: VecDeque::new(),
        }
    }
}

impl<M: Value> Stable for RaftState<M> {
    type Change = RaftWrite<M>;
    fn apply(&mut self, step: RaftWrite<M>) {
        match step {
            RaftWrite::Vote(term, candidate) => {
                (self.current_term, self.voted_for) = (term, candidate);
            }
            RaftWrite::Wait(forward) => self.waiting.push_back(forward),
            RaftWrite::Append(entry) => self.log.push(entry),
            RaftWrite::Truncate(length) => self.log.truncate(length as usize),
            RaftWrite::Commit { length, own } => {
                self.commit_length = length;
                self.waiting.drain(..self.waiting.len().min(own as usize));
            }
        }
    }
    /// Its writes reach the disk one after the other.
    fn tears(steps: &[&RaftWrite<M>]) -> Vec<u32> {
        log_tears(steps)
    }
}
