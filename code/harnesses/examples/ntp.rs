// Tries NTP below the clock discipline of the course, and compares A's estimates with the true time.

#[path = "../../src/algorithms/clock/ntp.rs"]
mod ntp;

#[path = "shared/clocks.rs"]
mod clocks;

use clocks::{reads, wrong_clock};
use distsys::harness::{Harness, Setup};
use distsys::layer::names::{A, B, C, D};
use distsys::layer::{Layer, MILLIS, NodeId};
use distsys::scenarios::definitions;
use distsys::*;

fn main() {
    let nodes = |servers: &[NodeId], seed| {
        let node = |servers| {
            clock::Discipline::new().over(ntp::Ntp::new(servers, 2).with_work(30 * MILLIS))
        };
        let mut nodes = vec![node(Vec::new()); 1 + servers.len()];
        nodes[0] = node(servers.to_vec());
        Setup::described(seed, nodes, |node| format!("{:?}", node.lower))
            .with_requests(reads(300 * MILLIS))
    };
    Harness::of(definitions::ntp())
        .runs(5, "A's clock is 80 ms behind, and A asks B for the time", move |seed| {
            nodes(&[B], seed).with_faults(wrong_clock(A, -80, 0))
        })
        .runs(10, "A asks three servers, and D's clock is two seconds ahead", move |seed| {
            nodes(&[B, C, D], seed).with_faults(wrong_clock(D, 2_000, 0))
        })
        .drawn_runs(60, move |_, seed| nodes(&[B], seed).with_faults(wrong_clock(A, 3_000, -50)))
        .check();
}
