// Tries operational transformation on top of FIFO-total order broadcast.

#[path = "../../src/algorithms/transform/operation.rs"]
mod operation;

#[path = "../../src/algorithms/transform/server_order.rs"]
mod server_order;

use distsys::harness::{Harness, Setup, Workload, ideal};
use distsys::layer::names::C;
use distsys::layer::{MILLIS, NodeId};
use distsys::random::{Draws, below};
use distsys::service::Edit;
use distsys::sim::Fault;
use distsys::*;

/// Makes `server_order` use the operations above in place of the library's.
mod transform {
    pub(crate) use super::operation::{self, Operation, transform};
}

/// Lets random nodes edit the start of the text, `apart` milliseconds after one another.
fn edits(nodes: u32, seed: u64, count: u64, apart: u64) -> Workload<Edit> {
    let (mut draws, mut requests) = (Draws::new(seed), Vec::new());
    for number in 0..count {
        let node = NodeId(below(&mut draws, nodes.into()) as u32);
        let (index, value) =
            (below(&mut draws, 3.min(1 + number / 2)), char::from(b'a' + number as u8));
        let deletes = number > 0 && below(&mut draws, 3) == 0;
        let edit = if deletes { Edit::Delete { index } } else { Edit::Insert { index, value } };
        requests.push(((1 + number * apart) * MILLIS, node, edit));
    }
    requests
}

fn main() {
    let run = |n, seed, count, apart| {
        let nodes = vec![server_order::ServerOrder::new(n); n as usize];
        Setup::over(ideal::total_order_broadcast(), seed, nodes)
            .with_requests(edits(n, seed, count, apart))
    };
    Harness::new("Operational transformation")
        .scenario("transformation")
        .guarantees(scenarios::shared_guarantees::ordered())
        .guarantees(scenarios::graded::of_text())
        .runs(100, "two nodes, four edits", move |seed| run(2, seed, 4, seed % 30))
        .runs(60, "three nodes, twelve edits, quickly or slowly", move |seed| {
            run(3, seed, 12, seed % 30)
        })
        .runs(10, "four nodes, of which C crashes", move |seed| {
            run(4, seed, 12, 8).with_faults(vec![(10 * seed * MILLIS, Fault::Crash(C))])
        })
        .check();
}
