// Tries quorum reads and writes on a network that loses packets, with nodes that crash.

#[path = "../../src/algorithms/quorum/read_write.rs"]
mod read_write;

#[path = "../../src/algorithms/quorum/replica.rs"]
mod replica;

use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MILLIS, NodeId};
use distsys::scenarios::{definitions, drawn};
use distsys::service::{Invoke, OpId, RegisterOp};
use distsys::*;

fn concurrent_sets() -> Workload<Invoke<RegisterOp<u64>>> {
    let mut requests = Vec::new();
    for node in [A, B, C] {
        let (op, value) = (OpId { client: node.0, number: 0 }, u64::from(node.0) + 1);
        requests.push((MILLIS, node, Invoke { op, call: RegisterOp::Set('x', value) }));
        let op = OpId { client: 3 + node.0, number: 0 };
        requests.push((1_000 * MILLIS, node, Invoke { op, call: RegisterOp::Get('x') }));
    }
    requests
}

fn main() {
    let nodes = |n, seed| {
        let replicas: Vec<_> = NodeId::all(n).collect();
        let node = read_write::Quorum::new(replicas, 100 * MILLIS);
        Setup::new(seed, vec![node; n as usize])
    };
    Harness::of(definitions::quorum())
        .runs(15, "three nodes set at once, and get a second later", move |seed| {
            nodes(3, seed).with_requests(concurrent_sets())
        })
        .runs(20, "random requests, and nothing goes wrong", move |seed| {
            nodes(3, seed).with_drawn(drawn::gets_and_sets)
        })
        .drawn_runs(220, nodes)
        .check();
}
