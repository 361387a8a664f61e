//! The two rules that keep a snapshot from changing, and what a reader sees without each.

use distsys::history::History;
use distsys::layer::names::{A, B};
use distsys::layer::{Layer, MILLIS, NodeId, SECONDS};
use distsys::link::Direct;
use distsys::service::{Invoke, Key, OpId, Transactions, Tx, TxResult};
use distsys::sim::clock::{EPOCH, LocalClock};
use distsys::sim::{Network, Node, World};
use distsys::spanner::CommitWait;
use zoo::broken::{snapshot_does_not_wait, snapshot_not_remembered};

/// The lesson's millisecond, stretched so that the network's delay does not matter.
const TICK: u64 = 100 * MILLIS;

fn write(keys: &str) -> Tx {
    Tx::Update { reads: [].into(), writes: keys.chars().map(|key| (key, 1)).collect() }
}

fn read_at_17(key: Key) -> Tx {
    Tx::Snapshot { keys: [key].into(), at: Some(EPOCH + 17 * TICK) }
}

/// Plays the transactions with the clocks of R8.6, and returns the values read. A stores x and z, and B stores y.
fn values_read(
    node: impl Node<Implements = Transactions>,
    asked: &[(u64, NodeId, Tx)],
) -> Vec<Option<u64>> {
    let mut world = World::new(0, vec![node; 2]).with_network(Network::calm());
    for (node, ahead, uncertainty) in [(A, 2, 4), (B, -3, 3)] {
        let offset = ahead * TICK as i64;
        world.set_clock(node, LocalClock { offset, drift_ppm: 0, uncertainty: uncertainty * TICK });
    }
    for (client, (at, node, call)) in (0..).zip(asked.iter().cloned()) {
        world.request_at(at * TICK, node, Invoke { op: OpId { client, number: 0 }, call });
    }
    world.run_until(10 * SECONDS).unwrap();
    let mut values = Vec::new();
    for operation in History::of(&world.trace()).unwrap().operations {
        let Some(TxResult::Committed { read, .. }) = operation.result else { panic!("it commits") };
        values.extend(read.into_values());
    }
    values
}

#[test]
fn recorded_a_read_that_does_not_wait_for_a_commit_sees_half_a_transaction() {
    let asked = [(10, A, write("xz")), (12, A, read_at_17('x')), (30, A, read_at_17('z'))];
    let broken = snapshot_does_not_wait::CommitWait::new(2).over(Direct::new());
    assert_eq!(values_read(broken, &asked), [None, Some(1)]);
    assert_eq!(values_read(CommitWait::new(2).over(Direct::new()), &asked), [Some(1), Some(1)]);
}

#[test]
fn recorded_a_snapshot_changes_if_a_node_forgets_its_timestamp() {
    let asked = [(12, A, read_at_17('y')), (13, B, write("y")), (30, A, read_at_17('y'))];
    let broken = snapshot_not_remembered::CommitWait::new(2).over(Direct::new());
    assert_eq!(values_read(broken, &asked), [None, Some(1)]);
    assert_eq!(values_read(CommitWait::new(2).over(Direct::new()), &asked), [None, None]);
}
