// Tries get, set and compare-and-swap on top of total order broadcast.

#[path = "../../src/algorithms/replication/compare_and_swap.rs"]
mod compare_and_swap;

use distsys::harness::{Harness, Setup, Workload, ideal};
use distsys::layer::names::C;
use distsys::layer::{MILLIS, NodeId};
use distsys::random::{Draws, below};
use distsys::service::{Invoke, OpId, SwapOp};
use distsys::sim::Fault;
use distsys::*;

/// Asks random nodes for random operations, `apart` milliseconds after one another.
fn operations(nodes: u32, seed: u64, count: u64, apart: u64) -> Workload<Invoke<SwapOp<u64>>> {
    let (mut draws, mut requests) = (Draws::new(seed), Vec::new());
    for number in 0..count {
        let node = NodeId(below(&mut draws, nodes.into()) as u32);
        let (key, new) = (if number % 5 == 4 { 'y' } else { 'x' }, below(&mut draws, 3));
        let call = match below(&mut draws, 4) {
            0 => SwapOp::Set(key, new),
            1 => SwapOp::Get(key),
            _ => SwapOp::Cas { key, old: below(&mut draws, 3).checked_sub(1), new },
        };
        let op = OpId { client: number as u32, number: 0 };
        requests.push(((1 + number * apart) * MILLIS, node, Invoke { op, call }));
    }
    requests
}

fn main() {
    let run = |n, seed, count, apart| {
        let nodes = vec![compare_and_swap::CompareAndSwap::new(); n as usize];
        Setup::over(ideal::total_order_broadcast(), seed, nodes)
            .with_requests(operations(n, seed, count, apart))
    };
    Harness::new("Compare-and-swap")
        .scenario("compare-and-swap")
        .guarantees(scenarios::registers::short_swap_guarantees())
        .runs(150, "two nodes, three operations", move |seed| run(2, seed, 3, seed % 20))
        .runs(60, "three nodes, ten operations", move |seed| run(3, seed, 10, 5 + seed % 20))
        .runs(10, "four nodes, of which C crashes", move |seed| {
            run(4, seed, 12, 8).with_faults(vec![(10 * seed * MILLIS, Fault::Crash(C))])
        })
        .check();
}
