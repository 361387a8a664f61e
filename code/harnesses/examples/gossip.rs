// Tries gossip on a network that may lose and duplicate packets.

#[path = "../../src/algorithms/broadcast/gossip.rs"]
mod gossip;

#[path = "shared/broadcasts.rs"]
mod broadcasts;

use broadcasts::in_turn;
use distsys::harness::{Harness, Setup};
use distsys::layer::MILLIS;
use distsys::layer::names::{A, B, C};
use distsys::service::Broadcast;
use distsys::sim::{Fault, Network};
use distsys::*;

const FAN_OUT: usize = 2;

fn main() {
    let nodes =
        |n, seed| Setup::new(seed, vec![gossip::Gossip::new(n, FAN_OUT as u32); n as usize]);
    Harness::new("Gossip")
        .scenario("gossip")
        .guarantees(scenarios::broadcasts::guarantees::gossip_to::<FAN_OUT>())
        .runs(30, "A broadcasts one message to between two and seven nodes", move |seed| {
            nodes(2 + seed as u32 % 6, seed).with_requests(in_turn(&[A], 1, 1))
        })
        .runs(3, "A broadcasts the same message three times", move |seed| {
            nodes(3, seed).with_requests(vec![(MILLIS, A, Broadcast { msg: "m".into() }); 3])
        })
        .runs(5, "A crashes in the middle of a broadcast", move |seed| {
            let crash = (MILLIS / 2, Fault::CrashWithin(A, seed as u32));
            nodes(4, seed).with_requests(in_turn(&[A, B], 2, 1)).with_faults(vec![crash])
        })
        .runs(
            10,
            "three of six nodes broadcast, and packets are lost and duplicated",
            move |seed| {
                nodes(6, seed)
                    .with_requests(in_turn(&[A, B, C], 6, seed))
                    .with_network(Network::fair_loss())
            },
        )
        .check();
}
