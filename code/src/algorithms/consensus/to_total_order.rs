//! # Total order broadcast, made of consensus
//!
//! **Implements** [`FifoTotalOrderBroadcast`]. **Uses** [`Consensus`], an instance for
//! each position in the order.
//!
//! **Model**: asynchronous, crash-stop; it needs no more than the consensus below it.
//!
//! **Guarantees**: all that total order broadcast guarantees: same order
//! (`total_order::same_order`), prefix (`total_order::prefix`), no creation
//! (`reliable_broadcast::no_creation`), no duplication (`reliable_broadcast::no_duplication`),
//! validity (`reliable_broadcast::validity`) and agreement (`total_order::agreement`), the last
//! two as far as the consensus below goes on deciding; and FIFO order (`fifo_broadcast::order`).
//!
//! **How it works**: which message is the first, which the second, and so on, is decided
//! one after the other. A node that has something to broadcast proposes it for the next
//! position. If another message is decided there, it proposes its own again for the
//! position after that.
//!
//! **Source**: notes, section 6.1 (A23).
//!
//! **Departures**: the notes do not say what becomes of a message that lost; it is
//! proposed again. Messages carry their sender and a number, since two nodes may
//! broadcast the same text. A node proposes one message at a time, so FIFO order comes
//! for nothing.

/*
ANCHOR: pseudocode
initially
    next ← 1                      -- the position to be delivered next
    proposed ← 0                  -- the last position that I proposed for
    decided ← {}                  -- decisions by position, until delivered
    waiting ← []                  -- own proposals that have not won yet
    number ← 0

on request to broadcast msg
    append (me, number, msg) to waiting
    number ← number + 1
    propose()

on deciding value in instance
    decided[instance] ← value
    while decided[next] exists
        winner ← decided[next], which is removed from decided
        if winner is the first proposal in waiting
            remove it from waiting
        deliver winner.msg from winner.sender
        next ← next + 1
    propose()

function propose()
    if proposed < next and waiting is not empty
        proposed ← next
        propose the first of waiting in consensus instance next
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::service::{Broadcast, Consensus, Decide, FifoTotalOrderBroadcast, Instance, Propose};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, VecDeque};

/// A message that is proposed for a position.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Proposal<M> {
    /// The node that broadcast it.
    pub sender: NodeId,
    /// Its number at that node.
    pub number: u64,
    /// The message.
    pub msg: M,
}

/// Total order broadcast from consensus: one decision for each position.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ToTotalOrder<M> {
    /// The position of the message that is delivered next.
    next: Instance,
    /// The last position for which this node has proposed a message.
    proposed: Instance,
    /// The decisions for later positions.
    decided: BTreeMap<Instance, Proposal<M>>,
    /// The node's own messages that have no position yet, and how many it has had.
    waiting: VecDeque<Proposal<M>>,
    number: u64,
}

impl<M> ToTotalOrder<M> {
    /// Nothing is delivered yet.
    pub const fn new() -> Self {
        ToTotalOrder {
            next: 1,
            proposed: 0,
            decided: BTreeMap::new(),
            waiting: VecDeque::new(),
            number: 0,
        }
    }
}

impl<M> Default for ToTotalOrder<M> {
    fn default() -> Self {
        Self::new()
    }
}

impl<M: Value> Layer for ToTotalOrder<M> {
    type Implements = FifoTotalOrderBroadcast<M>;
    type Uses = Consensus<Proposal<M>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: handlers
    // ANCHOR: beside on request to broadcast
    /// The application broadcasts a message, which waits until it gets a position.
    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        self.waiting.push_back(Proposal { sender: ctx.me, number: self.number, msg });
        self.number += 1;
        self.propose(ctx);
    }

    // ANCHOR: beside on deciding value
    /// A position is decided: delivers every message whose turn has come, and then proposes this
    /// node's oldest message that has no position yet.
    fn on_receive(&mut self, decision: Decide<Proposal<M>>, ctx: &mut Context<Self>) {
        self.decided.insert(decision.instance, decision.value);
        while let Some(winner) = self.decided.remove(&self.next) {
            if self.waiting.front() == Some(&winner) {
                self.waiting.pop_front();
            }
            ctx.deliver(winner.sender, winner.msg);
            self.next += 1;
        }
        self.propose(ctx);
    }
    // ANCHOR_END: handlers

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

// ANCHOR: propose
impl<M: Value> ToTotalOrder<M> {
    // ANCHOR: beside function propose
    /// Proposes the oldest waiting message for the next position, but only once.
    fn propose(&mut self, ctx: &mut Context<Self>) {
        if self.proposed < self.next
            && let Some(value) = self.waiting.front().cloned()
        {
            self.proposed = self.next;
            ctx.request(Propose { instance: self.next, value });
        }
    }
}
// ANCHOR_END: propose
