//! A FIFO link with packets, acknowledgements, a window and timers of its own, after selective repeat.
//! It was written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::service::{Deliver, FifoLink, ReliableLink, SendTo};
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

const WINDOW: usize = 4;
const RETRY: Range<Time> = 50 * MILLIS..60 * MILLIS;

/// A packet on the link below.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet<M> {
    Data { number: u64, msg: M },
    Ack { next: u64 },
}

/// Both directions of the stream with one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Peer<M> {
    /// The number of the first message in `queue`.
    acked: u64,
    /// All unacknowledged messages. Those that fit in the window are in flight.
    queue: VecDeque<M>,
    next: u64,
    early: BTreeMap<u64, M>,
}

/// One node's end of all its links.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fifo<M> {
    peers: PerNode<Peer<M>>,
}

impl<M: Value> Fifo<M> {
    /// For a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        let peer = Peer { acked: 0, queue: VecDeque::new(), next: 0, early: BTreeMap::new() };
        Fifo { peers: PerNode::new(n, peer) }
    }

    /// Sends the messages at these places of the queue.
    fn transmit(&self, to: NodeId, places: Range<usize>, ctx: &mut Context<Self>) {
        let peer = &self.peers[to];
        for (number, msg) in (peer.acked..).zip(&peer.queue).take(places.end).skip(places.start) {
            ctx.send(to, Packet::Data { number, msg: msg.clone() });
            ctx.set_timer(to, RETRY);
        }
    }

    fn on_data(&mut self, from: NodeId, number: u64, msg: M, ctx: &mut Context<Self>) {
        let peer = &mut self.peers[from];
        if number >= peer.next {
            peer.early.insert(number, msg);
        }
        while let Some(msg) = peer.early.remove(&peer.next) {
            peer.next += 1;
            ctx.deliver(from, msg);
        }
        ctx.send(from, Packet::Ack { next: peer.next });
    }

    fn on_ack(&mut self, from: NodeId, next: u64, ctx: &mut Context<Self>) {
        let peer = &mut self.peers[from];
        let freed = next.saturating_sub(peer.acked) as usize;
        peer.queue.drain(..freed);
        peer.acked += freed as u64;
        self.transmit(from, WINDOW - freed..WINDOW, ctx);
    }
}

impl<M: Value> Layer for Fifo<M> {
    type Implements = FifoLink<M>;
    type Uses = ReliableLink<Packet<M>>;
    type Timer = NodeId;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, SendTo { to, msg }: SendTo<M>, ctx: &mut Context<Self>) {
        let ahead = self.peers[to].queue.len();
        self.peers[to].queue.push_back(msg);
        self.transmit(to, ahead..WINDOW, ctx);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet<M>>, ctx: &mut Context<Self>) {
        match msg {
            Packet::Data { number, msg } => self.on_data(from, number, msg, ctx),
            Packet::Ack { next } => self.on_ack(from, next, ctx),
        }
    }

    fn on_timeout(&mut self, to: NodeId, ctx: &mut Context<Self>) {
        self.transmit(to, 0..WINDOW, ctx);
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
