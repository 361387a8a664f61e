// Design: no confirmations and no buffer; each packet carries the sender's whole stored history.

use distsys::layer::*;
use distsys::service::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Boundary {
    AtMostOnce,
    AtLeastOnce,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Entry<M> {
    Sent(NodeId, M),
    Delivered(NodeId),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DurableFifo<M> {
    boundary: Boundary,
    sent: PerNode<Vec<M>>,
    delivered: PerNode<usize>,
}

impl<M: Value> DurableFifo<M> {
    pub fn new(n: u32, boundary: Boundary) -> Self {
        DurableFifo { boundary, sent: PerNode::new(n, Vec::new()), delivered: PerNode::new(n, 0) }
    }
}

impl<M: Value> Layer for DurableFifo<M> {
    type Implements = FifoLink<M>;
    type Uses = ReliableLink<Vec<M>>;
    type Timer = NoTimer;
    type Stable = Disk<Entry<M>>;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, SendTo { to, msg }: SendTo<M>, ctx: &mut Context<Self>) {
        ctx.store(Entry::Sent(to, msg.clone()));
        self.sent[to].push(msg);
        ctx.send(to, self.sent[to].clone());
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Vec<M>>, ctx: &mut Context<Self>) {
        // An empty history asks for ours: the other node has recovered.
        if msg.is_empty() && !self.sent[from].is_empty() {
            ctx.send(from, self.sent[from].clone());
        }
        for msg in msg.into_iter().skip(self.delivered[from]) {
            self.delivered[from] += 1;
            if self.boundary == Boundary::AtMostOnce {
                ctx.store(Entry::Delivered(from));
                ctx.deliver(from, msg);
            } else {
                ctx.deliver(from, msg);
                ctx.store(Entry::Delivered(from));
            }
        }
    }

    fn on_recovery(mut fresh: Self, disk: Self::Stable, ctx: &mut Context<Self>) -> Self {
        for entry in disk.0 {
            match entry {
                Entry::Sent(to, msg) => fresh.sent[to].push(msg),
                Entry::Delivered(from) => fresh.delivered[from] += 1,
            }
        }
        for (to, history) in fresh.sent.iter() {
            ctx.send(to, Vec::new());
            if !history.is_empty() {
                ctx.send(to, history.clone());
            }
        }
        fresh
    }
}

/// An append-only log on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<E>(Vec<E>);

impl<E> Default for Disk<E> {
    fn default() -> Self {
        Disk(Vec::new())
    }
}

impl<E: Value> Stable for Disk<E> {
    type Change = E;
    fn apply(&mut self, entry: E) {
        self.0.push(entry);
    }
}
