//! A message that cannot be sealed, and the cost of a receiver that has crashed.

use distsys::layer::SECONDS;
use distsys::layer::names::{A, B};
use distsys::link::{Authenticated, Retransmit, authenticated::Key};
use distsys::service::SendTo;
use distsys::sim::{Fault, What, World};
use std::collections::BTreeMap;
use tests::golden;

#[test]
#[should_panic(expected = "cannot be sealed")]
fn a_message_that_cannot_be_sealed_is_not_skipped() {
    let mut world = World::new(1, vec![Authenticated::new(2, Key::new([1; 32])); 2]);
    world.request(A, SendTo { to: B, msg: BTreeMap::from([((1, 2), 3)]) });
    world.run().unwrap();
}

#[test]
fn a_crashed_receiver_costs_one_window_in_each_pause() {
    let packets_a_second = |link: Retransmit<u32>| {
        let mut world = World::new(1, vec![link; 2]);
        world.fault_at(0, Fault::Crash(B));
        for msg in 0..100 {
            world.request(A, SendTo { to: B, msg });
        }
        world.run_until(10 * SECONDS - 1).unwrap();
        world.trace().records.iter().filter(|it| matches!(it.what, What::Send { .. })).count() / 10
    };
    golden::pin(packets_a_second(Retransmit::new(2)), 160);
    assert!(packets_a_second(Retransmit::new(2).with_window(8).with_pause(SECONDS)) <= 8);
}
