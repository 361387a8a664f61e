//! FIFO link as a sliding window of numbered batches, with cumulative acknowledgements that ride on
//! data or follow after a delay. The link below is reliable, so nothing is ever sent twice.

use distsys::layer::*;
use distsys::service::{Deliver, FifoLink, ReliableLink, SendTo};
use std::collections::{BTreeMap, VecDeque};

/// The most messages in one batch.
const BATCH: usize = 12;
/// The most unacknowledged batches to one peer. This bounds the peer's reorder buffer.
const WINDOW: u64 = 6;
/// How long a message waits for others to share its batch.
const LINGER: Time = 2 * MILLIS;
/// How long an acknowledgement waits for a batch to ride on.
const ACK_DELAY: Time = 25 * MILLIS;

/// A packet. Batches count from 0, and `ack` says how many the packet's sender has delivered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Frame<M> {
    Batch { index: u64, msgs: Vec<M>, ack: u64 },
    Ack { ack: u64 },
}

/// The timers, one of each kind per peer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Alarm {
    Linger(NodeId),
    Ack(NodeId),
}

/// Both directions of the conversation with one peer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Session<M> {
    /// Unsent messages. While there are any, the linger timer runs or the window is full.
    backlog: VecDeque<M>,
    /// Batches sent, and how many of them the peer has confirmed.
    sent: u64,
    acked: u64,
    /// Batches delivered, and those that wait behind a gap.
    delivered: u64,
    early: BTreeMap<u64, Vec<M>>,
    /// Whether the acknowledgement timer runs.
    ack_owed: bool,
}

/// One node's end of the links to all nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fifo<M> {
    sessions: PerNode<Session<M>>,
}

impl<M: Value> Fifo<M> {
    /// For a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        let idle = Session {
            backlog: VecDeque::new(),
            sent: 0,
            acked: 0,
            delivered: 0,
            early: BTreeMap::new(),
            ack_owed: false,
        };
        Fifo { sessions: PerNode::new(n, idle) }
    }

    /// Sends as much of the backlog as the window allows.
    fn flush(&mut self, peer: NodeId, ctx: &mut Context<Self>) {
        let session = &mut self.sessions[peer];
        while !session.backlog.is_empty() && session.sent - session.acked < WINDOW {
            let size = session.backlog.len().min(BATCH);
            let msgs = session.backlog.drain(..size).collect();
            let batch = Frame::Batch { index: session.sent, msgs, ack: session.delivered };
            ctx.request(SendTo { to: peer, msg: batch });
            session.sent += 1;
            // The batch carries the acknowledgement.
            if std::mem::take(&mut session.ack_owed) {
                ctx.cancel_timer(Alarm::Ack(peer));
            }
        }
    }

    /// Files a batch, and delivers all batches up to the first gap.
    fn on_batch(&mut self, peer: NodeId, index: u64, msgs: Vec<M>, ctx: &mut Context<Self>) {
        let session = &mut self.sessions[peer];
        session.early.insert(index, msgs);
        if index != session.delivered {
            return;
        }
        while let Some(batch) = session.early.remove(&session.delivered) {
            session.delivered += 1;
            for msg in batch {
                ctx.deliver(peer, msg);
            }
        }
        if !session.ack_owed {
            session.ack_owed = true;
            ctx.set_timer(Alarm::Ack(peer), ACK_DELAY..ACK_DELAY);
        }
    }

    /// Slides the window, unless a later acknowledgement has overtaken this one.
    fn on_ack(&mut self, peer: NodeId, ack: u64, ctx: &mut Context<Self>) {
        let session = &mut self.sessions[peer];
        if ack > session.acked {
            session.acked = ack;
            self.flush(peer, ctx);
        }
    }
}

impl<M: Value> Layer for Fifo<M> {
    type Implements = FifoLink<M>;
    type Uses = ReliableLink<Frame<M>>;
    type Timer = Alarm;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, SendTo { to, msg }: SendTo<M>, ctx: &mut Context<Self>) {
        if to == ctx.me {
            ctx.deliver(to, msg);
            return;
        }
        let backlog = &mut self.sessions[to].backlog;
        backlog.push_back(msg);
        if backlog.len() >= BATCH {
            self.flush(to, ctx);
        } else if backlog.len() == 1 {
            ctx.set_timer(Alarm::Linger(to), LINGER..LINGER);
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Frame<M>>, ctx: &mut Context<Self>) {
        match msg {
            Frame::Batch { index, msgs, ack } => {
                // Data first, so that the batches which `ack` releases confirm it.
                self.on_batch(from, index, msgs, ctx);
                self.on_ack(from, ack, ctx);
            }
            Frame::Ack { ack } => self.on_ack(from, ack, ctx),
        }
    }

    fn on_timeout(&mut self, alarm: Alarm, ctx: &mut Context<Self>) {
        match alarm {
            Alarm::Linger(peer) => self.flush(peer, ctx),
            Alarm::Ack(peer) => {
                let session = &mut self.sessions[peer];
                session.ack_owed = false;
                ctx.request(SendTo { to: peer, msg: Frame::Ack { ack: session.delivered } });
            }
        }
    }

    /// Never called: crashed nodes stay down.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
