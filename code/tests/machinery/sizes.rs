//! A number of nodes that does not fit is refused.

use distsys::broadcast::Eager;
use distsys::layer::Layer;
use distsys::link::Retransmit;
use distsys::raft::Raft;
use distsys::scenarios::{Run, Scenario, quorums};
use distsys::sim::{World, WorldOf};
use tests::strict::Strict;

#[test]
#[should_panic(
    expected = "this world has 5 nodes, but a layer of node A was built for another number"
)]
fn a_raft_for_three_does_not_run_among_five() {
    World::new(0, vec![Raft::<u8>::new(3); 5]);
}

#[test]
#[should_panic(expected = "was built for another number")]
fn a_broadcast_in_a_stack_leaves_no_node_out() {
    WorldOf::new(0, vec![Eager::<u8>::new(2).over(Retransmit::new(3)); 3]);
}

#[test]
fn a_scenario_builds_as_many_nodes_as_its_parameter_says() {
    let scenario = Scenario::new(
        "mine",
        "",
        quorums::PARAMETERS,
        Vec::new,
        |_| vec![Raft::<u8>::new(5); 5],
        |_| Ok(Vec::new()),
    );
    assert_eq!(
        Run::new(&scenario, 0).strictly_broken(&scenario).unwrap_err(),
        "mine builds 5 nodes, but its parameter \"nodes\" is 3"
    );
}
