// Tries the text CRDT on top of causal broadcast.

#[path = "../../src/algorithms/crdt/text.rs"]
mod text;

use distsys::harness::{Harness, Setup, Workload, ideal};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MICROS, MILLIS, NodeId};
use distsys::random::{Draws, below};
use distsys::service::Edit;
use distsys::sim::Fault;
use distsys::*;

/// Lets random nodes edit the start of the text, `apart` milliseconds after one another.
fn edits(nodes: u32, seed: u64, count: u64, apart: u64) -> Workload<Edit> {
    let (mut draws, mut requests) = (Draws::new(seed), Vec::new());
    for number in 0..count {
        let node = NodeId(below(&mut draws, nodes.into()) as u32);
        let (index, value) =
            (below(&mut draws, 3.min(1 + number / 2)), char::from(b'a' + number as u8));
        let deletes = number > 0 && below(&mut draws, 3) == 0;
        let edit = if deletes { Edit::Delete { index } } else { Edit::Insert { index, value } };
        // The extra microseconds keep a request from coinciding with another event.
        let at = (1 + number * apart) * MILLIS + number * MICROS;
        requests.push((at, node, edit));
    }
    requests
}

fn replace_and_delete() -> Workload<Edit> {
    vec![
        (MILLIS, A, Edit::Insert { index: 0, value: 'a' }),
        (100 * MILLIS, A, Edit::Delete { index: 0 }),
        (100_200 * MICROS, A, Edit::Insert { index: 0, value: 'b' }),
        (100_400 * MICROS, B, Edit::Delete { index: 0 }),
    ]
}

fn main() {
    let run = |n, seed, count, apart| {
        let nodes = vec![text::Text::new(); n as usize];
        Setup::over(ideal::causal_broadcast(), seed, nodes)
            .with_own_messages_at_once()
            .with_requests(edits(n, seed, count, apart))
    };
    Harness::new("Text CRDT")
        .guarantees(scenarios::shared_guarantees::identified())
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
