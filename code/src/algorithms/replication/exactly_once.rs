//! # A replicated object whose clients may retry
//!
//! **Implements** [`Operations`]. **Uses** [`TotalOrderBroadcast`].
//!
//! **Model**: that of the broadcast; crash-recovery with stable storage, if the broadcast
//! survives that. A client numbers its operations in rising order, and has fewer than [`REMEMBERED`] of them open.
//!
//! **Guarantees**: linearizability (`registers::linearizable`), in which all attempts with one [`OpId`] are one
//! operation; and termination (`registers::termination`), as far as the broadcast goes on. For an object that is no
//! register, use `Algorithm::linearizable`.
//!
//! **How it works**: as a [replicated object](super::object), whose state also has each client's latest
//! operations with their results. A retry, at any replica, gets that result and changes nothing. An operation that is older
//! than these, or that reuses the number of another, has no effect and no result: [`Layer::refusal`] says why.
//! An operation of the client [`NO_SESSION`] is always carried out.
//!
//! **Source**: notes, section 5.1; Ongaro's dissertation (2014), section 6.3.
//!
//! **Departures**: clients do not register, and their sessions never expire.

use crate::layer::*;
use crate::service::*;
use std::collections::BTreeMap;

/// An operation is remembered until one of the same client has taken effect whose number is higher by this much.
pub const REMEMBERED: u64 = 16;

/// The client of the operations that are never retried. Each is carried out whenever it is delivered, and none is
/// remembered, so their numbers need only differ from each other at the node that is asked.
pub const NO_SESSION: u32 = u32::MAX;

/// A replica of an object with the sessions of its clients. All of it is on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ExactlyOnce<O: Object> {
    object: O,
    /// The latest operations of each client, with their results.
    done: BTreeMap<OpId, (O::Change, O::Return)>,
}

impl<O: Object> ExactlyOnce<O> {
    /// Makes a replica of the object as it is at first.
    pub fn new() -> Self {
        Self::default()
    }

    /// The object, as this node knows it.
    pub const fn object(&self) -> &O {
        &self.object
    }

    /// Returns the operations of a client that it remembers, from the oldest to the newest.
    fn session(&self, client: u32) -> impl DoubleEndedIterator<Item = OpId> {
        let all = OpId { client, number: 0 }..=OpId { client, number: u64::MAX };
        self.done.range(all).map(|(op, _)| *op)
    }

    fn is_too_old(&self, op: OpId) -> bool {
        self.session(op.client)
            .next_back()
            .is_some_and(|it| it.number.saturating_sub(op.number) >= REMEMBERED)
    }
}

impl<O: Object> Default for ExactlyOnce<O> {
    fn default() -> Self {
        ExactlyOnce { object: O::default(), done: BTreeMap::new() }
    }
}

impl<O: Object> Stable for ExactlyOnce<O> {
    type Change = (OpId, O::Change);

    fn apply(&mut self, (op, call): Self::Change) {
        let result = self.object.call(&call);
        if op.client == NO_SESSION {
            return;
        }
        self.done.insert(op, (call, result));
        let forgotten: Vec<_> = self.session(op.client).filter(|it| self.is_too_old(*it)).collect();
        for op in forgotten {
            self.done.remove(&op);
        }
    }
}

impl<O: Object> Layer for ExactlyOnce<O> {
    type Implements = Operations<O>;
    type Uses = TotalOrderBroadcast<Option<(OpId, O::Change)>>;
    type Timer = NoTimer;
    type Stable = Self;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);
    const RECOGNISES_RETRIES: bool = true;

    /// A client asks for an operation, perhaps not for the first time.
    fn on_request(&mut self, Invoke { op, call }: Invoke<O::Change>, ctx: &mut Context<Self>) {
        ctx.broadcast(Some((op, call)));
    }

    /// An attempt is delivered. Only the first one is carried out.
    fn on_receive(
        &mut self,
        Deliver { from, msg }: Deliver<Option<(OpId, O::Change)>>,
        ctx: &mut Context<Self>,
    ) {
        let Some((op, call)) = msg else { return };
        if op.client == NO_SESSION {
            let result = self.object.call(&call);
            ctx.store((op, call));
            if from == ctx.me {
                ctx.indicate(Return { op, result });
            }
            return;
        }
        if !self.done.contains_key(&op) && !self.is_too_old(op) {
            self.apply((op, call.clone()));
            ctx.store((op, call.clone()));
        }
        if let Some((first, result)) = self.done.get(&op)
            && *first == call
            && from == ctx.me
        {
            ctx.indicate(Return { op, result: result.clone() });
        }
    }

    fn refusal(&self, Invoke { op, call }: &Invoke<O::Change>) -> Option<Refusal> {
        match self.done.get(op) {
            Some((first, _)) => (first != call).then_some(Refusal::NameTaken),
            None => self.is_too_old(*op).then_some(Refusal::TooOld),
        }
    }

    /// The replica has its object and its sessions again.
    fn on_recovery(_: Self, stored: Self, _: &mut Context<Self>) -> Self {
        stored
    }
}
