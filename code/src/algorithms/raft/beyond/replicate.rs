//! Raft, parts 4 and 5: the leader's log grows, and is copied.

use super::{Entry, Forward, HEARTBEAT, LogRequest, Packet, Raft, RaftWrite, Role, Timer};
use crate::layer::*;

impl<M: Value> Raft<M> {
    /// Part 4: the application broadcasts a message. It waits here until it is delivered.
    pub(super) fn broadcast(&mut self, msg: M, ctx: &mut Context<Self>) {
        let number = match self.waiting.back() {
            Some(last) => last.number + 1,
            None => self.next_number(ctx.me),
        };
        let forward = Forward { number, msg };
        ctx.store(RaftWrite::Wait(forward.clone()));
        self.waiting.push_back(forward.clone());
        self.forward(forward, ctx);
    }

    /// Passes a message on to the leader, if one is known.
    fn forward(&mut self, forward: Forward<M>, ctx: &mut Context<Self>) {
        match self.current_leader {
            Some(leader) if leader == ctx.me => self.on_forward(ctx.me, forward, ctx),
            Some(leader) => ctx.send(leader, Packet::Forward(forward)),
            None => {}
        }
    }

    /// Passes on all messages that wait.
    pub(super) fn forward_waiting(&mut self, ctx: &mut Context<Self>) {
        for forward in self.waiting.clone() {
            self.forward(forward, ctx);
        }
    }

    /// Part 4: the leader appends a message of the node `from`, if it is the next one of that node.
    pub(super) fn on_forward(
        &mut self,
        from: NodeId,
        Forward { number, msg }: Forward<M>,
        ctx: &mut Context<Self>,
    ) {
        if self.current_role == Role::Leader && number == self.next_number(from) {
            self.append(Entry { term: self.current_term, from, number, msg }, ctx);
            self.acked_length[ctx.me] = self.length();
            for follower in self.others(ctx.me) {
                self.offer(follower, ctx);
            }
            self.commit_log_entries(ctx);
        }
    }

    /// The number of messages of that node in the log.
    pub(super) fn next_number(&self, from: NodeId) -> u64 {
        let last = self.log.iter().rev().find(|entry| entry.from == from);
        last.map_or(self.beyond.beginning.next_number(from), |entry| entry.number + 1)
    }

    /// Adds an entry to the log, also on stable storage.
    pub(super) fn append(&mut self, entry: Entry<M>, ctx: &mut Context<Self>) {
        // The node may have sent packets earlier in this event, such as the requests of a new
        // leader. They say nothing about this entry, so a crash in between does no harm.
        ctx.store(RaftWrite::Append(entry.clone()));
        self.log.push(entry);
    }

    /// Part 4: a heartbeat is due. Lost entries are sent again with it.
    pub(super) fn on_heartbeat(&mut self, ctx: &mut Context<Self>) {
        self.count_as_lost();
        if self.current_role == Role::Leader {
            for follower in self.others(ctx.me) {
                self.replicate_log(follower, ctx);
            }
        }
        self.forward_waiting(ctx);
        ctx.set_timer(Timer::Heartbeat, HEARTBEAT);
    }

    /// Part 5: sends the follower entries that it is not assumed to have.
    pub(super) fn replicate_log(&mut self, follower: NodeId, ctx: &mut Context<Self>) {
        let prefix_len = self.start_of_request(follower);
        let end = self.end_of_request(prefix_len);
        let request = LogRequest {
            term: self.current_term,
            prefix_len,
            prefix_term: self.last_term(prefix_len),
            leader_commit: self.commit_length,
            suffix: self.log[self.place(prefix_len)..self.place(end)].to_vec(),
        };
        self.note_sent(follower, end);
        ctx.send(follower, Packet::LogRequest(request));
    }
}
