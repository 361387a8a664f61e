// Tries eager reliable broadcast on a reliable link that reorders messages.

#[path = "../../src/algorithms/broadcast/eager.rs"]
mod eager;

#[path = "shared/broadcasts.rs"]
mod broadcasts;

use broadcasts::in_turn;
use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::MILLIS;
use distsys::layer::names::{A, B, C};
use distsys::service::Broadcast;
use distsys::sim::Fault;
use distsys::*;

fn main() {
    let nodes =
        |n, seed| Setup::over(ideal::reliable_link(), seed, vec![eager::Eager::new(n); n as usize]);
    Harness::new("Eager reliable broadcast")
        .scenario("eager-reliable-broadcast")
        .guarantees(scenarios::broadcasts::guarantees::reliable())
        .runs(3, "A broadcasts one message to three nodes", move |seed| {
            nodes(3, seed).with_requests(in_turn(&[A], 1, 1))
        })
        .runs(5, "A crashes in the middle of a broadcast", move |seed| {
            let crash = (MILLIS / 2, Fault::CrashWithin(A, seed as u32));
            nodes(4, seed).with_requests(in_turn(&[A, B], 2, 1)).with_faults(vec![crash])
        })
        .runs(16, "A crashes while it broadcasts, and B as soon as it acts", move |seed| {
            let faults = vec![
                (MILLIS / 2, Fault::CrashWithin(A, seed as u32 / 4)),
                (MILLIS / 2, Fault::CrashWithin(B, seed as u32 % 4)),
            ];
            nodes(4, seed).with_requests(in_turn(&[A], 1, 1)).with_faults(faults)
        })
        .runs(3, "A broadcasts the same message three times", move |seed| {
            nodes(3, seed).with_requests(vec![(MILLIS, A, Broadcast { msg: "m".into() }); 3])
        })
        .runs(12, "three nodes broadcast three messages each, quickly or slowly", move |seed| {
            nodes(3, seed).with_requests(in_turn(&[A, B, C], 9, seed))
        })
        .check();
}
