// Exercise 5: with its counters on stable storage, a FIFO link survives a crash.
// The algorithm is in code/src/algorithms/link/durable.rs.

use distsys::layer::names::{A, B};
use distsys::layer::{Layer, MILLIS};
use distsys::link::Retransmit;
use distsys::link::durable::{Boundary, DurableFifo};
use distsys::service::SendTo;
use distsys::sim::{Fault, Network, World};
use std::collections::BTreeSet;

const WORDS: [&str; 3] = ["alfa", "bravo", "charlie"];

/// Sends a word every 200 ms, and returns the words that B delivers. B crashes while it
/// handles the second word, after this number of effects, and then recovers.
fn delivered(boundary: Boundary, effects: u32) -> Vec<&'static str> {
    let link = DurableFifo::new(2, boundary).over(Retransmit::new(2));
    let mut world = World::new(0, vec![link; 2]).with_network(Network::calm());
    for (i, msg) in (0..).zip(WORDS) {
        world.request_at(i * 200 * MILLIS, A, SendTo { to: B, msg });
    }
    world.fault_at(205 * MILLIS, Fault::CrashWithin(B, effects));
    world.fault_at(300 * MILLIS, Fault::Recover(B));
    world.run().expect("the run ends");
    world.trace().indications(B).iter().map(|delivery| delivery.msg).collect()
}

/// Prints and returns the outcomes of a crash at each point of B's handler.
fn outcomes(title: &str, boundary: Boundary) -> BTreeSet<Vec<&'static str>> {
    let outcomes: BTreeSet<_> = (0..10).map(|effects| delivered(boundary, effects)).collect();
    println!("If B {title}, it delivers one of:");
    for words in &outcomes {
        println!("  {}", words.join(" "));
    }
    outcomes
}

fn main() {
    println!("A sends {}. B crashes once, and recovers.", WORDS.join(" "));
    for words in outcomes("stores a message's number first", Boundary::AtMostOnce) {
        let is_repeated = words.array_windows().any(|[first, second]| first == second);
        assert!(!is_repeated, "at most once, no word should be repeated");
    }
    for mut words in outcomes("stores the number last", Boundary::AtLeastOnce) {
        words.dedup();
        assert_eq!(words, WORDS, "at least once, no word should be skipped");
    }
}
