//! # Raft with reads, snapshots and changes of its members
//!
//! **Implements** [`ReplicatedLog`]. **Uses** [`FairLossLink`].
//!
//! **Model**: that of [`Raft`].
//!
//! **Guarantees**: those of Raft; one log (`replicated_log::one_log`) for all; fresh reads
//! (`replicated_log::fresh_reads`); each change once (`replicated_log::changes_once`); and
//! termination (`replicated_log::termination`) once faults are over and a majority of the members is up.
//! While a change is uncommitted, both the old and the new members may need such a majority.
//!
//! **How it works**: inside is a complete [`Raft`]. This layer sees every packet before the Raft
//! inside does, and every effect after it. `reads.rs` asks a quorum whether the leader is still the
//! leader. `snapshots.rs` replaces the beginning of the log by a state, and sends that state to
//! followers that need it. `members.rs` lets entries of the log name the members.
//!
//! **Source**: Ongaro's dissertation (2014), chapters 4 to 6; the correction of single-server
//! changes is from 2015.
//!
//! **Departures**:
//! - A node that reads asks all nodes itself, not only the leader: two steps, not four.
//! - New members are not made to catch up before they count.
//! - A node that has a leader ignores requests for votes only if they may come from outside the members.
//! - A removed node that still turns to the leader gets the committed entries, and so learns of its
//!   removal, unless its own elections have raised its term above the leader's.
//! - The appends and reads of a node that is no member may wait until it is added.

use super::reads::Read;
use super::snapshots::{Snapshot, Stored, Write};
use super::{ELECTION, Entry, Options, Packet, Raft, RaftWrite, Role, Standing, Term, Timer};
use crate::layer::*;
use crate::service::{
    Deliver, FairLossLink, LogCall, LogEvent, MemberChange, OpId, ReplicatedLog, SendTo,
};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The messages in the log.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Command<M> {
    /// A message of the application.
    App(M),
    /// From this entry on, these nodes are the members.
    Members(BTreeSet<NodeId>),
    /// The first entry of a new leader that has no other message, or a change without an effect.
    NoOp,
    /// A requested change on its way to the leader, which appends the new members in its place.
    Request(MemberChange),
}

/// The packets between nodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Wire<M, S> {
    /// A packet of the Raft inside.
    Raft(Packet<Command<M>>),
    /// The leader of this term sends a snapshot, because it no longer has the entries.
    Snapshot(Term, Snapshot<S>),
    /// A node that reads asks for the receiver's term.
    Read(OpId),
    /// The answer.
    Standing(OpId, Standing),
}

/// A node of Raft with reads, snapshots and changes of the members.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Extended<M, S> {
    pub(super) raft: Raft<Command<M>>,
    /// The state of the snapshot that has replaced the beginning of the log, if there is one.
    pub(super) state: Option<S>,
    /// As the leader: the followers to which it has sent the snapshot since the last heartbeat.
    snapshot_sent: BTreeSet<NodeId>,
    /// The reads of this node that have no read index yet, with the answers to each.
    pub(super) reads: BTreeMap<OpId, Read>,
    /// The reads that wait for entries, each after its read index.
    pub(super) indexed: BTreeSet<(u64, OpId)>,
    /// The length of the log up to its last entry that names the members; 0 if there is none.
    pub(super) changed_at: u64,
}

impl<M: Value, S: Value> Extended<M, S> {
    /// For a system of `n` nodes, all of them members, with [`Options::all`]. CheckQuorum is separate.
    pub fn new(n: u32) -> Self {
        let mut raft = Raft::new(n);
        let any_request = Command::Request(MemberChange::Add(NodeId(0)));
        raft.inbox.held = Some(std::mem::discriminant(&any_request));
        let (snapshot_sent, reads, indexed) = Default::default();
        let node = Extended { raft, state: None, snapshot_sent, reads, indexed, changed_at: 0 };
        node.with(Options::all())
    }

    /// Returns the same node with these options, and with a no-op. Without the no-op, a new leader
    /// could not answer a read before the next message is appended.
    pub fn with(mut self, mut options: Options<Command<M>>) -> Self {
        options.no_op = Some(Command::NoOp);
        self.raft = self.raft.with(options);
        self
    }

    /// Returns the same node with [`Raft::with_check_quorum`].
    pub fn with_check_quorum(self) -> Self {
        Extended { raft: self.raft.with_check_quorum(), ..self }
    }

