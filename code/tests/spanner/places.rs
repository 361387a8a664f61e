//! Total order broadcast in few steps, for the model checker: one node assigns the places.

use distsys::layer::*;
use distsys::service::{Broadcast, Deliver, FairLossLink, FifoTotalOrderBroadcast};
use std::collections::BTreeMap;

/// Total order broadcast on links that lose nothing: the leader assigns the next place to each
/// message, and tells the other nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Places<M> {
    leader: NodeId,
    /// Number of messages for which this node has requested a place.
    asked: u64,
    /// At the leader: the number of messages from each node that have a place, and messages that
    /// arrived early.
    placed: PerNode<u64>,
    waiting: BTreeMap<(NodeId, u64), M>,
    /// Last place that was assigned or delivered, and messages that arrived early.
    last: u64,
    early: BTreeMap<u64, (NodeId, M)>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Packet<M> {
    /// Request to the leader: the number of the sender's message, and the message.
    Please(u64, M),
    /// From the leader to the other nodes: the place of a message, its sender, and the message.
    Place(u64, NodeId, M),
}

impl<M: Value> Places<M> {
    pub(crate) fn new(nodes: u32, leader: NodeId) -> Self {
        let (waiting, early) = (BTreeMap::new(), BTreeMap::new());
        Places { leader, asked: 0, placed: PerNode::new(nodes, 0), waiting, last: 0, early }
    }

    fn place(&mut self, from: NodeId, msg: M, ctx: &mut Context<Self>) {
        self.last += 1;
        let me = ctx.me;
        for node in self.placed.nodes().filter(|&node| node != me) {
            ctx.send(node, Packet::Place(self.last, from, msg.clone()));
        }
        ctx.indicate(Deliver { from, msg });
    }
}

impl<M: Value> Layer for Places<M> {
    type Implements = FifoTotalOrderBroadcast<M>;
    type Uses = FairLossLink<Packet<M>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model =
        Model { links: Links::Reliable, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        if ctx.me == self.leader {
            self.place(ctx.me, msg, ctx);
        } else {
            self.asked += 1;
            ctx.send(self.leader, Packet::Please(self.asked, msg));
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet<M>>, ctx: &mut Context<Self>) {
        match msg {
            Packet::Please(number, msg) => {
                self.waiting.insert((from, number), msg);
                while let Some(msg) = self.waiting.remove(&(from, self.placed[from] + 1)) {
                    self.placed[from] += 1;
                    self.place(from, msg, ctx);
                }
            }
            Packet::Place(place, from, msg) => {
                self.early.insert(place, (from, msg));
                while let Some((from, msg)) = self.early.remove(&(self.last + 1)) {
                    self.last += 1;
                    ctx.indicate(Deliver { from, msg });
                }
            }
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
