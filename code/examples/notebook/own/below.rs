//! The links and broadcasts of [`distsys::prelude`], at their released paths in this crate.
//!
//! These are functions and not re-exports, because cargo-semver-checks cannot follow a re-export into another crate.

use distsys::layer::Value;
use distsys::service;
use distsys::sim::Node;

macro_rules! forward {
    ($($name:ident: $service:ident,)*) => {$(
        #[doc = concat!("See [`distsys::prelude::", stringify!($name), "`].")]
        pub fn $name<M: Value>(n: u32) -> impl Node<Implements = service::$service<M>> {
            distsys::prelude::$name(n)
        }
    )*};
}

forward! {
    network: FairLossLink,
    reliable_links: ReliableLink,
    fifo_links: FifoLink,
    reliable_broadcast: ReliableBroadcast,
    fifo_broadcast: FifoBroadcast,
    causal_broadcast: CausalBroadcast,
    total_order_broadcast: FifoTotalOrderBroadcast,
    raft_broadcast: FifoTotalOrderBroadcast,
}