    /// Returns the [`Raft::leader`].
    pub fn leader(&self) -> Option<NodeId> {
        self.raft.leader()
    }

    // ANCHOR: inside
    /// Hands an event to the Raft inside.
    pub(super) fn inside(
        &mut self,
        ctx: &mut Context<Self>,
        event: impl FnOnce(&mut Raft<Command<M>>, &mut Context<Raft<Command<M>>>),
    ) {
        let before = self.raft.commit_length;
        let ((), effects) = ctx.inside(|ctx| event(&mut self.raft, ctx));
        self.pass_on(before, effects, ctx);
        self.finish_reads(ctx);
        let has_settled = (before + 1..=self.raft.commit_length).contains(&self.changed_at);
        if has_settled && self.raft.current_role == Role::Leader {
            self.dismiss(self.changed_at, ctx);
        }
    }

    /// Passes the effects of the Raft inside on, in their order. `delivered` entries came before.
    fn pass_on(
        &mut self,
        mut delivered: u64,
        effects: VecDeque<Effect<Raft<Command<M>>>>,
        ctx: &mut Context<Self>,
    ) {
        for effect in effects {
            match effect {
                Effect::Request(SendTo { to, msg }) => ctx.send(to, Wire::Raft(msg)),
                Effect::Store(step) => {
                    let names_members = |entry: &Entry<_>| matches!(entry.msg, Command::Members(_));
                    if matches!(&step, RaftWrite::Truncate(_))
                        || matches!(&step, RaftWrite::Append(entry) if names_members(entry))
                    {
                        self.note_members();
                    }
                    ctx.store(Write::Raft(step));
                }
                Effect::SetTimer(timer, after) => ctx.set_timer(timer, after),
                Effect::CancelTimer(timer) => ctx.cancel_timer(timer),
                Effect::Indicate(Deliver { from, msg }) => {
                    delivered += 1;
                    Self::deliver(delivered, from, msg, ctx);
                }
            }
        }
    }
    // ANCHOR_END: inside

    /// Delivers a committed entry, which is the last of the first `length` entries.
    fn deliver(length: u64, from: NodeId, msg: Command<M>, ctx: &mut Context<Self>) {
        match msg {
            Command::App(msg) => ctx.indicate(LogEvent::Deliver { length, from, msg }),
            Command::Members(members) => ctx.indicate(LogEvent::Members(members)),
            Command::NoOp | Command::Request(_) => {}
        }
    }

    /// Hands a packet to the Raft inside, unless the sender needs a snapshot.
    pub(super) fn on_packet(
        &mut self,
        from: NodeId,
        packet: Packet<Command<M>>,
        ctx: &mut Context<Self>,
    ) {
        // The candidate has an entry from a later leader. The members may have changed so much since
        // that no other packet would tell this node.
        if let Packet::VoteRequest(request) | Packet::PreVoteRequest(request) = packet
            && request.c_log_term > self.raft.current_term
        {
            self.raft.beyond.is_led = false;
            self.inside(ctx, |raft, ctx| raft.step_down(request.c_log_term, ctx));
        }
        if self.turns_away(from, &packet, ctx) {
            return;
        }
        let msg = match packet {
            Packet::LogRequest(request) => Packet::LogRequest(self.after_snapshot(request)),
            Packet::LogResponse(response) if self.needs_snapshot(from, response) => {
                self.raft.note_response(from);
                if self.snapshot_sent.insert(from) {
                    self.send_snapshot(from, ctx);
                }
                return;
            }
            other => other,
        };
        self.inside(ctx, |raft, ctx| raft.on_receive(Deliver { from, msg }, ctx));
    }

