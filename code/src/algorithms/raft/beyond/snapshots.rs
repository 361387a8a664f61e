//! Raft beyond the course: snapshots, which replace the beginning of the log by a state.
//!
//! The log need not grow for ever, because the state that its first entries lead to can replace
//! them. A follower that needs one of these entries gets the state instead.

use super::extended::{Command, Extended, Wire};
use super::{Entry, LogRequest, LogResponse, Packet, Raft, RaftState, RaftWrite, Role, Term};
use crate::facts::{FactValue, LOG, MEMBERS};
use crate::layer::*;
use crate::service::LogEvent;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

// ANCHOR: snapshot
/// The facts that a node still needs about entries that a snapshot has replaced.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Beginning {
    /// The number of these entries.
    pub length: u64,
    /// The term of the last of them.
    pub term: Term,
    /// The number of messages of each node among them, so that none is appended again.
    pub numbers: BTreeMap<NodeId, u64>,
    /// The members after these entries, if they name any.
    pub members: Option<BTreeSet<NodeId>>,
}

/// A snapshot: the state that replaces the first entries of the log.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Snapshot<S> {
    /// The entries that it replaces.
    pub beginning: Beginning,
    /// The state that they lead to.
    pub state: S,
}
// ANCHOR_END: snapshot

impl Beginning {
    /// The number of messages of that node among the entries.
    pub(super) fn next_number(&self, node: NodeId) -> u64 {
        self.numbers.get(&node).copied().unwrap_or(0)
    }

    /// Returns the same with these entries added.
    fn and<M>(&self, entries: &[Entry<Command<M>>]) -> Beginning {
        let mut longer = self.clone();
        for Entry { term, from, number, msg } in entries {
            longer.length += 1;
            longer.term = *term;
            longer.numbers.insert(*from, number + 1);
            if let Command::Members(members) = msg {
                longer.members = Some(members.clone());
            }
        }
        longer
    }

    /// Removes the entries from `log` that `newer` replaces; until now, the log began after `self`.
    /// If the log has the last of these entries, the later ones stay. Otherwise, the whole log
    /// goes.
    fn discard_prefix<M>(&self, newer: &Beginning, log: &mut Vec<Entry<M>>) {
        let gone = (newer.length - self.length) as usize;
        let has_it = gone > 0 && log.get(gone - 1).is_some_and(|last| last.term == newer.term);
        log.drain(..if has_it { gone } else { log.len() });
    }
}

impl<M: Value> Raft<M> {
    /// Returns the index in `log` after the first `length` entries of the whole log, some of which
    /// a snapshot may have replaced.
    pub(super) fn place(&self, length: u64) -> usize {
        (length - self.beyond.beginning.length) as usize
    }

    /// The length of the prefix of a request. Entries that have been replaced cannot be sent.
    pub(super) fn start_of_request(&self, follower: NodeId) -> u64 {
        self.sent_length[follower].max(self.beyond.beginning.length)
    }
}

impl<M: Value, S: Value> Extended<M, S> {
    // ANCHOR: compact
    /// The application has computed the state that the first `length` entries lead to.
    pub(super) fn compact(&mut self, length: u64, state: S, ctx: &mut Context<Self>) {
        let (raft, beginning) = (&self.raft, &self.raft.beyond.beginning);
        if beginning.length < length && length <= raft.commit_length {
            let beginning = beginning.and(&raft.log[..raft.place(length)]);
            self.begin_with(Snapshot { beginning, state }, ctx);
        }
    }

    /// Replaces the beginning of the log by this snapshot, also on stable storage.
    fn begin_with(&mut self, snapshot: Snapshot<S>, ctx: &mut Context<Self>) {
        let next = snapshot.beginning.next_number(ctx.me);
        ctx.store(Write::Snapshot(snapshot.clone(), next));
        let raft = &mut self.raft;
        raft.beyond.beginning.discard_prefix(&snapshot.beginning, &mut raft.log);
        raft.waiting.retain(|forward| forward.number >= next);
        raft.commit_length = raft.commit_length.max(snapshot.beginning.length);
        raft.beyond.beginning = snapshot.beginning;
        self.state = Some(snapshot.state);
        self.note_members();
    }
    // ANCHOR_END: compact

    // ANCHOR: send_snapshot
    /// As the leader: whether the follower refuses even the first entry that is left.
    pub(super) fn needs_snapshot(&self, follower: NodeId, response: LogResponse) -> bool {
        let raft = &self.raft;
        let refuses = !response.success && response.term == raft.current_term;
        let gone = raft.beyond.beginning.length;
        refuses && raft.current_role == Role::Leader && raft.sent_length[follower] <= gone
    }

