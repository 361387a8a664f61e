// Tries the sale between the shop A and the payments service B, on a network that loses and duplicates packets.

#[path = "../../src/algorithms/generals/sale.rs"]
mod sale;

use distsys::harness::{Harness, Setup};
use distsys::scenarios::{definitions, drawn};
use distsys::sim::Network;
use distsys::*;

fn main() {
    let nodes = |seed| Setup::new(seed, sale::Trade::both()).with_network(Network::fair_loss());
    Harness::of(definitions::sale())
        .runs(25, "the shop gets orders, and some goods are sold out", move |seed| {
            nodes(seed).with_drawn(drawn::orders)
        })
        .drawn_runs(100, move |_, seed| nodes(seed))
        .check();
}