    // ANCHOR: outsiders
    /// Returns whether to ignore a packet from outside the members, so that a removed node cannot
    /// depose a working leader. The leader sends it entries instead, which tell it of its removal.
    fn turns_away(
        &mut self,
        from: NodeId,
        packet: &Packet<Command<M>>,
        ctx: &mut Context<Self>,
    ) -> bool {
        if self.raft.beyond.is_member(from) {
            // Until a follower has an entry from its leader, its members may include removed nodes.
            let raft = &self.raft;
            let is_behind = raft.last_term(raft.length()) < raft.current_term;
            let stands = matches!(packet, Packet::VoteRequest(_)) && !raft.options.pre_vote;
            return stands && is_behind && raft.current_leader.is_some();
        }
        let leads = self.raft.current_role == Role::Leader;
        let asks = matches!(
            packet,
            Packet::VoteRequest(_) | Packet::PreVoteRequest(_) | Packet::Forward(_)
        );
        if leads && asks && from != ctx.me && self.raft.has_room(from) {
            self.inside(ctx, |raft, ctx| raft.replicate_log(from, ctx));
        }
        let raft = &self.raft;
        match packet {
            Packet::VoteRequest(_) if raft.options.pre_vote => raft.beyond.is_led,
            // This rival gets no requests from here. Wait for it, or its term would always lag behind.
            Packet::VoteRequest(rival) if raft.current_role == Role::Candidate => {
                if raft.candidate_is_up_to_date(*rival) {
                    ctx.set_timer(Timer::Election, ELECTION);
                }
                false
            }
            Packet::VoteRequest(_) => raft.current_leader.is_some(),
            Packet::LogResponse(response) => response.term > raft.current_term,
            _ => false,
        }
    }
    // ANCHOR_END: outsiders
}

impl<M: Value, S: Value> Layer for Extended<M, S> {
    type Implements = ReplicatedLog<M, S>;
    type Uses = FairLossLink<Wire<M, S>>;
    type Timer = Timer;
    type Stable = Stored<M, S>;
    const MODEL: Model = Raft::<M>::MODEL;

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.inside(ctx, Raft::on_start);
    }

    fn on_request(&mut self, request: LogCall<M, S>, ctx: &mut Context<Self>) {
        match request {
            LogCall::Append(msg) => {
                self.inside(ctx, |raft, ctx| raft.broadcast(Command::App(msg), ctx));
            }
            LogCall::Read(op) => self.read(op, ctx),
            LogCall::Compact { length, state } => self.compact(length, state, ctx),
            LogCall::Change(change) => {
                self.inside(ctx, |raft, ctx| raft.broadcast(Command::Request(change), ctx));
            }
        }
        self.make_changes(ctx);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Wire<M, S>>, ctx: &mut Context<Self>) {
        match msg {
            Wire::Raft(packet) => self.on_packet(from, packet, ctx),
            Wire::Snapshot(term, snapshot) => {
                let committed = self.raft.commit_length;
                let (known, _) = self.members_at(committed);
                self.on_snapshot(from, term, snapshot, ctx);
                if self.raft.beyond.beginning.length > committed {
                    self.restore_members(known.as_ref(), ctx);
                }
            }
            Wire::Read(op) => self.on_read(from, op, ctx),
            Wire::Standing(op, standing) => self.on_standing(from, op, standing, ctx),
        }
        self.make_changes(ctx);
    }

    /// At each heartbeat, the node repeats its unanswered requests.
    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        if timer == Timer::Heartbeat {
            self.snapshot_sent.clear();
            for op in self.reads.keys().copied().collect::<Vec<_>>() {
                self.read(op, ctx);
            }
        } else if !self.may_lead(ctx.me) {
            // It does not stand, but a candidate may need its vote.
            (self.raft.current_leader, self.raft.beyond.is_led) = (None, false);
            self.ask_from_outside(ctx);
            return ctx.set_timer(Timer::Election, ELECTION);
        }
        self.inside(ctx, |raft, ctx| raft.on_timeout(timer, ctx));
    }

    /// The application has lost its state in the crash, so it gets the snapshot and all later
    /// entries again.
    fn on_recovery(
        fresh: Self,
        Stored { raft, snapshot }: Stored<M, S>,
        ctx: &mut Context<Self>,
    ) -> Self {
        let (raft, effects) = ctx.inside(|ctx| Raft::on_recovery(fresh.raft, raft, ctx));
        let mut node = Extended { raft, ..fresh };
        node.pass_on(0, effects, ctx);
        if let Some(Snapshot { beginning, state }) = snapshot {
            ctx.indicate(LogEvent::Restore { length: beginning.length, state: state.clone() });
            let initial = std::mem::replace(&mut node.raft.beyond.beginning, beginning);
            node.restore_members(initial.members.as_ref(), ctx);
            node.state = Some(state);
        }
        node.note_members();
        node.forget_changes();
        let committed = node.raft.place(node.raft.commit_length);
        let first = node.raft.beyond.beginning.length + 1;
        for (length, entry) in (first..).zip(node.raft.log[..committed].to_vec()) {
            Self::deliver(length, entry.from, entry.msg, ctx);
        }
        node
    }

    fn facts(&self) -> Vec<Fact> {
        self.observed()
    }
}
