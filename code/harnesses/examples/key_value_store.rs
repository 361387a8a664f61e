// Tries the key-value store on Raft. A replica compacts its log after every four entries.

#[path = "../../src/algorithms/replication/key_value.rs"]
mod key_value;

use distsys::harness::{Harness, Setup};
use distsys::layer::{Layer, SECONDS};
use distsys::scenarios::{definitions, drawn};
use distsys::*;

fn main() {
    let cluster = |seed| {
        let node = key_value::KeyValue::new(4).over(raft::Extended::new(3));
        Setup::described(seed, vec![node; 3], |node| format!("{:?}", node.upper))
            .with_settling(7 * SECONDS)
    };
    Harness::of(definitions::key_value())
        .runs(5, "gets and sets at all three nodes", move |seed| {
            cluster(seed).with_drawn(drawn::gets_and_sets)
        })
        .drawn_runs(25, move |_, seed| cluster(seed))
        .check();
}
