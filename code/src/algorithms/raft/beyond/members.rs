//! Raft beyond the course: members come and go, one at a time.
//!
//! An entry of the log names the members, and takes effect as soon as a node has appended it. If
//! two sets of members differ by one node, every quorum of the one shares a node with every quorum
//! of the other.
//!
//! A request for a change is numbered, stored and forwarded like a message. The leader appends the
//! new members in its place, so each request takes effect once.

use super::extended::{Command, Extended, Wire};
use super::options::OptionState;
use super::{Packet, Raft, Role};
use crate::layer::*;
use crate::service::{LogEvent, MemberChange};
use std::collections::BTreeSet;
use std::fmt;

/// A name that no node has.
const NOBODY: NodeId = NodeId(u32::MAX);

impl OptionState {
    /// Whether a node is a member. All nodes are, unless the members are listed.
    pub(super) fn is_member(&self, node: NodeId) -> bool {
        self.members.as_ref().is_none_or(|members| members.contains(&node))
    }
}

impl<M> Command<M> {
    /// Returns the change, if this is a request for one.
    fn requested(&self) -> Option<MemberChange> {
        if let Command::Request(change) = self { Some(*change) } else { None }
    }
}

impl<M: fmt::Debug> fmt::Debug for Command<M> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Command::App(msg) => f.debug_tuple("App").field(msg).finish(),
            Command::Members(nodes) => match nodes.first() {
                // A recording from a store of version 2 has a request to remove a node in this form.
                Some(&node) if nodes.contains(&NOBODY) => MemberChange::Remove(node).fmt(f),
                _ => f.debug_tuple("Members").field(nodes).finish(),
            },
            Command::NoOp => f.write_str("NoOp"),
            // Stored traces and recordings have this text for a request to add a node.
            Command::Request(MemberChange::Add(node)) => write!(f, "Members({{{node:?}}})"),
            Command::Request(removal) => removal.fmt(f),
        }
    }
}

impl<M: Value, S: Value> Extended<M, S> {
    /// Returns the same node with these members at first. Panics if none of them exists.
    pub fn with_members(mut self, members: impl IntoIterator<Item = NodeId>) -> Self {
        let all: BTreeSet<_> = self.raft.sent_length.nodes().collect();
        let members = &all & &members.into_iter().collect();
        assert!(!members.is_empty(), "Raft needs at least one member among the nodes {all:?}");
        self.raft.beyond.beginning.members = Some(members);
        self.note_members();
        self
    }

    /// Returns the members according to this node's log. The last change may not be committed yet.
    pub fn members(&self) -> BTreeSet<NodeId> {
        self.raft.nodes().collect()
    }

    /// Returns the changes that were requested since this node started and are not complete, oldest first. A
    /// change is complete when this node has committed it, even if it left the members as they were.
    pub fn pending_changes(&self) -> Vec<MemberChange> {
        self.raft.waiting.iter().filter_map(|forward| forward.msg.requested()).collect()
    }

    /// A node outside the members hears from no leader, so it sends its pending changes to all
    /// nodes, together with the messages before them.
    pub(super) fn ask_from_outside(&self, ctx: &mut Context<Self>) {
        let waiting = self.raft.waiting.iter();
        let Some(last) = waiting.clone().rposition(|it| it.msg.requested().is_some()) else {
            return;
        };
        for forward in waiting.take(last + 1) {
            for node in self.raft.sent_length.nodes() {
                ctx.send(node, Wire::Raft(Packet::Forward(forward.clone())));
            }
        }
    }

    /// After a crash: gives up the pending changes, which the application has forgotten. One that
    /// has reached a leader may still take effect. Otherwise, a no-op uses up its number.
    pub(super) fn forget_changes(&mut self) {
        for forward in &mut self.raft.waiting {
            // A store of version 2 holds a request as `Members`.
            if let Command::Request(_) | Command::Members(_) = forward.msg {
                forward.msg = Command::NoOp;
            }
        }
    }

    // ANCHOR: members
    /// The members according to the first `length` entries, and the length at which they took effect.
    pub(super) fn members_at(&self, length: u64) -> (Option<BTreeSet<NodeId>>, u64) {
        let beginning = &self.raft.beyond.beginning;
        for length in (beginning.length + 1..=length).rev() {
            if let Command::Members(members) = &self.raft.log[self.raft.place(length) - 1].msg {
                return (Some(members.clone()), length);
            }
        }
        (beginning.members.clone(), 0)
    }

