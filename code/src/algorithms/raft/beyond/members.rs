//! Raft beyond the course: members come and go, one at a time.
//!
//! An entry of the log names the members, and takes effect as soon as a node has appended it. If
//! two sets of members differ by one node, every quorum of the one shares a node with every quorum
//! of the other.

use super::extended::{Command, Extended, Wire};
use super::options::OptionState;
use super::{ELECTION, Forward, Role, Timer};
use crate::layer::*;
use crate::service::{LogEvent, MemberChange};
use std::collections::BTreeSet;

/// The sender of the entries that name the members.
const NOBODY: NodeId = NodeId(u32::MAX);

impl OptionState {
    /// Whether a node is a member. All nodes are, unless the members are listed.
    pub(super) fn is_member(&self) -> impl Fn(&NodeId) -> bool + use<> {
        let members = self.members.clone();
        move |node| members.as_ref().is_none_or(|members| members.contains(node))
    }
}

/// Whether these members already reflect the change.
fn is_made(change: MemberChange, members: &BTreeSet<NodeId>) -> bool {
    match change {
        MemberChange::Add(node) => members.contains(&node),
        MemberChange::Remove(node) => !members.contains(&node),
    }
}

// ANCHOR: members
impl<M: Value, S: Value> Extended<M, S> {
    /// Returns the same node with these members at first.
    pub fn with_members(mut self, members: impl IntoIterator<Item = NodeId>) -> Self {
        self.raft.beyond.beginning.members = Some(members.into_iter().collect());
        self.note_members();
        self
    }

    /// The members according to the first `length` entries of the log.
    fn members_at(&self, length: u64) -> Option<&BTreeSet<NodeId>> {
        let log = &self.raft.log[..self.raft.place(length)];
        let named = log.iter().rev().find_map(|entry| match &entry.msg {
            Command::Members(members) => Some(members),
            _ => None,
        });
        named.or(self.raft.beyond.beginning.members.as_ref())
    }

    /// Looks up the members, because the log has changed.
    pub(super) fn note_members(&mut self) {
        self.raft.beyond.members = self.members_at(self.raft.length()).cloned();
    }

    /// The current members.
    pub(super) fn members(&self) -> BTreeSet<NodeId> {
        self.raft.nodes().collect()
    }

    /// Whether the last change of the members is committed.
    fn is_settled(&self) -> bool {
        self.members_at(self.raft.commit_length) == self.members_at(self.raft.length())
    }

    /// The application requests a change. The node asks the leader for it until it is made.
    pub(super) fn request_member_change(&mut self, change: MemberChange, ctx: &mut Context<Self>) {
        self.changes.push_back(change);
        self.ask_for_change(ctx);
    }

    /// Asks the leader for the first change that is not made yet.
    pub(super) fn ask_for_change(&mut self, ctx: &mut Context<Self>) {
        let members = self.members();
        while self.is_settled() && self.changes.front().is_some_and(|it| is_made(*it, &members)) {
            self.changes.pop_front();
        }
        if let (Some(&change), Some(leader)) = (self.changes.front(), self.raft.current_leader) {
            ctx.send(leader, Wire::Change(change));
        }
    }
    // ANCHOR_END: members

    // ANCHOR: on_change
    /// As the leader: a node asks for a change. The leader makes one change at a time, and none
    /// before it has committed an entry of its own term.
    pub(super) fn on_change(&mut self, change: MemberChange, ctx: &mut Context<Self>) {
        let raft = &self.raft;
        let mut members = self.members();
        if !self.leads_for_sure() || !self.is_settled() || is_made(change, &members) {
            return;
        }
        match change {
            MemberChange::Add(node) if raft.sent_length.nodes().any(|it| it == node) => {
                members.insert(node);
                // It may be a former member that has lost entries since it acknowledged them.
                self.raft.sent_length[node] = self.raft.length();
                self.raft.acked_length[node] = 0;
            }
            MemberChange::Remove(node) if members.len() > 1 => {
                members.remove(&node);
            }
            _ => return,
        }
        let number = self.raft.next_number(NOBODY);
        let forward = Forward { number, msg: Command::Members(members) };
        self.inside(ctx, |raft, ctx| raft.on_forward(NOBODY, forward, ctx));
    }
    // ANCHOR_END: on_change

    // ANCHOR: on_members
    /// A change is committed. A leader that is no longer a member steps down.
    pub(super) fn on_members(&mut self, members: BTreeSet<NodeId>, ctx: &mut Context<Self>) {
        if !members.contains(&ctx.me) && self.raft.current_role == Role::Leader {
            self.raft.current_role = Role::Follower;
            self.raft.current_leader = None;
            ctx.set_timer(Timer::Election, ELECTION);
        }
        ctx.indicate(LogEvent::Members(members));
    }
    // ANCHOR_END: on_members
}
