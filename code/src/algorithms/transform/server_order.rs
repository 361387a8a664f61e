//! # Operational transformation
//!
//! **Implements** [`SharedText`]. **Uses** [`FifoTotalOrderBroadcast`].
//!
//! **Model**: asynchronous, crash-stop; no node crashes.
//!
//! **Guarantees**: convergence (`shared_text::convergence_without_crash`), if no node
//! crashes: in the end, all nodes show the same text; own edits (`shared_text::own_edits`):
//! an edit does at once what its user asked for, at the node of this user.
//!
//! **How it works**: a node applies its own edits at once, and broadcasts them in total
//! order. When an edit is delivered, the node first transforms it past all edits that its
//! author had not seen. The result fits the text that consists of all edits delivered so far.
//! Then the node transforms it past its own edits that have not been delivered yet.
//!
//! **Source**: notes, section 8.1 (A34), slide "Operational transformation"; Nichols et al.
//! 1995 (Jupiter), with total order broadcast in place of its server.
//!
//! **Departures**: the lecture leaves out the details. For each other node, a node stores the
//! edits that have not been delivered there, as Jupiter's server does for each client. This
//! list is the lecture's history of operations.

/*
ANCHOR: pseudocode
initially
    text ← []
    pending ← []          -- my edits that have not been delivered yet
    news ← 0              -- others' edits delivered since my last edit
    unseen[j] ← [] for every node j       -- edits that j may not have seen

on request to make the edit op
    apply op to text
    append op to pending
    broadcast Edited(op, news) by FIFO-total order broadcast
    news ← 0

on delivering Edited(op, k) from sender by FIFO-total order broadcast
    remove the first k edits from unseen[sender]  -- it had seen those
    rewrite(op, unseen[sender])
    append op to unseen[j] for every node j ≠ sender
    if sender = me
        remove the first edit from pending
    else
        news ← news + 1
        rewrite(op, pending)
        apply op to text

function rewrite(op, others)      -- changes both of its arguments
    for each other in others
        (op, other) ← (transform(op, other), transform(other, op))
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::service::{Deliver, Edit, FifoTotalOrderBroadcast, SharedText, Shows};
use crate::transform::{Operation, transform};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// An edit, with its place in the text that its author showed at that time.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Edited {
    op: Operation,
    /// How many edits of other nodes were delivered to its author since the author's last edit.
    news: u64,
}

/// Operational transformation with the same order of edits at all nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ServerOrder {
    /// The text that this node shows.
    text: Vec<char>,
    /// The node's own edits that the broadcast has not delivered yet.
    pending: VecDeque<Operation>,
    /// How many edits of other nodes were delivered since its own last edit.
    news: u64,
    /// For each node, the edits that it had not seen when it made its last edit. They have been
    /// transformed to come after that edit.
    unseen: PerNode<VecDeque<Operation>>,
}

impl ServerOrder {
    /// Makes an empty text for a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        ServerOrder::holding(n, "")
    }
    /// Makes a node with this text for a system of `n` nodes.
    pub fn holding(n: u32, text: &str) -> Self {
        let (text, pending) = (text.chars().collect(), VecDeque::new());
        ServerOrder { text, pending, news: 0, unseen: PerNode::new(n, VecDeque::new()) }
    }
    /// Returns the text.
    pub fn text(&self) -> String {
        self.text.iter().collect()
    }
}

impl Layer for ServerOrder {
    type Implements = SharedText;
    type Uses = FifoTotalOrderBroadcast<Edited>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: request
    // ANCHOR: beside on request to make
    /// A node applies its own edits at once.
    fn on_request(&mut self, edit: Edit, ctx: &mut Context<Self>) {
        let op = match edit {
            Edit::Insert { index, value } if index <= self.text.len() as u64 => {
                Operation::Insert(index as usize, value, ctx.me)
            }
            Edit::Delete { index } if index < self.text.len() as u64 => {
                Operation::Delete(index as usize)
            }
            _ => return,
        };
        self.show(op, ctx);
        self.pending.push_back(op);
        ctx.broadcast(Edited { op, news: self.news });
        self.news = 0;
    }
    // ANCHOR_END: request

    // ANCHOR: receive
    // ANCHOR: beside on delivering Edited
    /// The broadcast delivers the next edit, in the same order at all nodes.
    fn on_receive(
        &mut self,
        Deliver { from, msg: Edited { mut op, news } }: Deliver<Edited>,
        ctx: &mut Context<Self>,
    ) {
        // Transform it past the edits that its author had not seen.
        for _ in 0..news {
            self.unseen[from].pop_front();
        }
        rewrite(&mut op, &mut self.unseen[from]);
        for node in self.unseen.nodes().filter(|&node| node != from) {
            self.unseen[node].push_back(op);
        }
        if from == ctx.me {
            self.pending.pop_front();
        } else {
            self.news += 1;
            rewrite(&mut op, &mut self.pending);
            self.show(op, ctx);
        }
    }
    // ANCHOR_END: receive

    /// Crash-stop: a node that recovers is a new node.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

impl ServerOrder {
    /// Applies an edit to the text, and shows the result.
    fn show(&mut self, op: Operation, ctx: &mut Context<Self>) {
        op.apply(&mut self.text);
        ctx.indicate(Shows { text: self.text() });
    }
}

// ANCHOR: rewrite
// ANCHOR: beside function rewrite
/// Transforms `op` past each of the `others`, and each of them past `op`.
fn rewrite(op: &mut Operation, others: &mut VecDeque<Operation>) {
    for other in others {
        (*op, *other) = (transform(*op, *other), transform(*other, *op));
    }
}
// ANCHOR_END: rewrite