    /// Looks up the members, because the log has changed.
    pub(super) fn note_members(&mut self) {
        (self.raft.beyond.members, self.changed_at) = self.members_at(self.raft.length());
    }

    /// Whether the last change of the members is committed.
    fn is_settled(&self) -> bool {
        self.changed_at <= self.raft.commit_length
    }

    /// As the leader: the change at this length is committed. Tells the node that it has removed.
    pub(super) fn dismiss(&mut self, length: u64, ctx: &mut Context<Self>) {
        let (before, _) = self.members_at(length - 1);
        for node in before.unwrap_or_else(|| self.raft.sent_length.nodes().collect()) {
            if node != ctx.me && !self.raft.beyond.is_member(node) {
                self.inside(ctx, |raft, ctx| raft.replicate_log(node, ctx));
            }
        }
    }

    /// Whether this node may stand for election, or go on leading. Until a removed node has committed
    /// its removal, and an entry of the last term in its log, it may be the only one that can win.
    pub(super) fn may_lead(&self, me: NodeId) -> bool {
        let raft = &self.raft;
        let has_newer = raft.last_term(raft.length()) > raft.last_term(raft.commit_length);
        raft.beyond.is_member(me) || !self.is_settled() || has_newer
    }

    /// Indicates the members of a snapshot that has just been restored, unless they are `known`.
    pub(super) fn restore_members(
        &self,
        known: Option<&BTreeSet<NodeId>>,
        ctx: &mut Context<Self>,
    ) {
        let members = self.raft.beyond.beginning.members.as_ref();
        if let Some(members) = members.filter(|members| Some(*members) != known) {
            ctx.indicate(LogEvent::Members(members.clone()));
        }
    }
    // ANCHOR_END: members

    // ANCHOR: on_change
    /// As the leader, after each event: makes the requested changes one at a time, and none before
    /// it has committed an entry of its own term. It resigns once its own removal is committed.
    pub(super) fn make_changes(&mut self, ctx: &mut Context<Self>) {
        while self.raft.current_role == Role::Leader {
            if !self.may_lead(ctx.me) {
                self.inside(ctx, Raft::resign);
            } else if self.raft.last_term(self.raft.length()) < self.raft.current_term {
                // The leader's own no-op is waiting behind a change.
                self.append(NOBODY, Command::NoOp, ctx);
            } else if let Some((from, change)) = self.next_change()
                && self.leads_for_sure()
                && self.is_settled()
            {
                self.on_change(from, change, ctx);
            } else {
                return;
            }
        }
    }
    // ANCHOR_END: on_change

    // ANCHOR: on_members
    /// A requested change whose turn has come, and the node that has asked for it.
    fn next_change(&self) -> Option<(NodeId, MemberChange)> {
        // The search starts at another node after each entry, so that no node is starved.
        let n = self.raft.sent_length.nodes().count() as u64;
        let mut nodes = (0..n).map(|turn| NodeId(((self.raft.length() + turn) % n) as u32));
        nodes.find_map(|node| Some((node, self.raft.next_buffered(node)?.requested()?)))
    }

    /// Appends the new members in place of the request, or a no-op if they stay the same.
    fn on_change(&mut self, from: NodeId, change: MemberChange, ctx: &mut Context<Self>) {
        let (mut members, raft) = (self.members(), &mut self.raft);
        raft.inbox.buffer.remove(&(from, raft.next_number(from)));
        let exists = |node| raft.sent_length.nodes().any(|it| it == node);
        match change {
            MemberChange::Add(node) if exists(node) && !members.contains(&node) => {
                members.insert(node);
                raft.sent_length[node] = raft.length();
                raft.acked_length[node] = 0;
                // It has had no chance to respond before the next check of the quorum.
                raft.note_response(node);
            }
            MemberChange::Remove(node) if members.contains(&node) && members.len() > 1 => {
                members.remove(&node);
            }
            _ => return self.append(from, Command::NoOp, ctx),
        }
        self.append(from, Command::Members(members), ctx);
    }

    /// Takes two steps, so that new members are in effect before any quorum is counted.
    fn append(&mut self, from: NodeId, command: Command<M>, ctx: &mut Context<Self>) {
        self.inside(ctx, |raft, ctx| raft.append_next(from, command, ctx));
        self.inside(ctx, |raft, ctx| raft.append_buffered(from, ctx));
    }
    // ANCHOR_END: on_members
}
