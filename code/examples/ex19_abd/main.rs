// Exercise 19: before a get returns a value, ABD writes it back to a majority.
// The algorithm is in code/src/algorithms/quorum/abd.rs.

use distsys::layer::MILLIS;
use distsys::layer::names::{A, B, C};
use distsys::quorum::abd::Abd;
use distsys::service::{Invoke, OpId, RegisterOp, RegisterResult};
use distsys::sim::{Fate, Fault, Network, PacketId, Script, What, World};

fn main() {
    // A's set reaches only its own replica, because its packets to B and C are lost.
    let lost = [B, C].map(|to| (PacketId { from: A, to, ordinal: 1, copy: 0 }, Fate::Lost));
    let script = Script { fates: lost.into(), ..Script::default() };
    let node = Abd::new([A, B, C], 500 * MILLIS).holding('x', "old");
    let mut world = World::new(0, vec![node; 3]).with_network(Network::calm()).with_script(script);

    let invoke = |client, call| Invoke { op: OpId { client, number: 0 }, call };
    world.request(A, invoke(0, RegisterOp::Set('x', "new")));
    world.request_at(50 * MILLIS, B, invoke(1, RegisterOp::Get('x')));
    // After A's crash, C can get the new value only if B has written it back.
    world.fault_at(150 * MILLIS, Fault::Crash(A));
    world.request_at(200 * MILLIS, C, invoke(2, RegisterOp::Get('x')));
    world.run().expect("the run ends");

    let mut values = Vec::new();
    for record in world.trace().records {
        let (ms, node) = (record.at / MILLIS, record.node);
        match record.what {
            What::Request { request, .. } => println!("{ms:3} ms  {node} calls {:?}", request.call),
            What::Crash { .. } => println!("{ms:3} ms  {node} crashes"),
            What::Deliver { indication } => {
                if let RegisterResult::Got(Some(value)) = indication.result {
                    println!("{ms:3} ms  {node} gets {value:?}");
                    values.push(value);
                }
            }
            _ => {}
        }
    }

    assert_ne!(values, ["new", "old"], "a later get should never return an older value");
}
