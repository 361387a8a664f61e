//! An NTP client whose server is slow, or down for long.

use distsys::clock::{Estimated, Ntp};
use distsys::layer::SECONDS;
use distsys::layer::names::{A, B};
use distsys::sim::{Fault, What, World};

#[test]
fn a_client_asks_at_its_usual_rate_until_its_server_returns() {
    let [usual, alone] = [0, 3_000].map(|outage| {
        let mut world = World::new(1, vec![Ntp::new(vec![B], 4), Ntp::new(vec![], 4)]);
        world.fault_at(0, Fault::Crash(B));
        world.fault_at(outage * SECONDS, Fault::Recover(B));
        world.run_until(3_600 * SECONDS).unwrap();
        let trace = world.trace();
        assert!(trace.indications(A).iter().any(|it| matches!(it, Estimated::Round(_))));
        let later = trace.records.iter().filter(|it| it.node == A && it.at > 600 * SECONDS);
        later.filter(|it| matches!(it.what, What::Send { .. })).count()
    });
    assert!(alone < 2 * usual, "{alone} requests instead of {usual}");
}

#[test]
fn answers_count_even_if_each_takes_longer_than_a_round() {
    let mut world =
        World::new(1, vec![Ntp::new(vec![B], 1), Ntp::new(vec![], 1).with_work(3 * SECONDS)]);
    world.run_until(60 * SECONDS).unwrap();
    assert!(world.trace().indications(A).iter().any(|it| matches!(it, Estimated::Round(_))));
}
