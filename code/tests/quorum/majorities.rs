//! Each operation of ABD meets only a few of five replicas, so that sets stay unfinished for long.

use distsys::layer::{Layer, MILLIS, NodeId, SECONDS};
use distsys::quorum::{Abd, AbdMultiWriter};
use distsys::service::{Invoke, OpId, RegisterOp, Registers};
use distsys::sim::random::{Purpose, below, draws};
use distsys::sim::{Fault, Network, Node, World};
use distsys::spec::registers;

/// Makes one operation a second, at a client that reaches only a random majority, or for a set often fewer nodes,
/// and then restarts.
fn assert_linearizable<N: Node + Layer<Implements = Registers<u64>>>(node: &N, writers: u32) {
    for seed in 0..300 {
        let mut draws = draws(seed, Purpose::Choice, 0, 0);
        let mut world = World::new(seed, vec![node.clone(); 9]).with_network(Network::calm());
        for client in 0..10 {
            let mut order: Vec<_> = NodeId::all(5).collect();
            order.sort_by_cached_key(|_| below(&mut draws, 1_000));
            let (at, me) = (
                u64::from(client) * SECONDS,
                NodeId(5 + below(&mut draws, 2 * u64::from(writers)) as u32),
            );
            let (call, reached) = if me.0 < 5 + writers {
                (RegisterOp::Set('x', client.into()), 1 + below(&mut draws, 3) as usize)
            } else {
                (RegisterOp::Get('x'), 3)
            };
            // A set that asks for the timestamps first is cut off only in its second phase.
            let cut = at + if writers > 1 { 15 * MILLIS } else { 0 };
            world.fault_at(at, Fault::Cut(vec![me], order[3..].into()));
            for &node in &order[reached..3] {
                world.fault_at(cut, Fault::Cut(vec![me], vec![node]));
            }
            world.request_at(at + MILLIS, me, Invoke { op: OpId { client, number: 0 }, call });
            world.fault_at(at + SECONDS / 4, Fault::Crash(me));
            world.fault_at(at + SECONDS / 3, Fault::Recover(me));
            world.fault_at(at + SECONDS / 2, Fault::Heal(vec![me], order[reached..].into()));
        }
        world.run_until(10 * SECONDS).unwrap();
        assert_eq!(
            registers::linearizable(&world.trace()),
            distsys::scenarios::Outcome::Holds,
            "seed {seed}"
        );
    }
}

#[test]
fn abd_is_linearizable_whichever_majority_each_operation_meets() {
    assert_linearizable(&Abd::new(NodeId::all(5), 60 * SECONDS), 1);
}

#[test]
fn so_is_abd_with_many_writers() {
    assert_linearizable(&AbdMultiWriter::new(NodeId::all(5), 60 * SECONDS), 2);
}
