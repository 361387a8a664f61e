// The workload for broadcasts.

use distsys::harness::Workload;
use distsys::layer::{MILLIS, NodeId};
use distsys::service::Broadcast;

/// Lets the senders broadcast in turn, `apart` milliseconds after one another. The messages are m1, m2 and so on.
pub fn in_turn(senders: &[NodeId], messages: usize, apart: u64) -> Workload<Broadcast<String>> {
    let (mut requests, mut at) = (Vec::new(), MILLIS);
    for i in 0..messages {
        requests.push((at, senders[i % senders.len()], Broadcast { msg: format!("m{}", i + 1) }));
        at += apart * MILLIS;
    }
    requests
}
