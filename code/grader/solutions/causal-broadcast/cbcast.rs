//! CBCAST after Birman, Schiper and Stephenson: each message carries its sender's vector time.
//! The sender delivers it at once; the others hold it back until they have caught up with its past.

use distsys::layer::*;
use distsys::service::{Broadcast, CausalBroadcast, Deliver, ReliableBroadcast};
use std::collections::BTreeMap;

/// A message with its vector time, which counts the message itself.
pub type Stamped<M> = (M, PerNode<u64>);

/// One member of the group.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Causal<M> {
    /// How many messages of each node have been delivered here.
    clock: PerNode<u64>,
    /// The delayed messages of each sender, by their number.
    held: PerNode<BTreeMap<u64, Stamped<M>>>,
}

impl<M: Value> Causal<M> {
    /// For a group of `n` nodes.
    pub fn new(n: u32) -> Self {
        Causal { clock: PerNode::new(n, 0), held: PerNode::new(n, BTreeMap::new()) }
    }

    /// Takes out the sender's next message, if it is here and its past has been delivered.
    fn take_ready(&mut self, sender: NodeId) -> Option<M> {
        let number = self.clock[sender] + 1;
        let (_, time) = self.held[sender].get(&number)?;
        if time.iter().any(|(node, &count)| node != sender && count > self.clock[node]) {
            return None;
        }
        self.held[sender].remove(&number).map(|(body, _)| body)
    }

    /// Delivers all that can be delivered. Each delivery may unblock any other sender.
    fn release(&mut self, ctx: &mut Context<Self>) {
        while let Some((sender, body)) =
            self.clock.nodes().find_map(|node| Some((node, self.take_ready(node)?)))
        {
            self.clock[sender] += 1;
            ctx.deliver(sender, body);
        }
    }
}

impl<M: Value> Layer for Causal<M> {
    type Implements = CausalBroadcast<M>;
    type Uses = ReliableBroadcast<Stamped<M>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        self.clock[ctx.me] += 1;
        ctx.broadcast((msg.clone(), self.clock.clone()));
        ctx.deliver(ctx.me, msg);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Stamped<M>>, ctx: &mut Context<Self>) {
        // Our own messages were delivered when we sent them.
        if from != ctx.me {
            let (body, time) = msg;
            self.held[from].insert(time[from], (body, time));
            self.release(ctx);
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
