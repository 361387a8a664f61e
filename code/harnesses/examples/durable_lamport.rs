// Tries the Lamport clock on disk, and compares its timestamps with the happens-before relation of each run.

#[path = "../../src/algorithms/clock/durable_lamport.rs"]
mod durable_lamport;

#[path = "shared/steps.rs"]
mod steps;

use distsys::harness::{Harness, Setup};
use distsys::layer::names::{A, B, C};
use distsys::scenarios::definitions;
use distsys::*;
use steps::take;

fn main() {
    let nodes = |seed| Setup::new(seed, vec![durable_lamport::DurableLamport::new(); 3]);
    Harness::of(definitions::lamport_clock_on_disk())
        .runs(1, "A sends a message to B", move |seed| {
            nodes(seed).with_requests(take(&[(A, B)], 1))
        })
        .runs(1, "a chain of two messages, from A through B to C", move |seed| {
            nodes(seed).with_requests(take(&[(A, B), (B, C)], 30))
        })
        .runs(8, "A sends three messages to B, which may overtake each other", move |seed| {
            nodes(seed).with_requests(take(&[(A, B); 3], 1))
        })
        .drawn_runs(150, move |_, seed| nodes(seed))
        .check();
}
