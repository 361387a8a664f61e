// Tries quorums with read repair on a network that loses packets, with nodes that crash.

#[path = "../../src/algorithms/quorum/read_write.rs"]
mod read_write;

#[path = "../../src/algorithms/quorum/replica.rs"]
mod replica;

use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MILLIS, NodeId, Time};
use distsys::random::{Draws, below};
use distsys::service::{Invoke, OpId, RegisterOp};
use distsys::sim::{Delay, Fault, Network, Rate};
use distsys::*;

/// Asks A to set, and then random nodes to set and get, every `apart` milliseconds.
fn operations(nodes: u32, seed: u64, count: u32, apart: u64) -> Workload<Invoke<RegisterOp<u64>>> {
    let (mut draws, mut requests) = (Draws::new(seed), Vec::new());
    for client in 0..count {
        let number = u64::from(client);
        let node = if number == 0 { A } else { NodeId(below(&mut draws, nodes.into()) as u32) };
        let key = if number % 7 == 6 { 'y' } else { 'x' };
        let sets = number == 0 || below(&mut draws, 5) < 2;
        let call = if sets { RegisterOp::Set(key, number + 1) } else { RegisterOp::Get(key) };
        let op = OpId { client, number: 0 };
        requests.push(((1 + number * apart) * MILLIS, node, Invoke { op, call }));
    }
    requests
}

/// Returns a network on which a write often reaches only some replicas until it is repeated.
fn lossy() -> Network {
    let (loss, duplication) = (Rate::percent(35), Rate::percent(30));
    Network {
        delay: Delay::Uniform(MILLIS, 4 * MILLIS),
        loss,
        duplication,
        late_duplication: duplication,
        ..Network::fair_loss()
    }
}

/// Crashes the nodes in turn, in the middle of a step or after it, and restarts them.
fn restarts(seed: u64) -> Vec<(Time, Fault)> {
    let mut faults = Vec::new();
    for turn in 0..9 {
        let (node, at) = (NodeId(turn % 3), (u64::from(turn) * 60 + seed) * MILLIS);
        faults.push((at, Fault::CrashWithin(node, 1 + seed as u32 % 3)));
        faults.push((at + 20 * MILLIS, Fault::Crash(node)));
        faults.push((at + 25 * MILLIS, Fault::Recover(node)));
    }
    faults
}

fn late_get(node: NodeId) -> Workload<Invoke<RegisterOp<u64>>> {
    let op = OpId { client: 1_000, number: 0 };
    vec![(300 * MILLIS, node, Invoke { op, call: RegisterOp::Get('x') })]
}

fn main() {
    let run = |n, seed, count, apart| {
        let replicas: Vec<_> = NodeId::all(n).collect();
        let node = read_write::Quorum::new(replicas, 100 * MILLIS).with_read_repair();
        Setup::new(seed, vec![node; n as usize]).with_requests(operations(n, seed, count, apart))
    };
    Harness::new("Read repair")
        .guarantees(scenarios::quorums::repair_guarantees())
        .runs(6, "three nodes, one operation at a time", move |seed| run(3, seed, 6, 100))
        .runs(20, "B misses the first sets, and then a node gets", move |seed| {
            let faults = vec![(0, Fault::Crash(B)), (200 * MILLIS, Fault::Recover(B))];
            run(3, seed, 3, 5).with_faults(faults).with_requests(late_get(NodeId(seed as u32 % 3)))
        })
        .runs(3, "one of three nodes is down", move |seed| {
            run(3, seed, 8, 30).with_faults(vec![(0, Fault::Crash(C))])
        })
        .runs(12, "B and C crash while they handle A's set, and then A gets", move |seed| {
            let crash = |node| {
                vec![(MILLIS, Fault::CrashWithin(node, 1)), (50 * MILLIS, Fault::Recover(node))]
            };
            run(3, seed, 1, 0)
                .with_faults(crash(B))
                .with_faults(crash(C))
                .with_requests(late_get(A))
        })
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
