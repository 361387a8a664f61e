//! Stenning's sliding window: numbered frames, a reordering buffer and cumulative acknowledgements.
//! A restarted sender opens a new epoch; a receiver stores its position before it delivers.

use distsys::layer::*;
use distsys::service::{Deliver, FairLossLink, ReliableLink, SendTo};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

const RETRY: Range<Time> = 40 * MILLIS..50 * MILLIS;

/// A place in a sender's stream. Each epoch counts from 0.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Position {
    epoch: u64,
    seq: u64,
}

/// What travels on the fair-loss link.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Frame<M> {
    Data(Position, M),
    /// The receiver needs nothing before this position.
    Expecting(Position),
}

/// What survives a crash: the own epoch, and the next position of each sender.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Disk {
    epoch: u64,
    expected: BTreeMap<NodeId, Position>,
}

/// A write to the disk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Record {
    Epoch(u64),
    Expected(NodeId, Position),
}

impl Stable for Disk {
    type Change = Record;
    fn apply(&mut self, record: Record) {
        match record {
            Record::Epoch(epoch) => self.epoch = epoch,
            Record::Expected(sender, position) => _ = self.expected.insert(sender, position),
        }
    }
}

/// Both directions of the connection with one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Peer<M> {
    /// The number of the first message in `queue`.
    acked: u64,
    /// All unacknowledged messages. Those that fit in the window are in flight.
    queue: VecDeque<M>,
    expected: Position,
    /// Messages of the expected epoch that came ahead of their turn.
    early: BTreeMap<u64, M>,
}

/// One node's end of all its links.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Retransmit<M> {
    window: usize,
    epoch: u64,
    peers: PerNode<Peer<M>>,
}

impl<M: Value> Retransmit<M> {
    /// For a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        let expected = Position::default();
        let peer = Peer { acked: 0, queue: VecDeque::new(), expected, early: BTreeMap::new() };
        Retransmit { window: 8, epoch: 0, peers: PerNode::new(n, peer) }
    }

    /// Limits the messages in flight to each node.
    pub fn with_window(self, window: u64) -> Self {
        Retransmit { window: usize::try_from(window.max(1)).unwrap_or(usize::MAX), ..self }
    }

    /// Sends the messages in the window, except the first `skip`.
    fn transmit(&self, to: NodeId, skip: usize, ctx: &mut Context<Self>) {
        let peer = &self.peers[to];
        for (seq, msg) in (peer.acked..).zip(&peer.queue).take(self.window).skip(skip) {
            ctx.send(to, Frame::Data(Position { epoch: self.epoch, seq }, msg.clone()));
        }
    }

    fn on_data(&mut self, from: NodeId, at: Position, msg: M, ctx: &mut Context<Self>) {
        let peer = &mut self.peers[from];
        if at.epoch > peer.expected.epoch {
            peer.expected = Position { epoch: at.epoch, seq: 0 };
            peer.early.clear();
        }
        if at >= peer.expected {
            peer.early.insert(at.seq, msg);
        }
        while let Some(msg) = peer.early.remove(&peer.expected.seq) {
            peer.expected.seq += 1;
            ctx.store(Record::Expected(from, peer.expected));
            ctx.deliver(from, msg);
        }
        ctx.send(from, Frame::Expecting(peer.expected));
    }

    fn on_ack(&mut self, from: NodeId, next: Position, ctx: &mut Context<Self>) {
        let peer = &mut self.peers[from];
        if next.epoch != self.epoch || next.seq <= peer.acked {
            return;
        }
        let freed = (next.seq - peer.acked) as usize;
        peer.queue.drain(..freed);
        peer.acked = next.seq;
        if peer.queue.is_empty() {
            ctx.cancel_timer(from);
        } else {
            self.transmit(from, self.window - freed, ctx);
            ctx.set_timer(from, RETRY);
        }
    }
}

impl<M: Value> Layer for Retransmit<M> {
    type Implements = ReliableLink<M>;
    type Uses = FairLossLink<Frame<M>>;
    type Timer = NodeId;
    type Stable = Disk;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_request(&mut self, SendTo { to, msg }: SendTo<M>, ctx: &mut Context<Self>) {
        let ahead = self.peers[to].queue.len();
        self.peers[to].queue.push_back(msg);
        self.transmit(to, ahead, ctx);
        if ahead == 0 {
            ctx.set_timer(to, RETRY);
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Frame<M>>, ctx: &mut Context<Self>) {
        match msg {
            Frame::Data(at, msg) => self.on_data(from, at, msg, ctx),
            Frame::Expecting(next) => self.on_ack(from, next, ctx),
        }
    }

    fn on_timeout(&mut self, to: NodeId, ctx: &mut Context<Self>) {
        self.transmit(to, 0, ctx);
        ctx.set_timer(to, RETRY);
    }

    fn on_recovery(mut fresh: Self, disk: Disk, ctx: &mut Context<Self>) -> Self {
        fresh.epoch = disk.epoch + 1;
        ctx.store(Record::Epoch(fresh.epoch));
        for (sender, position) in disk.expected {
            fresh.peers[sender].expected = position;
        }
        fresh
    }
}
