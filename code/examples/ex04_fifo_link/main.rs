// Exercise 4: a FIFO link numbers its messages, and buffers those that arrive early.
// The algorithm is in code/src/algorithms/link/fifo.rs.

use distsys::layer::names::{A, B};
use distsys::layer::{Layer, Service};
use distsys::link::Retransmit;
use distsys::link::fifo::Fifo;
use distsys::service::{Deliver, SendTo};
use distsys::sim::{Network, Node, World};

const WORDS: [&str; 5] = ["alfa", "bravo", "charlie", "delta", "echo"];
/// The seed decides which packets the network loses, duplicates and delays.
const SEED: u64 = 1;

type Word = &'static str;

/// Sends the words from A to B over this link, and returns them as B delivers them.
fn delivered<N: Node>(link: N) -> Vec<Word>
where
    N::Implements: Service<Request = SendTo<Word>, Indication = Deliver<Word>>,
{
    let mut world = World::new(SEED, vec![link; 2]).with_network(Network::fair_loss());
    for msg in WORDS {
        world.request(A, SendTo { to: B, msg });
    }
    world.run().expect("the run ends");
    world.trace().indications(B).iter().map(|delivery| delivery.msg).collect()
}

fn main() {
    let reliable = delivered(Retransmit::new(2));
    let fifo = delivered(Fifo::new(2).over(Retransmit::new(2)));
    println!("A sends                     {}", WORDS.join(" "));
    println!("The reliable link delivers  {}", reliable.join(" "));
    println!("The FIFO link delivers      {}", fifo.join(" "));

    assert_eq!(fifo, WORDS, "B should deliver the words in the order in which A sent them");
}
