// The workload for links.

use distsys::harness::Workload;
use distsys::layer::{MILLIS, NodeId};
use distsys::service::SendTo;

/// Sends the words over each of the links, `apart` milliseconds after one another.
pub fn send(words: &[&str], links: &[(NodeId, NodeId)], apart: u64) -> Workload<SendTo<String>> {
    let (mut requests, mut at) = (Vec::new(), MILLIS);
    for &word in words {
        for &(from, to) in links {
            requests.push((at, from, SendTo { to, msg: word.into() }));
        }
        at += apart * MILLIS;
    }
    requests
}
