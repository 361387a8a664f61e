//! FIFO link: each message carries its position in the stream from its sender to its receiver.
//! The receiver holds back whatever is early; the reliable link below fills every gap in the end.

use distsys::layer::*;
use distsys::service::{Deliver, FifoLink, ReliableLink, SendTo};
use std::collections::BTreeMap;

/// A message and its position in the stream, counted from 0.
pub type Frame<M> = (M, u64);

/// The receiving end of one stream.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Inbox<M> {
    expected: u64,
    held: BTreeMap<u64, M>,
}

impl<M> Inbox<M> {
    /// Keeps a frame, unless its turn has passed.
    fn hold(&mut self, (msg, position): Frame<M>) {
        if position >= self.expected {
            self.held.insert(position, msg);
        }
    }

    /// Takes the next message of the stream, if it has arrived.
    fn release(&mut self) -> Option<M> {
        let msg = self.held.remove(&self.expected)?;
        self.expected += 1;
        Some(msg)
    }
}

/// One node's ends of its streams to and from all nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fifo<M> {
    sent: PerNode<u64>,
    inboxes: PerNode<Inbox<M>>,
}

impl<M> Fifo<M> {
    /// For a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        let inboxes = (0..n).map(|_| Inbox { expected: 0, held: BTreeMap::new() });
        Fifo { sent: PerNode::new(n, 0), inboxes: PerNode(inboxes.collect()) }
    }
}

impl<M: Value> Layer for Fifo<M> {
    type Implements = FifoLink<M>;
    type Uses = ReliableLink<Frame<M>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, SendTo { to, msg }: SendTo<M>, ctx: &mut Context<Self>) {
        let position = self.sent[to];
        self.sent[to] += 1;
        ctx.request(SendTo { to, msg: (msg, position) });
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Frame<M>>, ctx: &mut Context<Self>) {
        let inbox = &mut self.inboxes[from];
        inbox.hold(msg);
        while let Some(msg) = inbox.release() {
            ctx.deliver(from, msg);
        }
    }

    /// Crashed nodes stay down, so there is nothing to restore.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
