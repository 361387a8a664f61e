// The workload for map CRDTs.

use distsys::harness::Workload;
use distsys::layer::{MILLIS, NodeId};
use distsys::random::{Draws, below};
use distsys::service::shared_data::MapRequest;

/// Lets random nodes set two keys, `apart` milliseconds after one another.
pub fn updates(
    nodes: u32,
    seed: u64,
    count: u64,
    apart: u64,
) -> Workload<MapRequest<String, String>> {
    let (mut draws, mut requests) = (Draws::new(seed), Vec::new());
    for number in 0..count {
        let node = NodeId(below(&mut draws, nodes.into()) as u32);
        let key = if number % 4 == 3 { "time" } else { "title" }.to_string();
        let value = format!("{node}{}", number + 1);
        requests.push(((1 + number * apart) * MILLIS, node, MapRequest::Set { key, value }));
    }
    requests
}
