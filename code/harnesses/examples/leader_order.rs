// Tries total order broadcast with A as the leader, on a FIFO link and a FIFO broadcast.

#[path = "../../src/algorithms/broadcast/leader.rs"]
mod leader;

#[path = "shared/broadcasts.rs"]
mod broadcasts;

use broadcasts::in_turn;
use distsys::beside::Beside;
use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::names::{A, B, C};
use distsys::layer::{Layer, MILLIS, NodeId};
use distsys::scenarios::definitions;
use distsys::service::Broadcast;
use distsys::*;

fn main() {
    let nodes = |n, seed| {
        let below = Beside::new(ideal::fifo_link(), ideal::fifo_broadcast().among(n));
        let nodes = vec![leader::Leader::new(A).over(below); n as usize];
        Setup::described(seed, nodes, |node| format!("{:?}", node.upper))
            .with_order(ideal::Order::Fifo)
    };
    Harness::of(definitions::leader_total_order())
        .runs(4, "only one node broadcasts, in a group of one to four", move |seed| {
            nodes(1 + seed as u32, seed).with_requests(in_turn(&[NodeId(seed as u32)], 1, 1))
        })
        .runs(15, "B and C broadcast at the same time", move |seed| {
            nodes(3, seed).with_requests(in_turn(&[B, C], 2, 0))
        })
        .runs(3, "A broadcasts the same message three times", move |seed| {
            nodes(3, seed).with_requests(vec![(MILLIS, A, Broadcast { msg: "m".into() }); 3])
        })
        .runs(1, "B broadcasts 40 messages at once", move |seed| {
            nodes(2, seed).with_requests(in_turn(&[B], 40, 0))
        })
        .drawn_runs(150, nodes)
        .check();
}
