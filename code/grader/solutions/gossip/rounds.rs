//! Gossip in rounds: a node passes a rumour on when its timer expires, with the path that the rumour has taken, to nodes
//! that are not on this path. It was written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::service::{BestEffortBroadcast, Broadcast, Deliver, FairLossLink};
use std::collections::BTreeSet;

/// A message with its number, and the nodes that it has passed, beginning with its broadcaster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Rumour<M> {
    msg: M,
    number: u64,
    path: Vec<NodeId>,
}

/// One member of the group.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Gossip<M> {
    nodes: u32,
    fan_out: u32,
    count: u64,
    seen: BTreeSet<(NodeId, u64)>,
    fresh: Vec<Rumour<M>>,
}

impl<M: Value> Gossip<M> {
    /// For a group of `nodes` nodes.
    pub fn new(nodes: u32, fan_out: u32) -> Self {
        Gossip { nodes, fan_out, count: 0, seen: BTreeSet::new(), fresh: Vec::new() }
    }

    fn hear(&mut self, mut rumour: Rumour<M>, ctx: &mut Context<Self>) {
        rumour.path.push(ctx.me);
        if self.seen.insert((rumour.path[0], rumour.number)) {
            ctx.deliver(rumour.path[0], rumour.msg.clone());
            if self.fresh.is_empty() {
                ctx.set_timer((), 20 * MILLIS..40 * MILLIS);
            }
            self.fresh.push(rumour);
        }
    }
}

impl<M: Value> Layer for Gossip<M> {
    type Implements = BestEffortBroadcast<M>;
    type Uses = FairLossLink<Rumour<M>>;
    type Timer = ();
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        self.count += 1;
        self.hear(Rumour { msg, number: self.count, path: Vec::new() }, ctx);
    }

    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Rumour<M>>, ctx: &mut Context<Self>) {
        self.hear(msg, ctx);
    }

    fn on_timeout(&mut self, (): (), ctx: &mut Context<Self>) {
        for rumour in std::mem::take(&mut self.fresh) {
            let others = NodeId::all(self.nodes).filter(|node| !rumour.path.contains(node));
            let mut others: Vec<_> = others.collect();
            for _ in 0..self.fan_out.min(others.len() as u32) {
                let place = ctx.choose(others.len() as u32) as usize;
                ctx.send(others.swap_remove(place), rumour.clone());
            }
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
