// Tries FIFO broadcast on a reliable broadcast that reorders messages.

#[path = "../../src/algorithms/broadcast/fifo.rs"]
mod fifo;

#[path = "shared/broadcasts.rs"]
mod broadcasts;

use broadcasts::in_turn;
use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::names::{A, B, C, D};
use distsys::layer::{MILLIS, NodeId};
use distsys::service::Broadcast;
use distsys::sim::Fault;
use distsys::*;

fn main() {
    let nodes = |n, seed| {
        Setup::over(ideal::reliable_broadcast(), seed, vec![fifo::Fifo::new(n); n as usize])
    };
    Harness::new("FIFO broadcast")
        .scenario("fifo-broadcast")
        .guarantees(scenarios::broadcasts::guarantees::fifo())
        .runs(10, "A broadcasts two messages", move |seed| {
            nodes(2, seed).with_requests(in_turn(&[A], 2, 1))
        })
        .runs(3, "A broadcasts the same message three times", move |seed| {
            nodes(3, seed).with_requests(vec![(MILLIS, A, Broadcast { msg: "m".into() }); 3])
        })
        .runs(12, "three nodes broadcast three messages each, quickly or slowly", move |seed| {
            nodes(3, seed).with_requests(in_turn(&[A, B, C], 9, seed))
        })
        .runs(6, "four nodes broadcast, and one of them crashes", move |seed| {
            let crash = ((2 + 5 * seed) * MILLIS, Fault::Crash(NodeId(seed as u32 % 4)));
            nodes(4, seed).with_requests(in_turn(&[A, B, C, D], 8, 4)).with_faults(vec![crash])
        })
        .runs(1, "B broadcasts 40 messages at once", move |seed| {
            nodes(2, seed).with_requests(in_turn(&[B], 40, 0))
        })
        .check();
}
