//! # Linearizable compare-and-swap
//!
//! **Implements** [`SwapRegisters`]. **Uses** [`TotalOrderBroadcast`].
//!
//! **Model**: that of the broadcast.
//!
//! **Guarantees**: linearizability (`registers::linearizable`); and termination
//! (`registers::termination_without_crash`), as long as the broadcast delivers.
//!
//! **How it works**: a node broadcasts every operation in total order, including gets. All
//! replicas carry it out when it is delivered, and the node that was asked for it returns the
//! result. All replicas deliver the same operations in the same order, so a swap succeeds at
//! all of them or at none.
//!
//! **Source**: notes, section 7.2 (A30).
//!
//! **Departures**: the notes show get and compare-and-swap, and say that set is similar. Here
//! are all three.

/*
ANCHOR: pseudocode
initially
    local_state[key] ← none, for every key

on request to perform call, as a new operation op
    broadcast (op, call) by total order broadcast

on delivering (op, call) from sender by total order broadcast
    if call is Get(key)
        result ← local_state[key]
    else if call is Set(key, value)
        local_state[key] ← value
        result ← done
    else if call is Cas(key, old, new)
        result ← (local_state[key] = old)
        if result
            local_state[key] ← new
    if sender = me
        finish op, returning result
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::service::*;
use std::collections::BTreeMap;

/// Registers with compare-and-swap. All replicas carry out all operations in the same order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CompareAndSwap<V> {
    local_state: BTreeMap<Key, V>,
}

impl<V> CompareAndSwap<V> {
    /// Makes a node whose registers are empty.
    #[expect(clippy::new_without_default, reason = "layers are built with `new`")]
    pub const fn new() -> Self {
        CompareAndSwap { local_state: BTreeMap::new() }
    }
}

impl<V: Value> Layer for CompareAndSwap<V> {
    type Implements = SwapRegisters<V>;
    type Uses = TotalOrderBroadcast<(OpId, SwapOp<V>)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: handlers
    // ANCHOR: beside on request to perform
    /// The application asks for an operation, and the node broadcasts it.
    fn on_request(&mut self, Invoke { op, call }: Invoke<SwapOp<V>>, ctx: &mut Context<Self>) {
        ctx.broadcast((op, call));
    }

    // ANCHOR: beside on delivering (op, call)
    /// Every replica carries out the operation. The one that was asked for it returns the result.
    fn on_receive(
        &mut self,
        Deliver { from, msg: (op, call) }: Deliver<(OpId, SwapOp<V>)>,
        ctx: &mut Context<Self>,
    ) {
        let result = match call {
            SwapOp::Get(key) => SwapResult::Got(self.local_state.get(&key).cloned()),
            SwapOp::Set(key, value) => {
                self.local_state.insert(key, value);
                SwapResult::Done
            }
            SwapOp::Cas { key, old, new } => {
                let success = self.local_state.get(&key) == old.as_ref();
                if success {
                    self.local_state.insert(key, new);
                }
                SwapResult::Swapped(success)
            }
        };
        if from == ctx.me {
            ctx.indicate(Return { op, result });
        }
    }
    // ANCHOR_END: handlers

    /// Crash-stop: a node that recovers is a new node.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
