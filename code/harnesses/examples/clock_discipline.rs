// Tries the clock discipline on top of NTP, and compares A's clocks with the true time.

#[path = "../../src/algorithms/clock/discipline.rs"]
mod discipline;

#[path = "shared/clocks.rs"]
mod clocks;

use clocks::{reads, wrong_clock};
use distsys::harness::{Harness, Setup};
use distsys::layer::names::{A, B};
use distsys::layer::{Layer, MILLIS, NodeId, SECONDS};
use distsys::scenarios::definitions;
use distsys::sim::Network;
use distsys::*;

/// Creates a run of the client A and its servers, in which A reads its clocks.
fn nodes(servers: &[NodeId], seed: u64) -> Setup<impl sim::Node<Implements = clock::ClockSync>> {
    let node = |servers| {
        discipline::Discipline::new().over(clock::Ntp::new(servers, 2).with_work(30 * MILLIS))
    };
    let mut nodes = vec![node(Vec::new()); 1 + servers.len()];
    nodes[0] = node(servers.to_vec());
    Setup::described(seed, nodes, |node| format!("{:?}", node.upper))
        .with_requests(reads(300 * MILLIS))
}

fn main() {
    Harness::of(definitions::ntp())
        .runs(5, "A's clock is 80 ms behind, and A asks B for the time", |seed| {
            nodes(&[B], seed).with_faults(wrong_clock(A, -80, 0))
        })
        .runs(3, "A's clock is half a second ahead", |seed| {
            nodes(&[B], seed).with_faults(wrong_clock(A, 500, -50))
        })
        .runs(4, "the skew is just below or exactly at the limit for a step or a panic", |seed| {
            let ahead = [124, 125, -999_999, -1_000_000][seed as usize];
            nodes(&[B], seed).with_faults(wrong_clock(A, ahead, 0)).with_network(Network::calm())
        })
        .runs(3, "A's clock drifts, and is corrected several times", |seed| {
            nodes(&[B], seed)
                .with_faults(wrong_clock(A, -80, -50))
                .with_requests(reads(40 * SECONDS))
        })
        .drawn_runs(40, |_, seed| {
            nodes(&[B], seed)
                .with_faults(wrong_clock(A, 300, 20))
                .with_requests(reads((1 + seed) * 2 * SECONDS))
        })
        .check();
}
