// Tries operational transformation on top of FIFO-total order broadcast.

#[path = "../../src/algorithms/transform/operation.rs"]
mod operation;

#[path = "../../src/algorithms/transform/server_order.rs"]
mod server_order;

use distsys::harness::{Harness, Setup, ideal};
use distsys::scenarios::definitions;
use distsys::*;

/// Makes `server_order` use the operations above in place of the library's.
mod transform {
    pub(crate) use super::operation::{Operation, transform};
}

fn main() {
    let nodes = |n, seed| {
        let nodes = vec![server_order::ServerOrder::new(n); n as usize];
        Setup::over(ideal::total_order_broadcast(), seed, nodes)
    };
    Harness::of(definitions::transformation()).usual_runs(nodes).check();
}
