// Tries the operation-based map on top of reliable broadcast, which delivers in any order.

#[path = "../../src/algorithms/crdt/operation_map.rs"]
mod operation_map;

#[path = "shared/updates.rs"]
mod updates;

use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MILLIS, SECONDS};
use distsys::sim::Fault;
use distsys::*;
use updates::updates;

fn main() {
    let run = |n, seed, count, apart| {
        let nodes = vec![operation_map::OperationMap::new(); n as usize];
        Setup::over(ideal::reliable_broadcast(), seed, nodes)
            .with_requests(updates(n, seed, count, apart))
    };
    Harness::new("Map CRDT by operations")
        .scenario("operation-map")
        .guarantees(scenarios::shared_guarantees::convergent())
        .guarantees(scenarios::graded::of_map())
        .runs(30, "two nodes, three updates", move |seed| run(2, seed, 3, seed))
        .runs(2, "after three updates, B reads their key", move |seed| {
            let read = service::MapRequest::Read { key: "title".into() };
            run(2, seed, 3, 1).with_requests(vec![(SECONDS, B, read)])
        })
        .runs(30, "three nodes, twelve updates, quickly or slowly", move |seed| {
            run(3, seed, 12, seed)
        })
        .runs(10, "four nodes, of which C crashes", move |seed| {
            run(4, seed, 12, 8).with_faults(vec![(10 * seed * MILLIS, Fault::Crash(C))])
        })
        .runs(10, "A's clock is a minute ahead", move |seed| {
            run(2, seed, 4, 50).with_faults(vec![(0, Fault::Step(A, 60 * SECONDS as i64))])
        })
        .check();
}
