// Tries anti-entropy with last-writer-wins records, on a network that loses and duplicates packets.

#[path = "../../src/algorithms/replication/anti_entropy.rs"]
mod anti_entropy;

#[path = "../../src/algorithms/replication/merkle.rs"]
mod merkle;

use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::names::{A, B};
use distsys::layer::{MILLIS, NodeId, SECONDS};
use distsys::replication::LastWriterWins;
use distsys::scenarios::definitions;
use distsys::service::MapRequest;
use distsys::sim::{Fault, Network};
use distsys::*;

/// Makes `anti_entropy` use the Merkle tree above in place of the library's.
mod replication {
    pub(crate) use distsys::replication::register;
    pub(crate) mod merkle {
        pub(crate) use super::super::merkle::{MerkleTree, Part};
    }
}

/// Lets each node write its value to the key, `apart` milliseconds after one another. `None` removes the key.
fn write(
    key: char,
    values: &[(NodeId, Option<u64>)],
    apart: u64,
) -> Workload<MapRequest<char, Option<u64>>> {
    let (mut requests, mut at) = (Vec::new(), MILLIS);
    for &(node, value) in values {
        requests.push((at, node, MapRequest::Set { key, value }));
        at += apart * MILLIS;
    }
    requests
}

/// Creates a run of `n` replicas on a lossy network.
fn nodes(
    n: u32,
    seed: u64,
) -> Setup<impl sim::Node<Implements = service::SharedMap<char, Option<u64>>>> {
    let node =
        anti_entropy::AntiEntropy::<char, LastWriterWins<u64>>::new(NodeId::all(n), 500 * MILLIS);
    Setup::new(seed, vec![node; n as usize])
        .with_network(Network::fair_loss())
        .with_settling(4 * SECONDS)
}

fn main() {
    Harness::of(definitions::anti_entropy())
        .runs(3, "B writes a value, and A overwrites it later", |seed| {
            nodes(2, seed).with_requests(write('x', &[(B, Some(1)), (A, Some(2))], 50))
        })
        .runs(3, "A and B write at the same time", |seed| {
            nodes(2, seed).with_requests(write('x', &[(A, Some(1)), (B, Some(2))], 0))
        })
        .runs(10, "A writes a value and removes it", |seed| {
            nodes(2, seed).with_requests(write('x', &[(A, Some(1)), (A, None)], 5))
        })
        .runs(1, "A writes a value, and B reads it", |seed| {
            let read = (SECONDS, B, MapRequest::Read { key: 'x' });
            nodes(2, seed).with_requests(write('x', &[(A, Some(1))], 0)).with_requests(vec![read])
        })
        .runs(1, "A writes 26 keys while B is down", |seed| {
            let mut setup = nodes(2, seed);
            for key in 'a'..='z' {
                setup = setup.with_requests(write(key, &[(A, Some(1))], 0));
            }
            setup.with_faults(vec![(MILLIS, Fault::Crash(B)), (SECONDS, Fault::Recover(B))])
        })
        .drawn_runs(70, nodes)
        .check();
}
