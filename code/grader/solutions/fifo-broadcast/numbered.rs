//! A FIFO broadcast with a packet of its own, which delivers a node's own messages at once.
//! It was written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::service::{Broadcast, Deliver, FifoBroadcast, ReliableBroadcast};
use std::collections::BTreeMap;

/// A message with its number among those of its broadcaster, from 1.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Numbered {
    number: u32,
    msg: String,
}

/// One member of the group.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fifo {
    last: PerNode<u32>,
    early: BTreeMap<(NodeId, u32), String>,
}

impl Fifo {
    /// For a group of `n` nodes.
    pub fn new(n: u32) -> Self {
        Fifo { last: PerNode::new(n, 0), early: BTreeMap::new() }
    }
}

impl Layer for Fifo {
    type Implements = FifoBroadcast<String>;
    type Uses = ReliableBroadcast<Numbered>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, Broadcast { msg }: Broadcast<String>, ctx: &mut Context<Self>) {
        self.last[ctx.me] += 1;
        ctx.deliver(ctx.me, msg.clone());
        ctx.broadcast(Numbered { number: self.last[ctx.me], msg });
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Numbered>, ctx: &mut Context<Self>) {
        if msg.number > self.last[from] {
            self.early.insert((from, msg.number), msg.msg);
        }
        while let Some(msg) = self.early.remove(&(from, self.last[from] + 1)) {
            self.last[from] += 1;
            ctx.deliver(from, msg);
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
