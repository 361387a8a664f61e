//! Raft, parts 1 to 3: electing a leader.

/*
ANCHOR: pseudocode
initially, on stable storage
    current_term ← 0
    voted_for ← none

initially, and on recovery
    current_role ← Follower
    votes_received ← {}

on suspecting the leader, or when my election takes too long
    store current_term ← current_term + 1, voted_for ← me
    current_role ← Candidate
    votes_received ← {me}
    send VoteRequest(current_term) to every node

on receiving any packet with term > current_term, before its handler
    store current_term ← term, voted_for ← none
    current_role ← Follower

on receiving VoteRequest(c_term) from candidate
    granted ← c_term = current_term and voted_for ∈ {none, candidate}
    if granted
        store voted_for ← candidate
    send VoteResponse(current_term, granted) to candidate

on receiving VoteResponse(term, granted) from voter
    if current_role = Candidate and term = current_term and granted
        add voter to votes_received
        if votes_received has more than n / 2 nodes
            current_role ← Leader
ANCHOR_END: pseudocode

ANCHOR: pseudocode_1
on timeout of Election            -- no leader heard, or no winner
    store current_term ← current_term + 1, voted_for ← me
    current_role ← Candidate, current_leader ← none
    votes_received ← {me}
    send VoteRequest(current_term, |log|, last_term(|log|)) to every node
    start timer Election
ANCHOR_END: pseudocode_1

ANCHOR: pseudocode_2
on receiving VoteRequest(c_term, c_log_length, c_log_term) from candidate
    if candidate = me and current_role = Leader
        return                    -- my own request, arriving late
    log_ok ← c_log_term > last_term(|log|) or
             (c_log_term = last_term(|log|) and c_log_length ≥ |log|)
    is_free ← voted_for ∈ {none, candidate}
    granted ← c_term = current_term and log_ok and is_free
    if granted
        store voted_for ← candidate
        start timer Election
    send VoteResponse(current_term, granted) to candidate
ANCHOR_END: pseudocode_2

ANCHOR: pseudocode_3
on receiving VoteResponse(term, granted) from voter
    if current_role = Candidate and term = current_term and granted
        add voter to votes_received
        if |votes_received| ≥ quorum()
            lead()

function lead()
    current_role ← Leader, current_leader ← me
    cancel timer Election
    for each node j
        sent_length[j] ← |log|, acked_length[j] ← 0
    for each follower ≠ me
        replicate_log(follower)       -- part 5
ANCHOR_END: pseudocode_3
*/

use super::{
    ELECTION, Packet, Progress, Raft, RaftWrite, Role, Term, Timer, VoteRequest, VoteResponse,
};
use crate::layer::*;

impl<M: Value> Raft<M> {
    // ANCHOR: election
    // ANCHOR: beside on timeout of Election
    /// Part 1: the node suspects the leader, or its last election has taken too long.
    pub(super) fn start_election(&mut self, ctx: &mut Context<Self>) {
        // `vote` stores the term and the vote.
        self.vote(self.current_term + 1, Some(ctx.me), ctx);
        self.current_role = Role::Candidate;
        self.current_leader = None;
        self.votes_received = [ctx.me].into();
        let request = VoteRequest {
            c_term: self.current_term,
            c_log_length: self.length(),
            c_log_term: self.last_term(self.length()),
        };
        for node in self.nodes() {
            ctx.send(node, Packet::VoteRequest(request));
        }
        ctx.set_timer(Timer::Election, ELECTION);
    }
    // ANCHOR_END: election

    // ANCHOR: step_down
    // ANCHOR: beside function step_down
    /// Adopts a higher term, in which the node has not voted, and follows.
    pub(super) fn step_down(&mut self, term: Term, ctx: &mut Context<Self>) {
        self.vote(term, None, ctx);
        if self.current_role == Role::Leader {
            // The timer of a leader does not run.
            ctx.set_timer(Timer::Election, ELECTION);
        }
        self.current_role = Role::Follower;
        self.current_leader = None;
    }
    // ANCHOR_END: step_down

    /// Stores the term and the vote in it.
    fn vote(&mut self, term: Term, candidate: Option<NodeId>, ctx: &mut Context<Self>) {
        let is_free = self.voted_for.is_none() || self.voted_for == candidate;
        debug_assert!(term > self.current_term || is_free, "a node votes once in a term");
        (self.current_term, self.voted_for) = (term, candidate);
        ctx.store(RaftWrite::Vote(term, candidate));
    }

    // ANCHOR: vote_request
    // ANCHOR: beside on receiving VoteRequest
    /// Part 2: a candidate asks for this node's vote.
    pub(super) fn on_vote_request(
        &mut self,
        candidate: NodeId,
        VoteRequest { c_term, c_log_length, c_log_term }: VoteRequest,
        ctx: &mut Context<Self>,
    ) {
        // If a leader granted its own late request, it would start a timer that deposes it.
        if candidate == ctx.me && self.current_role == Role::Leader {
            return;
        }
        // The last terms decide, and the lengths break a tie.
        let own_log = (self.last_term(self.length()), self.length());
        let log_ok = (c_log_term, c_log_length) >= own_log;
        let is_free = self.voted_for.is_none_or(|node| node == candidate);
        let granted = c_term == self.current_term && log_ok && is_free;
        if granted {
            self.vote(c_term, Some(candidate), ctx);
            ctx.set_timer(Timer::Election, ELECTION);
        }
        let response = VoteResponse { term: self.current_term, granted };
        ctx.send(candidate, Packet::VoteResponse(response));
    }
    // ANCHOR_END: vote_request

    // ANCHOR: vote_response
    // ANCHOR: beside on receiving VoteResponse
    /// Part 3: a node has voted for this one, or refused.
    pub(super) fn on_vote_response(
        &mut self,
        voter: NodeId,
        VoteResponse { term, granted }: VoteResponse,
        ctx: &mut Context<Self>,
    ) {
        if self.current_role == Role::Candidate && term == self.current_term && granted {
            self.votes_received.insert(voter);
            if self.votes_received.len() >= self.quorum() {
                self.lead(ctx);
            }
        }
    }
    // ANCHOR_END: vote_response

    // ANCHOR: lead
    // ANCHOR: beside function lead
    /// Part 3: a quorum has voted for this node.
    fn lead(&mut self, ctx: &mut Context<Self>) {
        self.current_role = Role::Leader;
        self.current_leader = Some(ctx.me);
        ctx.cancel_timer(Timer::Election);
        for node in self.nodes() {
            self.progress[node] = Progress { sent_length: self.length(), acked_length: 0 };
        }
        for follower in self.others(ctx.me) {
            self.replicate_log(follower, ctx);
        }
        // Beyond the course: the node resubmits its own messages.
        self.buffer.clear();
        self.forward_waiting(ctx);
    }
    // ANCHOR_END: lead
}
