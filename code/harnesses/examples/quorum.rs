// Tries quorum reads and writes on a network that loses packets, with nodes that crash.

#[path = "../../src/algorithms/quorum/read_write.rs"]
mod read_write;

#[path = "../../src/algorithms/quorum/replica.rs"]
mod replica;

#[path = "shared/registers.rs"]
mod registers;

use distsys::harness::{Event, Events, Harness, Setup, Workload};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MILLIS, NodeId};
use distsys::service::{Invoke, OpId, RegisterOp, RegisterResult, Return};
use distsys::sim::{Fault, Network, Rate};
use distsys::*;
use registers::{late_get, lossy, operations, restarts};

/// The first of the clients that get the value long after all sets have ended.
const LATE: u32 = 2_000;

fn concurrent_sets() -> Workload<Invoke<RegisterOp<u64>>> {
    let mut requests = Vec::new();
    for node in [A, B, C] {
        let (op, value) = (OpId { client: node.0, number: 0 }, u64::from(node.0) + 1);
        requests.push((MILLIS, node, Invoke { op, call: RegisterOp::Set('x', value) }));
        let op = OpId { client: LATE + node.0, number: 0 };
        requests.push((1_000 * MILLIS, node, Invoke { op, call: RegisterOp::Get('x') }));
    }
    requests
}

fn late_gets_agree(
    events: &Events<Invoke<RegisterOp<u64>>, Return<RegisterResult<u64>>>,
) -> Result<(), String> {
    let (mut first, mut open_sets) = (None, 0);
    for (_, _, event) in events.all() {
        match event {
            // A slow design may not have finished its sets by then.
            Event::Request(Invoke { op, .. }) if op.client >= LATE && open_sets > 0 => {
                return Ok(());
            }
            Event::Request(Invoke { op, .. }) if op.client < LATE => open_sets += 1,
            Event::Indication(Return { op, .. }) if op.client < LATE => open_sets -= 1,
            _ => {}
        }
    }
    for (node, Return { op, result }) in events.indications() {
        match first {
            _ if op.client < LATE => {}
            Some((other, got)) if got != result => {
                return Err(format!(
                    "node {other} returns {got:?}, but node {node} returns {result:?}"
                ));
            }
            _ => first = Some((node, result)),
        }
    }
    Ok(())
}

fn main() {
    let run = |n, seed, count, apart| {
        let replicas: Vec<_> = NodeId::all(n).collect();
        let node = read_write::Quorum::new(replicas, 100 * MILLIS);
        Setup::new(seed, vec![node; n as usize]).with_requests(operations(n, seed, count, apart))
    };
    Harness::new("Quorum reads and writes")
        .scenario("quorum")
        .guarantees(scenarios::quorums::guarantees())
        .guarantees(scenarios::quorums::overlap_guarantees())
        .safety("once all sets have ended, all gets return the same value", late_gets_agree)
        .runs(6, "three nodes, one operation at a time", move |seed| run(3, seed, 6, 100))
        .runs(15, "three nodes set at once, and get a second later", move |seed| {
            run(3, seed, 0, 0).with_requests(concurrent_sets())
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
