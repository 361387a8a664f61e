// Exercise 3: the server stores each client's last call, so it executes no call twice.
// The algorithm is in code/src/algorithms/rpc/dedup.rs.

use distsys::layer::names::{A as SHOP, B as SERVER};
use distsys::layer::{Layer, MILLIS};
use distsys::rpc::dedup::Dedup;
use distsys::rpc::payments::{PaymentRequest, PaymentStatus};
use distsys::rpc::{Payments, Rpc, Stub, Typed};
use distsys::service::{Call, CallEvent, OpId, RemoteCall};
use distsys::sim::{Fate, Network, Node, PacketId, Script, World};

/// The number of responses that the network loses. The shop retries after each of them.
const LOST: u64 = 2;

/// Makes one payment, and returns how often the server charges the card.
fn charges(node: impl Node<Implements = RemoteCall<PaymentRequest, PaymentStatus>>) -> usize {
    let response = |ordinal| PacketId { from: SERVER, to: SHOP, ordinal, copy: 0 };
    let fates = (1..=LOST).map(|ordinal| (response(ordinal), Fate::Lost)).collect();
    let script = Script { fates, ..Script::default() };
    let mut world = World::new(0, vec![node; 2]).with_network(Network::calm()).with_script(script);
    let op = OpId { client: 0, number: 0 };
    world.request(SHOP, Call { op, to: SERVER, args: PaymentRequest::example() });
    world.run().expect("the run ends");

    let events = world.trace().indications(SERVER);
    events.iter().filter(|event| matches!(event, CallEvent::Executed { .. })).count()
}

fn main() {
    let stub: Stub<Payments, Typed> = Stub::new(Payments::new(5 * MILLIS));
    let with_retries = charges(stub.clone().over(Rpc::new()));
    let with_table = charges(stub.over(Dedup::new(1).over(Rpc::new())));
    println!("The shop makes one payment, and {LOST} responses are lost.");
    println!("Charges with retries alone:  {with_retries}");
    println!("Charges with deduplication:  {with_table}");

    assert_eq!(with_table, 1, "the server should execute the call once");
}
