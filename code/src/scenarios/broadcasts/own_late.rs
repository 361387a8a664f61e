//! Reliable broadcast that delivers a node's own messages late and out of order.

use contract::layer::*;
use contract::service::{Broadcast, Deliver, ReliableBroadcast};
use std::collections::BTreeMap;

/// Delays a node's own messages, each for a different time.
///
/// Reliable broadcast guarantees that a node delivers its own messages, but not when. Algorithms
/// that assume more fail over this layer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OwnLate<M> {
    late: bool,
    next: u64,
    own: BTreeMap<u64, M>,
}

impl<M> OwnLate<M> {
    /// Creates the layer. Unless `late` is set, it delivers all messages at once.
    pub const fn new(late: bool) -> Self {
        OwnLate { late, next: 0, own: BTreeMap::new() }
    }
}

/// Timer for the delivery of one of the node's own messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Own(pub u64);

/// Returns the label of a record.
pub(super) fn short_label(text: &str) -> String {
    figures::label::label_by(text, &|value| value.inside("Own").map(|_| "own message".to_string()))
}

impl<M: Value> Layer for OwnLate<M> {
    type Implements = ReliableBroadcast<M>;
    type Uses = ReliableBroadcast<M>;
    type Timer = Own;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, request: Broadcast<M>, ctx: &mut Context<Self>) {
        ctx.request(request);
    }

    /// Delays the message if it is the node's own; delivers it at once otherwise.
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<M>, ctx: &mut Context<Self>) {
        if from == ctx.me && self.late {
            self.own.insert(self.next, msg);
            ctx.set_timer(Own(self.next), MILLIS..30 * MILLIS);
            self.next += 1;
        } else {
            ctx.deliver(from, msg);
        }
    }

    /// Delivers a delayed message.
    fn on_timeout(&mut self, Own(number): Own, ctx: &mut Context<Self>) {
        if let Some(msg) = self.own.remove(&number) {
            ctx.deliver(ctx.me, msg);
        }
    }

    /// Crash-stop: a node that recovers starts anew.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
