// Tries quorums with read repair on a network that loses packets, with nodes that crash.

#[path = "../../src/algorithms/quorum/read_write.rs"]
mod read_write;

#[path = "../../src/algorithms/quorum/replica.rs"]
mod replica;

#[path = "shared/registers.rs"]
mod registers;

use distsys::harness::{Harness, Setup};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MILLIS, NodeId};
use distsys::sim::{Fault, Network, Rate};
use distsys::*;
use registers::{late_get, lossy, operations, restarts};

fn main() {
    let run = |n, seed, count, apart| {
        let replicas: Vec<_> = NodeId::all(n).collect();
        let node = read_write::Quorum::new(replicas, 100 * MILLIS).with_read_repair();
        Setup::new(seed, vec![node; n as usize]).with_requests(operations(n, seed, count, apart))
    };
    Harness::new("Read repair")
        .scenario("read-repair")
        .guarantees(scenarios::quorums::repair_guarantees())
        .runs(6, "three nodes, one operation at a time", move |seed| run(3, seed, 6, 100))
        .runs(20, "B is down at first, and then a node gets", move |seed| {
            let faults = vec![(0, Fault::Crash(B)), (200 * MILLIS, Fault::Recover(B))];
            run(3, seed, 3, 5).with_faults(faults).with_requests(late_get(NodeId(seed as u32 % 3)))
        })
        .runs(3, "one of three nodes is down", move |seed| {
            run(3, seed, 8, 30).with_faults(vec![(0, Fault::Crash(C))])
        })
        .scripted(
            12,
            "B and C crash while they handle A's set, and then A gets",
            move |seed| {
                let crash = |node| {
                    vec![(MILLIS, Fault::CrashWithin(node, 1)), (50 * MILLIS, Fault::Recover(node))]
                };
                run(3, seed, 1, 0)
                    .with_faults(crash(B))
                    .with_faults(crash(C))
                    .with_requests(late_get(A))
            },
            registers::two_crash_on_receipt,
        )
        .runs(60, "A sets and later gets, while packets are lost and duplicated", move |seed| {
            let network = Network { duplication: Rate::percent(100), ..lossy() };
            run(3, seed, 1, 0).with_requests(late_get(A)).with_network(network)
        })
        .runs(40, "one to five nodes and many operations on the same network", move |seed| {
            run(1 + seed as u32 % 5, seed, 16, 2 + seed).with_network(lossy())
        })
        .runs(20, "three nodes crash and recover", move |seed| {
            run(3, seed, 20, 35).with_network(lossy()).with_faults(restarts(seed))
        })
        .check();
}
