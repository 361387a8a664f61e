//! Raft beyond the course: options that real systems add. Each can be set by itself. With
//! `Options::default()` none is set, and every function here behaves as in the lecture notes.

use super::{Beginning, LogResponse, Raft};
use crate::layer::*;
use std::collections::{BTreeMap, BTreeSet};

/// The number of entries in a pipelined request to a follower that may not accept it.
const PROBE: u64 = 8;

/// The options of a node. To change one for a service, start from [`Options::for_a_service`], as in
/// `Options { no_op: Some(None), ..Options::for_a_service() }`.
///
/// [`Options::default`] sets none, which gives the behaviour of the lecture notes. Under load, that can flood the network.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Options<M> {
    /// The number of requests with entries that may be in flight to a follower. Further messages
    /// wait, and go together in one request. With 0, as in the notes, the leader sends a request
    /// for each message, with all entries that are not acknowledged.
    pub window: u32,
    /// The greatest number of entries in one request; at least 1.
    pub batch: u64,
    /// The leader tells its followers at once that entries are committed, and not with the next
    /// request.
    pub announce: bool,
    /// A refusal contains the follower's commit length, and the leader goes back there in one step.
    pub back_off: bool,
    /// A node asks whether it can win before it stands for election. Without
    /// [`Raft::with_check_quorum`], this can keep a leader in office that has lost its quorum.
    pub pre_vote: bool,
    /// A new leader broadcasts this message, so that entries of earlier terms are committed without
    /// waiting for the next message of the application.
    pub no_op: Option<M>,
}

impl<M> Default for Options<M> {
    fn default() -> Self {
        Options {
            window: 0,
            batch: u64::MAX,
            announce: false,
            back_off: false,
            pre_vote: false,
            no_op: None,
        }
    }
}

impl<M> Options<M> {
    /// The options of [`Raft::new`], with which the work for a message does not grow with the load. The leader ignores
    /// outdated acknowledgements, goes back in one step, and sends little to a follower that does not respond.
    pub fn for_a_service() -> Self {
        Options { announce: false, pre_vote: false, ..Options::all() }
    }

    /// All options except the no-op, which needs a message of the application's type.
    pub fn all() -> Self {
        Options {
            window: 4,
            batch: 1_024,
            announce: true,
            back_off: true,
            pre_vote: true,
            no_op: None,
        }
    }
}

/// The state that a node needs for its options.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct OptionState {
    /// As the leader: the number of requests in flight to each follower.
    in_flight: BTreeMap<NodeId, u32>,
    /// As the leader: the commit length that each follower was told last.
    told: BTreeMap<NodeId, u64>,
    /// As the leader: the followers that accepted the last request they answered.
    accepts: BTreeSet<NodeId>,
    /// With pre-vote: whether this node has heard from a leader recently.
    pub(super) is_led: bool,
    /// The nodes that would vote for this one.
    pub(super) pre_votes: BTreeSet<NodeId>,
    /// The entries that a snapshot has replaced.
    pub(super) beginning: Beginning,
    /// The members, if not all nodes are members for ever.
    pub(super) members: Option<BTreeSet<NodeId>>,
}

impl<M: Value> Raft<M> {
    /// Returns the same node with these options in the place of all earlier ones.
    pub fn with(self, options: Options<M>) -> Self {
        Raft { options: Options { batch: options.batch.max(1), ..options }, ..self }
    }

    /// Notes that the node has heard from a leader.
    pub(super) fn note_led(&mut self) {
        self.beyond.is_led = self.options.pre_vote;
    }

    /// Forgets the state of an earlier leadership, because this node leads from now on.
    pub(super) fn begin_to_lead(&mut self) {
        let OptionState { beginning, members, .. } = std::mem::take(&mut self.beyond);
        self.beyond = OptionState { beginning, members, ..OptionState::default() };
        self.note_led();
    }

    // ANCHOR: pipeline
    /// Sends the follower the new entries, unless too many requests are in flight to it.
    pub(super) fn offer(&mut self, follower: NodeId, ctx: &mut Context<Self>) {
        let told = self.beyond.told.get(&follower).copied().unwrap_or(0);
        let is_new = self.sent_length[follower] < self.length_for(follower)
            || self.options.announce && told < self.commit_length;
        if self.options.window == 0 || is_new && self.has_room(follower) {
            self.replicate_log(follower, ctx);
        }
    }

    /// Whether the window has room for another request to the follower.
    pub(super) fn has_room(&self, follower: NodeId) -> bool {
        self.beyond.in_flight.get(&follower).is_none_or(|it| *it < self.options.window)
    }

