// Tries eager reliable broadcast on a reliable link that reorders messages.

#[path = "../../src/algorithms/broadcast/eager.rs"]
mod eager;

#[path = "shared/broadcasts.rs"]
mod broadcasts;

use broadcasts::in_turn;
use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::MILLIS;
use distsys::layer::names::A;
use distsys::scenarios::definitions;
use distsys::service::Broadcast;
use distsys::*;

fn main() {
    let nodes =
        |n, seed| Setup::over(ideal::reliable_link(), seed, vec![eager::Eager::new(n); n as usize]);
    Harness::of(definitions::eager_reliable_broadcast())
        .runs(3, "A broadcasts one message to three nodes", move |seed| {
            nodes(3, seed).with_requests(in_turn(&[A], 1, 1))
        })
        .runs(3, "A broadcasts the same message three times", move |seed| {
            nodes(3, seed).with_requests(vec![(MILLIS, A, Broadcast { msg: "m".into() }); 3])
        })
        .drawn_runs(500, nodes)
        .check();
}
