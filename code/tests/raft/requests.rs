//! How a request to change the members travels.

use distsys::layer::SECONDS;
use distsys::layer::names::{A, B, C};
use distsys::raft::Extended;
use distsys::service::{LogCall, MemberChange};
use distsys::sim::World;

#[test]
fn a_removal_has_its_name_in_the_trace() {
    let mut world = World::new(1, vec![Extended::<u8, ()>::new(3); 3]);
    world.request(A, LogCall::Change(MemberChange::Remove(C)));
    world.run_until(10 * SECONDS).unwrap();
    assert_eq!(world.node(B).unwrap().members(), [A, B].into());
    let trace = world.trace().text().to_string();
    assert!(trace.contains("msg: Remove(C)") && !trace.contains("N4294967295"));
}
