// Tries primary-backup replication on FIFO links. A is the leader, B and C are its followers, and
// the other nodes are clients.

#[path = "../../src/algorithms/replication/primary_backup.rs"]
mod primary_backup;

use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::names::{A, B, C};
use distsys::scenarios::{definitions, drawn};
use distsys::*;

fn main() {
    let nodes = |n, seed| {
        let nodes = vec![primary_backup::PrimaryBackup::new(A, [B, C]); n as usize];
        Setup::over(ideal::fifo_link(), seed, nodes)
    };
    Harness::of(definitions::primary_backup())
        .runs(30, "one or two clients, and nothing goes wrong", move |seed| {
            nodes(4 + seed as u32 % 2, seed).with_drawn(drawn::work)
        })
        .drawn_runs(80, move |_, seed| nodes(5, seed))
        .check();
}
