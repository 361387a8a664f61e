// Tries FIFO broadcast on a reliable broadcast that reorders messages.

#[path = "../../src/algorithms/broadcast/fifo.rs"]
mod fifo;

#[path = "shared/broadcasts.rs"]
mod broadcasts;

use broadcasts::in_turn;
use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::MILLIS;
use distsys::layer::names::{A, B};
use distsys::scenarios::definitions;
use distsys::service::Broadcast;
use distsys::*;

fn main() {
    let nodes = |n, seed| {
        Setup::over(ideal::reliable_broadcast(), seed, vec![fifo::Fifo::new(n); n as usize])
    };
    Harness::of(definitions::fifo_broadcast())
        .runs(10, "A broadcasts two messages", move |seed| {
            nodes(2, seed).with_requests(in_turn(&[A], 2, 1))
        })
        .runs(3, "A broadcasts the same message three times", move |seed| {
            nodes(3, seed).with_requests(vec![(MILLIS, A, Broadcast { msg: "m".into() }); 3])
        })
        .runs(1, "B broadcasts 40 messages at once", move |seed| {
            nodes(2, seed).with_requests(in_turn(&[B], 40, 0))
        })
        .drawn_runs(300, nodes)
        .check();
}
