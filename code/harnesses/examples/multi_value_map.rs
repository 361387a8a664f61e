// Tries the multi-value map on top of causal broadcast.

#[path = "../../src/algorithms/crdt/multi_value_map.rs"]
mod multi_value_map;

use distsys::harness::{Harness, Setup, Workload, ideal};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MICROS, MILLIS, NodeId, SECONDS};
use distsys::random::{Draws, below};
use distsys::service::shared_data::MapRequest;
use distsys::sim::Fault;
use distsys::*;

/// Lets random nodes set two keys, `apart` milliseconds after one another.
fn updates(nodes: u32, seed: u64, count: u64, apart: u64) -> Workload<MapRequest<String, String>> {
    let (mut draws, mut requests) = (Draws::new(seed), Vec::new());
    for number in 0..count {
        let node = NodeId(below(&mut draws, nodes.into()) as u32);
        let key = if number % 4 == 3 { "time" } else { "title" }.to_string();
        let value = format!("{node}{}", number + 1);
        // The extra microseconds keep a request from coinciding with another event.
        let at = (1 + number * apart) * MILLIS + number * MICROS;
        requests.push((at, node, MapRequest::Set { key, value }));
    }
    requests
}

fn main() {
    let run = |n, seed, count, apart| {
        let nodes = vec![multi_value_map::MultiValueMap::new(); n as usize];
        Setup::over(ideal::causal_broadcast(), seed, nodes)
            .with_own_messages_at_once()
            .with_requests(updates(n, seed, count, apart))
    };
    Harness::new("Multi-value map")
        .scenario("multi-value-map")
        .guarantees(scenarios::shared_guarantees::multi_value())
        .guarantees(scenarios::graded::of_map())
        .runs(30, "two nodes, two updates", move |seed| run(2, seed, 2, seed))
        .runs(5, "after three updates, B reads their key and one that was never set", move |seed| {
            let read = |key: &str| (SECONDS, B, MapRequest::Read { key: key.into() });
            run(2, seed, 3, 1).with_requests(vec![read("title"), read("place")])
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
