// Tries ABD with one writer on a network that loses packets, with nodes that crash.

#[path = "../../src/algorithms/quorum/abd.rs"]
mod abd;

#[path = "../../src/algorithms/quorum/replica.rs"]
mod replica;

use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MILLIS, NodeId, SECONDS, Time};
use distsys::quorum::read_write::Timestamp;
use distsys::random::{Draws, below};
use distsys::service::{Invoke, OpId, RegisterOp, Registers};
use distsys::sim::{Delay, Fault, Network, Node, Rate};
use distsys::*;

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

/// Cuts A off at the given time, except for a moment in which it starts a get. Then C gets.
fn two_gets<N: Node<Implements = Registers<u64>>>(setup: Setup<N>, cut_at: Time) -> Setup<N> {
    let get = |client| Invoke { op: OpId { client, number: 0 }, call: RegisterOp::Get('x') };
    let (cut, heal) = (Fault::Cut(vec![A], vec![B, C]), Fault::Heal(vec![A], vec![B, C]));
    let faults = vec![
        (cut_at, cut.clone()),
        (49 * MILLIS, heal.clone()),
        (65 * MILLIS, cut),
        (SECONDS, heal),
    ];
    let gets = vec![(50 * MILLIS, A, get(1)), (200 * MILLIS, C, get(2))];
    setup.with_network(Network::calm()).with_faults(faults).with_requests(gets)
}

fn main() {
    let run = |n, seed, count, apart| {
        let replicas: Vec<_> = NodeId::all(n).collect();
        let node = abd::Abd::new(replicas, 100 * MILLIS);
        Setup::new(seed, vec![node; n as usize]).with_requests(operations(n, seed, count, apart))
    };
    Harness::new("ABD")
        .guarantees(scenarios::registers::short_guarantees())
        .runs(6, "three nodes, one operation at a time", move |seed| run(3, seed, 6, 100))
        .runs(2, "a set has reached only A when first A and then C gets", move |seed| {
            two_gets(run(3, seed, 1, 0), 15 * seed * MILLIS)
        })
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
