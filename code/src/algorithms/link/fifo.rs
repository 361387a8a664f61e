//! # FIFO link
//!
//! **Implements** [`FifoLink`]. **Uses** [`ReliableLink`].
//!
//! **Model**: asynchronous, crash-stop; any number of crashes.
//!
//! **Guarantees**, each between two nodes that do not crash: no creation
//! (`reliable_link::no_creation`), no duplication (`reliable_link::no_duplication`), order
//! (`fifo_link::order`), delivery (`reliable_link::delivery`).
//!
//! **How it works**: the sender numbers the messages to each node separately. The
//! receiver keeps, for each sender, the number that must come next. A message that
//! comes early waits in the buffer until all before it have been delivered.
//!
//! **Source**: notes, section 2.4, exercise 4 (algorithm A04 is its solution).
//!
//! **Departures**: none. The numbers start at 1.

/*
ANCHOR: pseudocode
initially
    last_sent[j] ← 0 for every node j
    next_received[j] ← 1 for every node j     -- the first message is 1
    buffer ← {}                               -- early arrivals

on request to send msg to j
    last_sent[j] ← last_sent[j] + 1
    send (msg, last_sent[j]) to j over the reliable link

on receiving (msg, number) from sender
    buffer[sender, number] ← msg
    while buffer has an entry for (sender, next_received[sender])
        remove that entry, and deliver its message from sender
        next_received[sender] ← next_received[sender] + 1
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::link::SeqNo;
use crate::service::{Deliver, FifoLink, ReliableLink, SendTo};
use std::collections::BTreeMap;

// ANCHOR: state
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
// ANCHOR_END: state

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

// ANCHOR: layer
impl<M: Value> Layer for Fifo<M> {
    type Implements = FifoLink<M>;
    type Uses = ReliableLink<(M, SeqNo)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);
    // ANCHOR_END: layer

    // ANCHOR: request
    // ANCHOR: beside on request to send
    /// The application sends a message.
    fn on_request(&mut self, SendTo { to, msg }: SendTo<M>, ctx: &mut Context<Self>) {
        self.last_sent[to] += 1;
        ctx.send(to, (msg, self.last_sent[to]));
    }
    // ANCHOR_END: request

    // ANCHOR: receive
    // ANCHOR: beside on receiving (msg, number)
    /// The link below delivers a numbered message.
    fn on_receive(
        &mut self,
        Deliver { from, msg: (msg, number) }: Deliver<(M, SeqNo)>,
        ctx: &mut Context<Self>,
    ) {
        self.buffer.insert((from, number), msg);
        while let Some(msg) = self.buffer.remove(&(from, self.next_received[from])) {
            ctx.deliver(from, msg);
            self.next_received[from] += 1;
        }
    }
    // ANCHOR_END: receive

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
