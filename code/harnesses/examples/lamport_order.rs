// Tries total order broadcast by Lamport clocks on a FIFO broadcast.

#[path = "../../src/algorithms/broadcast/lamport_order.rs"]
mod lamport_order;

#[path = "shared/broadcasts.rs"]
mod broadcasts;

use broadcasts::in_turn;
use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::names::{A, B, C, D};
use distsys::layer::{MILLIS, NodeId, SECONDS};
use distsys::service::Broadcast;
use distsys::sim::{Delay, Fault, Network};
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
    Harness::new("Total order broadcast by Lamport clocks")
        .scenario("lamport-total-order")
        .guarantees(scenarios::broadcasts::guarantees::total())
        .runs(4, "only one node broadcasts, in a group of one to four", |seed| {
            nodes(1 + seed as u32, seed).with_requests(in_turn(&[NodeId(seed as u32)], 1, 1))
        })
        .runs(15, "B and C broadcast at the same time", |seed| {
            nodes(3, seed).with_requests(in_turn(&[B, C], 2, 0))
        })
        .runs(3, "A broadcasts the same message three times", |seed| {
            nodes(3, seed).with_requests(vec![(MILLIS, A, Broadcast { msg: "m".into() }); 3])
        })
        .runs(2, "B broadcasts four messages, and the link from A to C is slow", |seed| {
            let mut setup = nodes(3, seed).with_requests(in_turn(&[B], 4, 100));
            let slow = Network { delay: Delay::Fixed(SECONDS), ..Network::reliable() };
            setup.world.links_apart.insert((A, C), slow);
            setup
        })
        .runs(12, "three nodes broadcast three messages each, quickly or slowly", |seed| {
            nodes(3, seed).with_requests(in_turn(&[A, B, C], 9, seed))
        })
        .runs(4, "three nodes broadcast, and B pauses for five seconds", |seed| {
            let faults = vec![(8 * MILLIS, Fault::Pause(B)), (5 * SECONDS, Fault::Resume(B))];
            nodes(3, seed).with_requests(in_turn(&[A, B, C], 9, 4)).with_faults(faults)
        })
        .runs(6, "four nodes broadcast, and one of them crashes", |seed| {
            let crash = ((2 + 5 * seed) * MILLIS, Fault::Crash(NodeId(seed as u32 % 4)));
            nodes(4, seed).with_requests(in_turn(&[A, B, C, D], 8, 4)).with_faults(vec![crash])
        })
        .runs(1, "B broadcasts 40 messages at once", |seed| {
            nodes(2, seed).with_requests(in_turn(&[B], 40, 0))
        })
        .check();
}
