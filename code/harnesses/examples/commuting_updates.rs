// Tries the state machine `Sum` on top of reliable broadcast, which delivers in any order.

#[path = "../../src/algorithms/replication/machines.rs"]
mod machines;

#[path = "../../src/algorithms/replication/state_machine.rs"]
mod state_machine;

use distsys::harness::{Harness, Setup, ideal};
use distsys::scenarios::{definitions, drawn};
use distsys::*;

fn main() {
    let nodes = |n, seed| {
        let nodes = vec![state_machine::StateMachine::new(machines::Sum::default()); n as usize];
        Setup::over(ideal::reliable_broadcast(), seed, nodes)
    };
    Harness::of(definitions::state_machine_reliable())
        .runs(30, "random requests, and nothing goes wrong", move |seed| {
            nodes(2, seed).with_drawn(drawn::numbers)
        })
        .drawn_runs(80, nodes)
        .check();
}
