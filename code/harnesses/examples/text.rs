// Tries the text CRDT on top of causal broadcast.

#[path = "../../src/algorithms/crdt/text.rs"]
mod text;

#[path = "shared/edits.rs"]
mod edits;

use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::MILLIS;
use distsys::layer::names::C;
use distsys::sim::Fault;
use distsys::*;
use edits::{edits, replace_and_delete};

fn main() {
    let run = |n, seed, count, apart| {
        let nodes = vec![text::Text::new(); n as usize];
        Setup::over(ideal::causal_broadcast(), seed, nodes)
            .with_own_messages_at_once()
            .with_requests(edits(n, seed, count, apart))
    };
    Harness::new("Text CRDT")
        .scenario("text")
        .guarantees(scenarios::shared_guarantees::identified())
        .guarantees(scenarios::graded::of_text())
        .runs(3, "A replaces a character while B deletes it", move |seed| {
            run(2, seed, 0, 0).with_requests(replace_and_delete())
        })
        .runs(100, "two nodes, four edits", move |seed| run(2, seed, 4, seed % 15))
        .runs(60, "three nodes, twelve edits, quickly or slowly", move |seed| {
            run(3, seed, 12, seed % 15)
        })
        .runs(10, "four nodes, of which C crashes", move |seed| {
            run(4, seed, 12, 8).with_faults(vec![(10 * seed * MILLIS, Fault::Crash(C))])
        })
        .check();
}
