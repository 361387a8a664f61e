// Tries ABD with many writers on a network that loses packets, with nodes that crash.

#[path = "../../src/algorithms/quorum/abd_multi_writer.rs"]
mod abd_multi_writer;

#[path = "../../src/algorithms/quorum/replica.rs"]
mod replica;

#[path = "../../src/algorithms/quorum/read_write.rs"]
mod read_write;

#[path = "shared/registers.rs"]
mod registers;

use distsys::harness::{Harness, Setup};
use distsys::layer::names::C;
use distsys::layer::{MILLIS, NodeId};
use distsys::service::{Invoke, OpId, RegisterOp};
use distsys::sim::Fault;
use distsys::*;
use registers::{lossy, operations, restarts, two_gets};

fn main() {
    let run = |n, seed, count, apart| {
        let replicas: Vec<_> = NodeId::all(n).collect();
        let node = abd_multi_writer::AbdMultiWriter::new(replicas, 100 * MILLIS);
        Setup::new(seed, vec![node; n as usize]).with_requests(operations(n, seed, count, apart))
    };
    Harness::new("ABD with many writers")
        .scenario("abd-multi-writer")
        .guarantees(scenarios::registers::short_guarantees())
        .runs(6, "three nodes, one operation at a time", move |seed| run(3, seed, 6, 100))
        .scripted(
            2,
            "a set has reached only A when first A and then C gets",
            move |seed| two_gets(run(3, seed, 1, 0), 15 * seed * MILLIS),
            registers::only_a_has_stored,
        )
        .runs(3, "one of three nodes is down", move |seed| {
            run(3, seed, 8, 30).with_faults(vec![(0, Fault::Crash(C))])
        })
        .runs(30, "nodes set at the same time, and get much later", move |seed| {
            let mut gets = Vec::new();
            for client in 10..16 {
                let get = Invoke { op: OpId { client, number: 0 }, call: RegisterOp::Get('x') };
                gets.push((u64::from(client) * 100 * MILLIS, NodeId(client % 3), get));
            }
            run(3, seed, 4, 0).with_requests(gets)
        })
        .runs(30, "four operations, while packets are lost and duplicated", move |seed| {
            run(3, seed, 4, 20).with_network(lossy())
        })
        .runs(40, "one to five nodes and many operations on the same network", move |seed| {
            run(1 + seed as u32 % 5, seed, 16, 2 + seed).with_network(lossy())
        })
        .runs(20, "three nodes crash and recover", move |seed| {
            run(3, seed, 20, 35).with_network(lossy()).with_faults(restarts(seed))
        })
        .check();
}