    /// The length of the log up to which a request contains entries.
    pub(super) fn end_of_request(&self, follower: NodeId, prefix_len: u64) -> u64 {
        let is_probe = self.options.window > 0 && !self.beyond.accepts.contains(&follower);
        let batch = if is_probe { self.options.batch.min(PROBE) } else { self.options.batch };
        self.length_for(follower).clamp(prefix_len, prefix_len.saturating_add(batch))
    }

    /// Notes a request that contains the log up to `end`. Its entries count as sent if the follower
    /// has accepted the request before. Until then, the leader is still looking for where the logs
    /// agree.
    pub(super) fn note_sent(&mut self, follower: NodeId, end: u64) {
        if self.options.window > 0 {
            *self.beyond.in_flight.entry(follower).or_default() += 1;
            self.beyond.told.insert(follower, self.commit_length.min(end));
            if self.beyond.accepts.contains(&follower) {
                self.sent_length[follower] = end;
            }
        }
    }

    /// Notes that the follower has answered a request.
    pub(super) fn note_answered(&mut self, follower: NodeId, success: bool) {
        if let Some(in_flight) = self.beyond.in_flight.get_mut(&follower) {
            *in_flight = in_flight.saturating_sub(1);
            if success {
                self.beyond.accepts.insert(follower)
            } else {
                self.beyond.accepts.remove(&follower)
            };
        }
    }

    /// The new `sent_length` of a follower that has acknowledged `ack` entries. Entries that were
    /// sent after these still count as sent.
    pub(super) fn sent_after(&self, follower: NodeId, ack: u64) -> u64 {
        if self.options.window > 0 { ack.max(self.sent_length[follower]) } else { ack }
    }

    /// Sends the entries that did not fit the window or the last batch.
    pub(super) fn go_on(&mut self, follower: NodeId, has_advanced: bool, ctx: &mut Context<Self>) {
        let has_more = self.sent_length[follower] < self.length_for(follower);
        if self.options.window > 0 || self.options.batch < u64::MAX && has_advanced && has_more {
            self.offer(follower, ctx);
        }
    }

    /// At a heartbeat, counts all entries as lost that are not acknowledged. A follower that lacks
    /// many may be down, so it gets only short requests until it responds.
    pub(super) fn count_as_lost(&mut self) {
        for follower in std::mem::take(&mut self.beyond.in_flight).into_keys() {
            if self.acked_length[follower] > 0 {
                self.sent_length[follower] = self.acked_length[follower];
            }
            if self.acked_length[follower] + PROBE < self.length() {
                self.beyond.accepts.remove(&follower);
            }
        }
    }

    /// Tells the followers that more entries are committed.
    pub(super) fn announce(&mut self, ctx: &mut Context<Self>) {
        if self.options.announce {
            for follower in self.others(ctx.me) {
                self.offer(follower, ctx);
            }
        }
    }
    // ANCHOR_END: pipeline

    // ANCHOR: back_off
    /// As a follower: puts the commit length into a refusal.
    pub(super) fn with_hint(&self, response: LogResponse) -> LogResponse {
        let hints = self.options.back_off && !response.success;
        LogResponse { ack: if hints { self.commit_length } else { response.ack }, ..response }
    }

    /// As the leader: whether to go back after a refusal or a late acknowledgement. The notes go
    /// back after both, which is harmless only if each request has the whole rest of the log. A
    /// batch could end before the acknowledged entries do, and its success would look late again.
    pub(super) fn must_go_back(&self, follower: NodeId, success: bool) -> bool {
        let Options { window, batch, .. } = self.options;
        if window == 0 && batch == u64::MAX && self.beyond.is_member(follower) {
            return self.sent_length[follower] > 0;
        }
        !success && self.sent_length[follower] > self.acked_length[follower]
    }

    /// As the leader, after a refusal: goes back to the entries that the follower has committed or
    /// acknowledged, because these are the same in both logs.
    pub(super) fn go_back(&mut self, follower: NodeId, hint: u64) {
        let acked = self.acked_length[follower];
        if self.options.back_off || self.options.window > 0 && acked > 0 {
            let same = if self.options.back_off { hint.max(acked) } else { acked };
            self.sent_length[follower] = self.sent_length[follower].min(same);
        }
    }
    // ANCHOR_END: back_off

    // ANCHOR: no_op
    /// As a new leader: broadcasts the no-op, unless the log already ends with an entry of this
    /// term.
    pub(super) fn append_no_op(&mut self, ctx: &mut Context<Self>) {
        let has_none = self.last_term(self.length()) < self.current_term;
        if let Some(msg) = self.options.no_op.clone().filter(|_| has_none) {
            self.broadcast(msg, ctx);
        }
    }
    // ANCHOR_END: no_op
}
