//! Each operation of ABD meets only a few of five replicas, so that sets stay unfinished for long.

use distsys::layer::{Layer, MILLIS, NodeId, SECONDS};
use distsys::quorum::{Abd, AbdMultiWriter};
use distsys::service::{Invoke, OpId, RegisterOp, Registers};
use distsys::sim::random::{Purpose, below, draws};
use distsys::sim::{Fault, Node, World};
use distsys::spec::registers;

/// Makes one operation a second, at a node that reaches only a random majority, or for a set often fewer nodes.
fn assert_linearizable<N: Node + Layer<Implements = Registers<u64>>>(node: &N, writers: u32) {
    for seed in 0..300 {
        let mut draws = draws(seed, Purpose::Choice, 0, 0);
        let mut world = World::new(seed, vec![node.clone(); 5]);
        for client in 0..10 {
            let mut order = Vec::from_iter(NodeId::all(5));
            order.sort_by_cached_key(|_| below(&mut draws, 1_000));
            let (at, me) = (u64::from(client) * SECONDS, order[0]);
            let (call, reached) = match me.0 < writers {
                true => (RegisterOp::Set('x', client.into()), 1 + below(&mut draws, 3) as usize),
                false => (RegisterOp::Get('x'), 3),
            };
            // The cut comes before the first phase, or about when the second one begins.
            let cut = at + below(&mut draws, 2) * 20 * MILLIS;
            world.fault_at(cut, Fault::Cut(vec![me], order[reached..].into()));
            world.request_at(at + MILLIS, me, Invoke { op: OpId { client, number: 0 }, call });
            world.fault_at(at + SECONDS / 2, Fault::Heal(vec![me], order[reached..].into()));
        }
        world.run_until(10 * SECONDS).unwrap();
        assert_eq!(registers::linearizable(&world.trace()), Ok(()), "seed {seed}");
    }
}

#[test]
fn abd_is_linearizable_whichever_majority_each_operation_meets() {
    assert_linearizable(&Abd::new(NodeId::all(5), 60 * SECONDS), 1);
    assert_linearizable(&AbdMultiWriter::new(NodeId::all(5), 60 * SECONDS), 2);
}
