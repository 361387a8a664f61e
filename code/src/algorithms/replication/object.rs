//! # A replicated object that survives crashes
//!
//! **Implements** [`Operations`]. **Uses** [`TotalOrderBroadcast`].
//!
//! **Model**: that of the broadcast; crash-recovery with stable storage, if the broadcast
//! survives that.
//!
//! **Guarantees**: linearizability (`linearizable`), also through crashes; and an operation
//! returns, as far as the broadcast goes on and its node does not crash.
//!
//! **How it works**: as [compare-and-swap](super::compare_and_swap): every operation is
//! broadcast in total order, carried out by all replicas when it is delivered, and returned by
//! the one that was asked. The replica is on stable storage. The broadcast notes that it delivers
//! something before it does, and the replica stores the operation before it returns: so both are
//! one step, and on disk together or not at all.
//!
//! **Source**: notes, sections 5.3 (A21) and 7.2 (A30); Schneider (1990).
//!
//! **Departures**: the notes leave open how a replica survives a crash. A message may be
//! `None`: what a new leader broadcasts so that what came before it is committed.

use crate::layer::*;
use crate::service::*;

/// A replica of an object, which is on stable storage.
///
/// It carries out every request, so **a retry takes effect twice**, even with the same [`OpId`]. If clients retry, use
/// [`ExactlyOnce`](super::ExactlyOnce) in its place.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ReplicatedObject<O> {
    object: O,
}

impl<O: Object> ReplicatedObject<O> {
    /// As the object is at first.
    #[expect(clippy::new_without_default, reason = "layers are built with `new`")]
    pub fn new() -> Self {
        ReplicatedObject { object: O::default() }
    }
    /// The object, as this node knows it.
    pub const fn object(&self) -> &O {
        &self.object
    }
}

impl<O: Object> Layer for ReplicatedObject<O> {
    type Implements = Operations<O>;
    type Uses = TotalOrderBroadcast<Option<(OpId, O::Change)>>;
    type Timer = NoTimer;
    type Stable = O;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    /// A client asks for an operation, which is carried out at its place in the total order.
    fn on_request(&mut self, Invoke { op, call }: Invoke<O::Change>, ctx: &mut Context<Self>) {
        ctx.broadcast(Some((op, call)));
    }

    /// An operation is delivered, to all replicas; one of them was asked for it.
    fn on_receive(
        &mut self,
        Deliver { from, msg }: Deliver<Option<(OpId, O::Change)>>,
        ctx: &mut Context<Self>,
    ) {
        let Some((op, call)) = msg else { return };
        let result = self.object.call(&call);
        ctx.store(call);
        if from == ctx.me {
            ctx.indicate(Return { op, result });
        }
    }

    /// The replica has its old state again, because every delivered update is on stable storage.
    fn on_recovery(_: Self, object: O, _: &mut Context<Self>) -> Self {
        ReplicatedObject { object }
    }
}
