// Tries gossip on a network that may lose and duplicate packets.

#[path = "../../src/algorithms/broadcast/gossip.rs"]
mod gossip;

#[path = "shared/broadcasts.rs"]
mod broadcasts;

use broadcasts::in_turn;
use distsys::harness::{Harness, Setup};
use distsys::layer::MILLIS;
use distsys::layer::names::A;
use distsys::scenarios::definitions;
use distsys::service::Broadcast;
use distsys::*;

const FAN_OUT: usize = 2;

fn main() {
    let nodes =
        |n, seed| Setup::new(seed, vec![gossip::Gossip::new(n, FAN_OUT as u32); n as usize]);
    Harness::of(definitions::gossip(FAN_OUT))
        .runs(30, "A broadcasts one message to between two and seven nodes", move |seed| {
            nodes(2 + seed as u32 % 6, seed).with_requests(in_turn(&[A], 1, 1))
        })
        .runs(3, "A broadcasts the same message three times", move |seed| {
            nodes(3, seed).with_requests(vec![(MILLIS, A, Broadcast { msg: "m".into() }); 3])
        })
        .drawn_runs(150, nodes)
        .check();
}