    /// As the leader: sends the follower the snapshot that has replaced the missing entries.
    pub(super) fn send_snapshot(&mut self, follower: NodeId, ctx: &mut Context<Self>) {
        if let Some(state) = self.state.clone() {
            let snapshot = Snapshot { beginning: self.raft.beyond.beginning.clone(), state };
            ctx.send(follower, Wire::Snapshot(self.raft.current_term, snapshot));
        }
    }

    /// A leader has sent a snapshot. The node installs it if it is from the current term, and
    /// covers more entries than are committed here. Then it handles the rest like a request without
    /// entries.
    ///
    /// It stores the new term first. Otherwise, a crash in between could leave it with the
    /// committed entries of a later term while it still followed the leader of an earlier one.
    pub(super) fn on_snapshot(
        &mut self,
        leader: NodeId,
        term: Term,
        snapshot: Snapshot<S>,
        ctx: &mut Context<Self>,
    ) {
        if term > self.raft.current_term {
            self.inside(ctx, |raft, ctx| raft.step_down(term, ctx));
        }
        let (length, prefix_term) = (snapshot.beginning.length, snapshot.beginning.term);
        if term == self.raft.current_term && length > self.raft.commit_length {
            let state = snapshot.state.clone();
            self.begin_with(snapshot, ctx);
            ctx.indicate(LogEvent::Restore { length, state });
        }
        let request = LogRequest {
            term,
            prefix_len: length,
            prefix_term,
            leader_commit: length,
            suffix: Vec::new(),
        };
        self.on_packet(leader, Packet::LogRequest(request), ctx);
    }

    /// Leaves the entries out of a request that this node's snapshot covers, because they are
    /// committed.
    pub(super) fn after_snapshot(
        &self,
        mut request: LogRequest<Command<M>>,
    ) -> LogRequest<Command<M>> {
        let beginning = &self.raft.beyond.beginning;
        if request.prefix_len < beginning.length {
            let covered = (beginning.length - request.prefix_len) as usize;
            request.suffix.drain(..covered.min(request.suffix.len()));
            (request.prefix_len, request.prefix_term) = (beginning.length, beginning.term);
        }
        request
    }
    // ANCHOR_END: send_snapshot

    /// The facts that can be observed. Replaced entries are shown as dots.
    pub(super) fn observed(&self) -> Vec<Fact> {
        let Beginning { length, term, .. } = self.raft.beyond.beginning;
        let gone = (0..length).map(|_| format!("…/{term}"));
        let words = |entry: &Entry<Command<M>>| match &entry.msg {
            Command::App(msg) => format!("{msg:?}/{}", entry.term),
            Command::Members(members) => {
                let names: String = members.iter().map(NodeId::to_string).collect();
                format!("{names}/{}", entry.term)
            }
            Command::NoOp | Command::Request(_) => format!("–/{}", entry.term),
        };
        let log = FactValue::List(gone.chain(self.raft.log.iter().map(words)).collect());
        let members = FactValue::List(self.raft.nodes().map(|node| node.to_string()).collect());
        let mut facts = self.raft.outline();
        facts.push(Fact { name: LOG.into(), value: log });
        facts.push(Fact { name: MEMBERS.into(), value: members });
        facts
    }
}

/// The state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Stored<M, S> {
    pub(super) raft: RaftState<Command<M>>,
    pub(super) snapshot: Option<Snapshot<S>>,
}

/// A change of the state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Write<M, S> {
    /// A change by the Raft inside.
    Raft(RaftWrite<Command<M>>),
    /// This snapshot replaces the beginning of the log. This node's next message has this number.
    Snapshot(Snapshot<S>, u64),
}

impl<M, S> Default for Stored<M, S> {
    fn default() -> Self {
        Stored { raft: RaftState::default(), snapshot: None }
    }
}

impl<M: Value, S: Value> Stable for Stored<M, S> {
    type Change = Write<M, S>;
    fn apply(&mut self, write: Write<M, S>) {
        match write {
            Write::Raft(step) => self.raft.apply(step),
            Write::Snapshot(snapshot, next) => {
                let (kept, none) = (&mut self.raft, Beginning::default());
                let old = self.snapshot.as_ref().map_or(&none, |snapshot| &snapshot.beginning);
                old.discard_prefix(&snapshot.beginning, &mut kept.log);
                kept.waiting.retain(|forward| forward.number >= next);
                kept.commit_length = kept.commit_length.max(snapshot.beginning.length);
                self.snapshot = Some(snapshot);
            }
        }
    }
    /// The changes reach the disk one after the other.
    fn tears(writes: &[&Write<M, S>]) -> Vec<u32> {
        log_tears(writes)
    }
}
