// Tries ABD with one writer on a network that loses packets, with nodes that crash.

#[path = "../../src/algorithms/quorum/abd.rs"]
mod abd;

#[path = "../../src/algorithms/quorum/replica.rs"]
mod replica;

#[path = "shared/registers.rs"]
mod registers;

use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::names::{A, C};
use distsys::layer::{MILLIS, NodeId};
use distsys::quorum::read_write::Timestamp;
use distsys::random::{Draws, below};
use distsys::service::{Invoke, OpId, RegisterOp};
use distsys::sim::Fault;
use distsys::*;
use registers::{lossy, restarts, two_gets};

/// The default timestamp of `replica`.
mod read_write {
    pub(crate) use super::Timestamp;
}

/// Makes requests `apart` milliseconds after one another. A sets, and any node gets.
fn operations(nodes: u32, seed: u64, count: u32, apart: u64) -> Workload<Invoke<RegisterOp<u64>>> {
    let (mut draws, mut requests) = (Draws::new(seed), Vec::new());
    for client in 0..count {
        let number = u64::from(client);
        let node = NodeId(below(&mut draws, nodes.into()) as u32);
        let key = if number % 7 == 6 { 'y' } else { 'x' };
        let (node, call) = match number % 4 {
            0 => (A, RegisterOp::Set(key, (number + 1) * 37 % 100)),
            _ => (node, RegisterOp::Get(key)),
        };
        let op = OpId { client, number: 0 };
        requests.push(((1 + number * apart) * MILLIS, node, Invoke { op, call }));
    }
    requests
}

fn main() {
    let run = |n, seed, count, apart| {
        let replicas: Vec<_> = NodeId::all(n).collect();
        let node = abd::Abd::new(replicas, 100 * MILLIS);
        Setup::new(seed, vec![node; n as usize]).with_requests(operations(n, seed, count, apart))
    };
    Harness::new("ABD")
        .scenario("abd")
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
        .runs(50, "four operations, while packets are lost and duplicated", move |seed| {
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
