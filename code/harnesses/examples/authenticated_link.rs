// Tries the authenticated link against an adversary who does not know the key.

#[path = "../../src/algorithms/link/authenticated.rs"]
mod authenticated;

#[path = "shared/words.rs"]
mod words;

use distsys::harness::{Harness, Setup};
use distsys::layer::names::{A, B};
use distsys::scenarios::definitions;
use distsys::sim::{Forging, Mutator, Rate};
use distsys::spec::fair_loss_link::AGAIN_AND_AGAIN;
use distsys::*;
use words::send;

fn main() {
    let attacked = |seed| {
        let node = authenticated::Authenticated::new(3, authenticated::Key::new([7; 32]));
        let (mut setup, often) = (Setup::new(seed, vec![node; 3]), Rate::percent(20));
        setup.world.forging = Forging { tampering: often, spoofing: often, replay: often };
        setup.world.mutator = Some(Mutator::from(scenarios::authenticated::tamper));
        setup
    };
    Harness::of(definitions::authenticated_link())
        .runs(30, "A sends B a word, which may be modified, spoofed or replayed", move |seed| {
            attacked(seed).with_requests(send(&["alfa"], &[(A, B)], 1))
        })
        .runs(10, "A sends two words again and again", move |seed| {
            attacked(seed).with_requests(send(&["alfa", "bravo"], &[(A, B); AGAIN_AND_AGAIN], 100))
        })
        .drawn_runs(40, move |_, seed| attacked(seed))
        .check();
}
