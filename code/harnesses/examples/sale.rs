// Tries the sale between the shop A and the payments service B, on a network that loses and duplicates packets.

#[path = "../../src/algorithms/generals/sale.rs"]
mod sale;

use distsys::generals::Order;
use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::names::{A, B};
use distsys::layer::{MILLIS, SECONDS};
use distsys::sim::{Delay, Fault, Network};
use distsys::*;

/// Places orders at the shop, 100 ms apart. Every second order is for goods that are sold out.
fn orders(count: u32) -> Workload<Order> {
    let mut requests = Vec::new();
    for number in 1..=count {
        requests.push((
            100 * MILLIS * u64::from(number),
            A,
            Order { number, sold_out: number.is_multiple_of(2) },
        ));
    }
    requests
}

fn main() {
    let nodes = |seed| Setup::new(seed, sale::Trade::both()).with_network(Network::fair_loss());
    Harness::new("Goods for money")
        .scenario("sale")
        .guarantees(scenarios::generals::sale_guarantees())
        .runs(15, "the shop gets one order", move |seed| nodes(seed).with_requests(orders(1)))
        .runs(3, "the replies to the shop are lost for a second", move |seed| {
            let faults =
                vec![(0, Fault::Cut(vec![B], vec![A])), (SECONDS, Fault::Heal(vec![B], vec![A]))];
            nodes(seed).with_requests(orders(1)).with_faults(faults)
        })
        .runs(10, "the shop gets four orders, and two of them are sold out", move |seed| {
            nodes(seed).with_requests(orders(4))
        })
        .runs(20, "the network is so slow that a refund can overtake a charge", move |seed| {
            let slow =
                Network { delay: Delay::Uniform(MILLIS, 400 * MILLIS), ..Network::fair_loss() };
            nodes(seed).with_requests(orders(2)).with_network(slow).with_settling(5 * SECONDS)
        })
        .check();
}
