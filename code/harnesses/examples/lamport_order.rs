// Tries total order broadcast by Lamport clocks on a FIFO broadcast.

#[path = "../../src/algorithms/broadcast/lamport_order.rs"]
mod lamport_order;

#[path = "shared/broadcasts.rs"]
mod broadcasts;

use broadcasts::in_turn;
use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MILLIS, NodeId};
use distsys::scenarios::definitions;
use distsys::service::Broadcast;
use distsys::*;

/// Creates a run of `n` nodes.
fn nodes(
    n: u32,
    seed: u64,
) -> Setup<impl sim::Node<Implements = service::FifoTotalOrderBroadcast<String>>> {
    Setup::over(
        ideal::fifo_broadcast(),
        seed,
        vec![lamport_order::LamportOrder::new(n); n as usize],
    )
}

fn main() {
    Harness::of(definitions::lamport_total_order())
        .runs(4, "only one node broadcasts, in a group of one to four", |seed| {
            nodes(1 + seed as u32, seed).with_requests(in_turn(&[NodeId(seed as u32)], 1, 1))
        })
        .runs(15, "B and C broadcast at the same time", |seed| {
            nodes(3, seed).with_requests(in_turn(&[B, C], 2, 0))
        })
        .runs(3, "A broadcasts the same message three times", |seed| {
            nodes(3, seed).with_requests(vec![(MILLIS, A, Broadcast { msg: "m".into() }); 3])
        })
        .runs(1, "B broadcasts 40 messages at once", |seed| {
            nodes(2, seed).with_requests(in_turn(&[B], 40, 0))
        })
        .drawn_runs(150, nodes)
        .check();
}
