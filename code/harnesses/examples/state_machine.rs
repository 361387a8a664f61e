// Tries a replicated bank account on top of total order broadcast.

#[path = "../../src/algorithms/replication/state_machine.rs"]
mod state_machine;

#[path = "../../src/algorithms/replication/machines.rs"]
mod machines;

use distsys::harness::{Harness, Setup, ideal};
use distsys::scenarios::{definitions, drawn};
use distsys::*;

fn main() {
    let account = || machines::Account { pence: 10_000 };
    let nodes = move |n, seed| {
        let nodes = vec![state_machine::StateMachine::new(account()); n as usize];
        Setup::over(ideal::total_order_broadcast(), seed, nodes)
    };
    Harness::of(definitions::state_machine())
        .runs(30, "random requests, and nothing goes wrong", move |seed| {
            nodes(2, seed).with_drawn(drawn::banking)
        })
        .drawn_runs(80, nodes)
        .check();
}
