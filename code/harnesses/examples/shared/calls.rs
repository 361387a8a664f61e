// The workload for remote calls.

use distsys::harness::Workload;
use distsys::layer::names::B;
use distsys::layer::{MILLIS, NodeId};
use distsys::service::{Call, OpId};

/// Lets each client call B with the words, `apart` milliseconds after one another.
pub fn calls(clients: &[NodeId], words: &[&str], apart: u64) -> Workload<Call<String>> {
    let (mut requests, mut at) = (Vec::new(), MILLIS);
    for &word in words {
        for &client in clients {
            let op = OpId { client: client.0, number: requests.len() as u64 };
            requests.push((at, client, Call { op, to: B, args: word.into() }));
        }
        at += apart * MILLIS;
    }
    requests
}
