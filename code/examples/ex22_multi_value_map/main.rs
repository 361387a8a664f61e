// Exercise 22: an update replaces only the values that its writer has seen.
// The algorithm is in code/src/algorithms/crdt/multi_value_map.rs.

use distsys::broadcast::{Causal, Eager};
use distsys::crdt::multi_value_map::MultiValueMap;
use distsys::layer::names::{A, B, C};
use distsys::layer::{Layer, NodeId};
use distsys::link::Retransmit;
use distsys::service::MapRequest;
use distsys::sim::{Network, World};

/// The writes of a round are concurrent, and reach every node before the next round.
const ROUNDS: [&[(NodeId, &str)]; 2] = [&[(A, "tea"), (B, "coffee")], &[(C, "water")]];

fn main() {
    let broadcast = Causal::new(3).over(Eager::new(3).over(Retransmit::new(3)));
    let node = MultiValueMap::new().over(broadcast);
    let mut world = World::new(1, vec![node; 3]).with_network(Network::fair_loss());

    for writes in ROUNDS {
        for &(writer, value) in writes {
            println!("{writer} sets x to {value}");
            world.request(writer, MapRequest::Set { key: 'x', value });
        }
        world.run().expect("the run ends");

        for node in [A, B, C] {
            // After each update, the map reports the key's current values.
            let values = world.trace().indications(node).pop().expect("x was set").values;
            println!("  {node} holds {}", values.join(" and "));
            assert_eq!(values.len(), writes.len(), "only this round's values should remain");
        }
    }
}
