//! Causal broadcast without vectors: each message names its direct predecessors, as a commit names its parents.
//! It was written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::service::{Broadcast, CausalBroadcast, Deliver, ReliableBroadcast};
use std::collections::BTreeSet;

type Name = (NodeId, u64);

/// A message with its name, and the names of its direct predecessors.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Post<M> {
    name: Name,
    parents: Vec<Name>,
    msg: M,
}

/// One member of the group.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Causal<M> {
    count: u64,
    /// This node's last message, and those that it has delivered since.
    heads: Vec<Name>,
    delivered: BTreeSet<Name>,
    waiting: Vec<Post<M>>,
}

impl<M> Causal<M> {
    /// For a group of any size.
    pub fn new(_: u32) -> Self {
        Causal { count: 0, heads: Vec::new(), delivered: BTreeSet::new(), waiting: Vec::new() }
    }

    fn is_ready(&self, post: &Post<M>) -> bool {
        post.parents.iter().all(|parent| self.delivered.contains(parent))
    }
}

impl<M: Value> Layer for Causal<M> {
    type Implements = CausalBroadcast<M>;
    type Uses = ReliableBroadcast<Post<M>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        self.count += 1;
        let name = (ctx.me, self.count);
        ctx.broadcast(Post { name, parents: std::mem::replace(&mut self.heads, vec![name]), msg });
    }

    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Post<M>>, ctx: &mut Context<Self>) {
        self.waiting.push(msg);
        while let Some(place) = self.waiting.iter().position(|post| self.is_ready(post)) {
            let Post { name, msg, .. } = self.waiting.swap_remove(place);
            self.delivered.insert(name);
            self.heads.push(name);
            ctx.deliver(name.0, msg);
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
