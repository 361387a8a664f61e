//! The links and broadcasts of [`distsys::prelude`], at their released paths in this crate.
//!
//! These are functions and not re-exports, because cargo-semver-checks cannot follow a re-export into another crate.
//! Nor does a macro write them, because the map of the sources would not see which algorithms they use.

use distsys::layer::Value;
use distsys::service;
use distsys::sim::Node;

/// See [`distsys::prelude::network`].
pub fn network<M: Value>(n: u32) -> impl Node<Implements = service::FairLossLink<M>> {
    distsys::prelude::network(n)
}

/// See [`distsys::prelude::reliable_links`].
pub fn reliable_links<M: Value>(n: u32) -> impl Node<Implements = service::ReliableLink<M>> {
    distsys::prelude::reliable_links(n)
}

/// See [`distsys::prelude::fifo_links`].
pub fn fifo_links<M: Value>(n: u32) -> impl Node<Implements = service::FifoLink<M>> {
    distsys::prelude::fifo_links(n)
}

/// See [`distsys::prelude::reliable_broadcast`].
pub fn reliable_broadcast<M: Value>(
    n: u32,
) -> impl Node<Implements = service::ReliableBroadcast<M>> {
    distsys::prelude::reliable_broadcast(n)
}

/// See [`distsys::prelude::fifo_broadcast`].
pub fn fifo_broadcast<M: Value>(n: u32) -> impl Node<Implements = service::FifoBroadcast<M>> {
    distsys::prelude::fifo_broadcast(n)
}

/// See [`distsys::prelude::causal_broadcast`].
pub fn causal_broadcast<M: Value>(n: u32) -> impl Node<Implements = service::CausalBroadcast<M>> {
    distsys::prelude::causal_broadcast(n)
}

/// See [`distsys::prelude::total_order_broadcast`].
pub fn total_order_broadcast<M: Value>(
    n: u32,
) -> impl Node<Implements = service::FifoTotalOrderBroadcast<M>> {
    distsys::prelude::total_order_broadcast(n)
}

/// See [`distsys::prelude::raft_broadcast`].
pub fn raft_broadcast<M: Value>(
    n: u32,
) -> impl Node<Implements = service::FifoTotalOrderBroadcast<M>> {
    distsys::prelude::raft_broadcast(n)
}
