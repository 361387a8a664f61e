//! The conditions that sections 5.2 and 7.2 attach to their guarantees. Each run fails without its
//! condition, and passes with it.

use distsys::history::History;
use distsys::layer::names::{A, B, C, D, E};
use distsys::layer::{Layer, MILLIS, SECONDS, Time};
use distsys::quorum::{Abd, AbdMultiWriter, Quorum};
use distsys::service::RegisterOp::{Get, Set};
use distsys::service::{RegisterResult, Registers};
use distsys::sim::{Fault, Network, Node, World};

/// D writes the values 1 to 5. Returns what E reads after it has written 6 as its first operation.
fn read_back<N: Node + Layer<Implements = Registers<u8>>>(node: N) -> Option<RegisterResult<u8>> {
    let mut world = World::new(0, vec![node; 5]).with_network(Network::calm());
    let earlier = (1..=5).map(|value| (D, Set('x', value)));
    for (client, call) in earlier.chain([(E, Set('x', 6)), (E, Get('x'))]) {
        world.invoke(client.0, client, call).unwrap();
        world.run().unwrap();
    }
    History::of(&world.trace()).unwrap().operations.pop().unwrap().result
}

#[test]
fn recorded_a_new_client_reads_its_own_write_only_if_it_asks_for_the_greatest_timestamp() {
    let got = |value| Some(RegisterResult::Got(Some(value)));
    assert_eq!(read_back(Quorum::new([A, B, C], 100 * MILLIS)), got(5));
    assert_eq!(read_back(AbdMultiWriter::new([A, B, C], 100 * MILLIS)), got(6));
}

/// Returns whether a write completes within 10 s, if its first requests reach only one replica.
fn completes<N: Node + Layer<Implements = Registers<u8>>>(node: N) -> bool {
    let mut world = World::new(0, vec![node; 4]).with_network(Network::calm());
    world.fault_at(0, Fault::Cut(vec![D], vec![B, C]));
    world.fault_at(50 * MILLIS, Fault::Heal(vec![D], vec![B, C]));
    world.run_until(MILLIS).unwrap();
    world.invoke(1, D, Set('x', 1)).unwrap();
    world.run_until(10 * SECONDS).unwrap();
    History::of(&world.trace()).unwrap().operations[0].result.is_some()
}

#[test]
fn recorded_an_operation_outlasts_lost_packets_only_if_its_client_resends() {
    const AFTER_THE_RUN: Time = 60 * SECONDS;
    for (patience, resends) in [(AFTER_THE_RUN, false), (100 * MILLIS, true)] {
        assert_eq!(completes(Quorum::new([A, B, C], patience)), resends);
        assert_eq!(completes(Abd::new([A, B, C], patience)), resends);
    }
}
