//! A shared map with few values, which are set again and again. The scenarios never repeat a value, because their
//! properties identify a write by it.

use distsys::layer::{Layer, MILLIS, NodeId, Nodes, SECONDS};
use distsys::service::{MapRequest, SharedMap};
use distsys::sim::random::{Purpose, below, draws};
use distsys::sim::{Fault, Node, World};

/// In each round, some of three nodes set a key at the same moment, after a restart if their model allows one. Asserts that
/// all nodes then hold only values of this round.
pub fn assert_last_sets_win<N: Node + Layer<Implements = SharedMap<char, Option<u64>>>>(node: &N) {
    for seed in 0..30 {
        let mut draws = draws(seed, Purpose::Workload, 0, 0);
        let mut world = World::new(seed, vec![node.clone(); 3]);
        for round in 0..12 {
            let (now, first, mut written) = (round * 2 * SECONDS, below(&mut draws, 3), Vec::new());
            for writer in (first..=first + below(&mut draws, 2)).map(|it| NodeId(it as u32 % 3)) {
                if N::MODEL.nodes == Nodes::CrashRecovery && below(&mut draws, 3) == 0 {
                    world.fault_at(now + MILLIS, Fault::Crash(writer));
                    world.fault_at(now + 2 * MILLIS, Fault::Recover(writer));
                }
                let value = below(&mut draws, 2).checked_sub(1);
                world.request_at(now + 3 * MILLIS, writer, MapRequest::Set { key: 'x', value });
                written.push(value);
            }
            for reader in world.nodes() {
                world.request_at(now + SECONDS, reader, MapRequest::Read { key: 'x' });
            }
            world.run_until(now + SECONDS).expect("the run is valid");
            let trace = world.trace();
            for reader in world.nodes() {
                let held = trace.indications(reader).pop().expect("a read is answered").values;
                let is_current = !held.is_empty() && held.iter().all(|it| written.contains(it));
                assert!(
                    is_current,
                    "seed {seed}: {reader} holds {held:?} after sets of {written:?}"
                );
            }
        }
    }
}
