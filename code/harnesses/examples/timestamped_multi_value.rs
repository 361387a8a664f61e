// Tries the multi-value register at replicas that receive the writes in any order.

#[path = "../../src/algorithms/replication/timestamped.rs"]
mod timestamped;

#[path = "shared/one_key.rs"]
mod one_key;

use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::Layer;
use distsys::layer::names::{A, B};
use distsys::scenarios::definitions;
use distsys::*;
use one_key::{Replica, with_one_key, write};

type Record = timestamped::MultiValue<u64>;

fn main() {
    let nodes =
        |n, seed| Setup::over(ideal::reliable_broadcast(), seed, vec![Replica::default(); n]);
    Harness::of(with_one_key(definitions::anti_entropy_multi_value()))
        .runs(3, "B writes a value, and A overwrites it later", move |seed| {
            nodes(2, seed).with_requests(write(&[(B, Some(1)), (A, Some(2))], 50))
        })
        .runs(3, "A and B write at the same time", move |seed| {
            nodes(2, seed).with_requests(write(&[(A, Some(1)), (B, Some(2))], 0))
        })
        .runs(10, "A writes a value and removes it", move |seed| {
            nodes(2, seed).with_requests(write(&[(A, Some(1)), (A, None)], 5))
        })
        .drawn_runs(150, move |n, seed| nodes(n as usize, seed))
        .check();
}
