// Exercise 22: an update replaces only the values that its writer has seen.
// The algorithm is in code/src/algorithms/crdt/multi_value_map.rs.

use distsys::broadcast::{Causal, Eager};
use distsys::crdt::OperationMap;
use distsys::crdt::multi_value_map::MultiValueMap;
use distsys::layer::names::{A, B, C};
use distsys::layer::{Layer, NodeId};
use distsys::link::Retransmit;
use distsys::service::{MapRequest, SharedMap};
use distsys::sim::{Network, Node, World};

type Title = &'static str;

/// The writes of one round, which reach the other nodes only at the end of that round.
type Round = &'static [(NodeId, Title)];

const STORIES: [(&str, &[Round]); 3] = [
    ("Sale and Party are concurrent", &[&[(A, "Sale"), (B, "Party")]]),
    ("Fair has seen both", &[&[(A, "Sale"), (B, "Party")], &[(A, "Fair")]]),
    ("Fair has seen only one", &[&[(A, "Sale"), (B, "Party"), (A, "Fair")]]),
];

/// Plays a story on a lossy network, and returns the titles that all nodes hold in the end.
fn titles(node: impl Node<Implements = SharedMap<u8, Title>>, story: &[Round]) -> Vec<Title> {
    let lossy = Network::fair_loss();
    let mut world = World::new(1, vec![node; 3]).with_network(lossy);
    for &round in story {
        for &(writer, value) in round {
            world.request(writer, MapRequest::Set { key: 0, value });
        }
        world.run().expect("the run ends");
    }
    // After each update, the map reports the key's current values.
    let [a, b, c] =
        [A, B, C].map(|node| world.trace().indications(node).pop().map(|holds| holds.values));
    assert!(a == b && b == c, "the nodes should converge");
    a.unwrap_or_default()
}

fn multi_value_map() -> impl Node<Implements = SharedMap<u8, Title>> {
    MultiValueMap::new().over(Causal::new(3).over(Eager::new(3).over(Retransmit::new(3))))
}

fn main() {
    println!("{:29}  the lecture's map  the multi-value map", "");
    for (name, story) in STORIES {
        let last = titles(OperationMap::new().over(Eager::new(3).over(Retransmit::new(3))), story);
        let all = titles(multi_value_map(), story);
        println!("{name:29}  {:17}  {}", last.concat(), all.join(" and "));
    }
}
