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

/// A and B broadcast all these messages at the same time. C has nothing to broadcast.
const MESSAGES: [(NodeId, Msg); 4] = [(A, "a1"), (A, "a2"), (B, "b1"), (B, "b2")];

/// Returns the order in which A, B and C deliver the messages on a lossy network.
fn orders<N: Node>(node: N) -> [Vec<Msg>; 3]
where
    N::Implements: Service<Request = Broadcast<Msg>, Indication = Deliver<Msg>>,
{
    let lossy = Network::fair_loss();
    let mut world = World::new(1, vec![node; 3]).with_network(lossy);
    for (sender, msg) in MESSAGES {
        world.request(sender, Broadcast { msg });
    }
    world.run().expect("the run ends");
    [A, B, C].map(|node| world.trace().indications(node).iter().map(|d| d.msg).collect())
}

/// Runs FIFO broadcast alone, and with Lamport timestamps without and with acknowledgements.
fn runs() -> [(&'static str, [Vec<Msg>; 3]); 3] {
    // These look alike, but carry different types of message.
    let alone = Fifo::new(3).over(Eager::new(3).over(Retransmit::new(3)));
    let fifo = Fifo::new(3).over(Eager::new(3).over(Retransmit::new(3)));
    let lamport = LamportOrder::new(3);
    [
        ("FIFO broadcast alone", orders(alone)),
        ("timestamps", orders(lamport.clone().without_acknowledgements().over(fifo.clone()))),
        ("timestamps and acks", orders(lamport.over(fifo))),
    ]
}

fn main() {
    println!("{:20}  A delivers   B delivers   C delivers", "");
    for (name, orders) in runs() {
        let [a, b, c] =
            orders.map(|order| if order.is_empty() { "nothing".into() } else { order.join(" ") });
        println!("{name:20}  {a:11}  {b:11}  {c}");
    }
}
