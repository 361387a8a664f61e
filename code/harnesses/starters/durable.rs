// Fill in each TODO, or use a design of your own: only the type's name and `new` must stay.
//
// - For a request `SendTo { to, msg }`, the node `to` calls `ctx.deliver(from, msg)`, where
//   `from` is the node that got the request.
// - A node delivers the messages of each sender in the order of the requests, and none
//   twice, even across crashes.
// - Every message is delivered once its sender is up again, with two exceptions: the
//   receiver crashes at some time after the request, or the sender crashes within the
//   request before it has stored anything. Only such messages may be skipped. A message that
//   is sent while its receiver is down must arrive.
// - A crashed node must not hold up the messages between other nodes.
// - Two messages may be equal, and then both count.
//
// Over a link, `ctx.send(to, packet)` sends, and over a broadcast, `ctx.broadcast(packet)`. A
// packet is one value of the type in `Uses`. `ctx.me` is this node, a `PerNode` is indexed by a
// node, and what you `println!` appears below its event.

use distsys::layer::*;
use distsys::link::SeqNo;
use distsys::service::{Deliver, FifoLink, ReliableLink, SendTo};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A packet on the reliable link.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet<M> {
    /// The message with this number.
    Data(SeqNo, M),
    /// Everything up to this number has been delivered, and that is on stable storage.
    Confirm(SeqNo),
    /// "I have recovered. Before the crash I had delivered everything up to this number;
    /// send the rest again."
    Back(SeqNo),
}

/// Whether a node stores the number of a message before or after it delivers the
/// message: it cannot do both at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Boundary {
    /// Store the number, then deliver: a crash in between skips the message.
    AtMostOnce,
    /// Deliver, then store the number: a crash in between repeats the message.
    AtLeastOnce,
}

/// FIFO link that survives crashes, because its counters and its unconfirmed messages
/// are on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DurableFifo<M> {
    nodes: u32,
    boundary: Boundary,
    /// A copy of the stable storage.
    kept: DurableFifoState<M>,
    /// Messages that arrived early.
    buffer: BTreeMap<(NodeId, SeqNo), M>,
}

/// The state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct DurableFifoState<M> {
    last_sent: BTreeMap<NodeId, SeqNo>,
    last_delivered: BTreeMap<NodeId, SeqNo>,
    unconfirmed: BTreeMap<(NodeId, SeqNo), M>,
}

/// A change of the state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum DurableFifoWrite<M> {
    /// A message to that node has this number.
    Sent(NodeId, SeqNo, M),
    /// That node has confirmed everything up to this number.
    Confirmed(NodeId, SeqNo),
    /// Everything from that node up to this number has been delivered.
    Delivered(NodeId, SeqNo),
}

impl<M: Value> DurableFifo<M> {
    /// For a system of `nodes` nodes.
    pub fn new(nodes: u32, boundary: Boundary) -> Self {
        DurableFifo { nodes, boundary, kept: DurableFifoState::default(), buffer: BTreeMap::new() }
    }

    /// Makes the same step in memory and on stable storage.
    fn store(&mut self, step: DurableFifoWrite<M>, ctx: &mut Context<Self>) {
        self.kept.apply(step.clone());
        ctx.store(step);
    }

    /// A numbered message arrives: delivers every message whose turn has come, and
    /// confirms the last number that is stored.
    fn on_data(&mut self, from: NodeId, number: SeqNo, msg: M, ctx: &mut Context<Self>) {
        // TODO: Buffer messages that come too early. Take those whose turn has come out of the
        // buffer, pass them to `deliver_and_store`, and confirm the last number.
    }

    /// Delivers messages to the application, and stores the number of the last one before
    /// or afterwards.
    fn deliver_and_store(
        &mut self,
        from: NodeId,
        ready: Vec<M>,
        last: SeqNo,
        ctx: &mut Context<Self>,
    ) {
        // TODO: Deliver these messages, and store the number of the last one. `boundary` says
        // which of the two comes first.
    }

    /// The receiver has confirmed everything up to `number`, so this node can delete it.
    fn on_confirm(&mut self, from: NodeId, number: SeqNo, ctx: &mut Context<Self>) {
        // TODO: Remove the confirmed messages from stable storage.
    }

    /// Sends all messages again that the other node has not confirmed.
    fn send_unconfirmed(&self, to: NodeId, ctx: &mut Context<Self>) {
        // TODO: Send all stored messages for that node again, with the same numbers.
    }
}

impl<M: Value> Layer for DurableFifo<M> {
    type Implements = FifoLink<M>;
    type Uses = ReliableLink<Packet<M>>;
    type Timer = NoTimer;
    type Stable = DurableFifoState<M>;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    /// The application sends a message.
    fn on_request(&mut self, SendTo { to, msg }: SendTo<M>, ctx: &mut Context<Self>) {
        // TODO: Number the message, store it until the receiver has confirmed it, and send it.
    }

    /// The link below delivers a packet.
    fn on_receive(
        &mut self,
        Deliver { from, msg: packet }: Deliver<Packet<M>>,
        ctx: &mut Context<Self>,
    ) {
        match packet {
            Packet::Data(number, msg) => self.on_data(from, number, msg, ctx),
            Packet::Confirm(number) => self.on_confirm(from, number, ctx),
            Packet::Back(number) => {
                self.on_confirm(from, number, ctx);
                self.send_unconfirmed(from, ctx);
            }
        }
    }

    /// The node recovers with the state that it had stored.
    fn on_recovery(fresh: Self, kept: DurableFifoState<M>, ctx: &mut Context<Self>) -> Self {
        // TODO: Restore the stored state. Tell the other nodes the last number that you delivered
        // from each, and send them the messages that they have not confirmed.
        todo!()
    }
}

impl<M> DurableFifoState<M> {
    fn last_sent(&self, to: NodeId) -> SeqNo {
        self.last_sent.get(&to).copied().unwrap_or(0)
    }
    fn last_delivered(&self, from: NodeId) -> SeqNo {
        self.last_delivered.get(&from).copied().unwrap_or(0)
    }
    fn first_unconfirmed(&self, to: NodeId) -> Option<SeqNo> {
        let mut unconfirmed = self.unconfirmed.range((to, 0)..=(to, SeqNo::MAX));
        unconfirmed.next().map(|(&(_, number), _)| number)
    }
}

impl<M> Default for DurableFifoState<M> {
    fn default() -> Self {
        DurableFifoState {
            last_sent: BTreeMap::new(),
            last_delivered: BTreeMap::new(),
            unconfirmed: BTreeMap::new(),
        }
    }
}

impl<M: Value> Stable for DurableFifoState<M> {
    type Change = DurableFifoWrite<M>;
    fn apply(&mut self, step: DurableFifoWrite<M>) {
        match step {
            DurableFifoWrite::Sent(to, number, msg) => {
                self.last_sent.insert(to, number);
                self.unconfirmed.insert((to, number), msg);
            }
            DurableFifoWrite::Confirmed(to, number) => {
                while let Some(first) = self.first_unconfirmed(to).filter(|&it| it <= number) {
                    self.unconfirmed.remove(&(to, first));
                }
            }
            DurableFifoWrite::Delivered(from, number) => {
                self.last_delivered.insert(from, number);
            }
        }
    }
}
