// Fill in each TODO, or use a design of your own: only the type's name and `new` must stay.
//
// - For a request `SendTo { to, msg }`, the node `to` calls `ctx.deliver(from, msg)`, where
//   `from` is the node that got the request.
// - A node delivers the messages of each sender once each, in the order of the requests, and
//   skips none.
// - Every message is delivered unless its sender or its receiver crashes.
// - A crashed node must not hold up the messages between other nodes.
// - Two messages may be equal, and then both count.
//
// Over a link, `ctx.send(to, packet)` sends, and over a broadcast, `ctx.broadcast(packet)`. A
// packet is one value of the type in `Uses`. `ctx.me` is this node, a `PerNode` is indexed by a
// node, and what you `println!` appears below its event.

use distsys::layer::*;
use distsys::link::SeqNo;
use distsys::service::{Deliver, FifoLink, ReliableLink, SendTo};
use std::collections::BTreeMap;

/// FIFO link: numbers the messages, and buffers those that arrive early.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fifo<M> {
    /// The number of the last message sent to each node.
    last_sent: PerNode<SeqNo>,
    /// The number of the message that must be delivered next from each node.
    next_received: PerNode<SeqNo>,
    /// Messages that arrived early, by sender and number.
    buffer: BTreeMap<(NodeId, SeqNo), M>,
}

impl<M> Fifo<M> {
    /// For a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        Fifo {
            last_sent: PerNode::new(n, 0),
            next_received: PerNode::new(n, 1),
            buffer: BTreeMap::new(),
        }
    }
}

impl<M: Value> Layer for Fifo<M> {
    type Implements = FifoLink<M>;
    type Uses = ReliableLink<(M, SeqNo)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    /// The application sends a message.
    fn on_request(&mut self, SendTo { to, msg }: SendTo<M>, ctx: &mut Context<Self>) {
        // TODO: Give the message the next number for that node, and send both.
    }

    /// The link below delivers a numbered message.
    fn on_receive(
        &mut self,
        Deliver { from, msg: (msg, number) }: Deliver<(M, SeqNo)>,
        ctx: &mut Context<Self>,
    ) {
        // TODO: Buffer the message. Then deliver the messages of this sender whose turn has come:
        // the next number after the last delivered one, and so on without a gap.
    }

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
