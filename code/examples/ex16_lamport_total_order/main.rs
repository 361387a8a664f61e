// Exercise 16: every node delivers the messages in the order of their Lamport timestamps.
// The algorithm is in code/src/algorithms/broadcast/lamport_order.rs.

use distsys::broadcast::lamport_order::LamportOrder;
use distsys::broadcast::{Eager, Fifo};
use distsys::layer::names::{A, B, C};
use distsys::layer::{Layer, NodeId, Service};
use distsys::link::Retransmit;
use distsys::service::{Broadcast, Deliver};
use distsys::sim::{Network, Node, World};

type Msg = &'static str;

/// The nodes broadcast all these messages at the same time.
const MESSAGES: [(NodeId, Msg); 5] = [(A, "a1"), (A, "a2"), (B, "b1"), (B, "b2"), (C, "c1")];
/// The seed decides which packets the network loses, duplicates and delays.
const SEED: u64 = 1;

/// Prints and returns the order in which each node delivers the messages.
fn orders<N: Node>(title: &str, node: N) -> [Vec<Msg>; 3]
where
    N::Implements: Service<Request = Broadcast<Msg>, Indication = Deliver<Msg>>,
{
    let mut world = World::new(SEED, vec![node; 3]).with_network(Network::fair_loss());
    for (sender, msg) in MESSAGES {
        world.request(sender, Broadcast { msg });
    }
    world.run().expect("the run ends");

    println!("{title}:");
    [A, B, C].map(|node| {
        let order: Vec<_> = world.trace().indications(node).iter().map(|it| it.msg).collect();
        println!("  {node} delivers {}", order.join(" "));
        order
    })
}

fn main() {
    let fifo = Fifo::new(3).over(Eager::new(3).over(Retransmit::new(3)));
    orders("With FIFO broadcast alone", fifo);

    let fifo = Fifo::new(3).over(Eager::new(3).over(Retransmit::new(3)));
    let [a, b, c] = orders("With Lamport timestamps on top", LamportOrder::new(3).over(fifo));

    assert_eq!(a.len(), MESSAGES.len(), "every message should be delivered");
    assert!(a == b && b == c, "all nodes should deliver in the same order");
}
