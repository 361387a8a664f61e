//! Transactions that could wait for too long, or make others wait.

use distsys::beside::Beside;
use distsys::history::History;
use distsys::layer::names::{A, B, C};
use distsys::layer::{Layer, MILLIS, NodeId, SECONDS};
use distsys::link::Direct;
use distsys::raft::{Options, Raft};
use distsys::service::{Invoke, OpId, Transactions, Tx, TxResult};
use distsys::sim::clock::EPOCH;
use distsys::sim::{Fault, Network, Node, World};
use distsys::spanner::commands::Command;
use distsys::spanner::{CommitWait, SmallSpanner};
use distsys::spec::transactions::{in_timestamp_order, stamped_while_open};
use tests::effort;

trait Database: Node + Layer<Implements = Transactions> {}
impl<N: Node + Layer<Implements = Transactions>> Database for N {}

fn commit_wait(nodes: u32) -> World<impl Database> {
    World::new(0, vec![CommitWait::new(nodes).over(Direct::new()); nodes as usize])
}

fn spanner(nodes: u32) -> World<impl Database> {
    let raft =
        Raft::new(nodes).with(Options { no_op: Some(Command::Pass(0)), ..Options::default() });
    World::new(
        0,
        vec![SmallSpanner::default().over(Beside::new(raft.clone(), raft)); nodes as usize],
    )
}

fn write(keys: &str, value: u64) -> Tx {
    Tx::Update { reads: [].into(), writes: keys.chars().map(|key| (key, value)).collect() }
}

/// Asks for each transaction at its second, and returns the second in which it commits, if it does.
fn commits(world: World<impl Database>, asked: &[(u64, NodeId, Tx)]) -> Vec<Option<u64>> {
    let mut world = world.with_network(Network::calm());
    for (client, (at, node, call)) in (0..).zip(asked.iter().cloned()) {
        world.request_at(at * SECONDS, node, Invoke { op: OpId { client, number: 0 }, call });
    }
    world.run_until(30 * SECONDS).unwrap();
    let trace = world.trace();
    assert_eq!(in_timestamp_order(&trace).and(stamped_while_open(&trace)), Ok(()));
    let operations = History::of(&trace).unwrap().operations.into_iter();
    let ends = operations.map(|it| it.returned.filter(|_| it.result != Some(TxResult::Aborted)));
    ends.map(|end| Some(end?.at / SECONDS)).collect()
}

#[test]
fn a_snapshot_of_the_future_waits_and_updates_do_not() {
    let read = |at| Tx::Snapshot { keys: ['x'].into(), at: Some(at) };
    let asked = [
        (3, A, read(u64::MAX)),
        (4, A, read(EPOCH + 20 * SECONDS)),
        (5, A, write("x", 1)),
        (6, A, read(EPOCH + 10 * SECONDS)),
        (15, A, write("x", 2)),
    ];
    let ends = [None, Some(20), Some(5), Some(10), Some(15)];
    for nodes in [1, 3] {
        assert_eq!(
            [commits(commit_wait(nodes), &asked), commits(spanner(nodes), &asked)],
            [ends; 2]
        );
    }
}

#[test]
fn transactions_without_keys_commit() {
    let asked = [(3, A, write("", 1)), (4, B, Tx::Snapshot { keys: [].into(), at: None })];
    assert_eq!(
        [commits(commit_wait(3), &asked), commits(spanner(3), &asked)],
        [[Some(3), Some(4)]; 2]
    );
}

#[test]
fn the_locks_of_a_coordinator_that_crashes_before_the_vote_are_released() {
    let mut world = spanner(3);
    world.fault_at(3 * SECONDS + MILLIS, Fault::Crash(C));
    let asked = [(3, C, write("xy", 1)), (3, C, write("xy", 2)), (10, A, write("xy", 3))];
    assert_eq!(commits(world, &asked), [None, None, Some(10)]);
}

#[test]
fn an_update_stays_atomic_whenever_its_coordinator_is_falsely_suspected() {
    let read = Tx::Snapshot { keys: ['x', 'y', 'z'].into(), at: None };
    let asked = [(3, C, write("xy", 1)), (4, A, write("x", 2)), (20, B, read)];
    // The coordinator resumes at about the time at which the others lose patience.
    let first = (5_900..6_200).step_by(10).map(|resumes| {
        let mut world = spanner(3);
        world.fault_at(3 * SECONDS + MILLIS, Fault::Pause(C));
        world.fault_at(resumes * MILLIS, Fault::Resume(C));
        let ends = commits(world, &asked);
        assert!(ends[1].is_some() && ends[2].is_some(), "{resumes}: {ends:?}");
        ends[0].is_some()
    });
    let first: Vec<_> = first.collect();
    assert!(effort::edited() || (first.contains(&true) && first.contains(&false)), "{first:?}");
}

#[test]
fn an_update_in_doubt_blocks_only_the_snapshots_of_its_writes() {
    let read = |key| Tx::Snapshot { keys: [key].into(), at: None };
    let asked = [(3, C, write("x", 1)), (10, A, read('x')), (11, A, read('z'))];
    let mut in_doubt = 0;
    for ms in (5..100).step_by(10) {
        let mut world = spanner(3);
        world.fault_at(3 * SECONDS + ms * MILLIS, Fault::Crash(C));
        let ends = commits(world, &asked);
        assert_eq!(ends[2], Some(11), "{ms}");
        in_doubt += u32::from(ends[1].is_none());
    }
    assert!(in_doubt > 0);
}

#[test]
fn commit_wait_refuses_an_update_that_no_snapshot_would_see() {
    let asked = [(1, B, write("x", 1)), (2, A, write("xy", 2)), (3, A, write("x", 3))];
    assert_eq!(commits(commit_wait(2), &asked), [None, None, Some(3)]);
}

#[test]
fn a_snapshot_may_come_before_the_first_command() {
    let read = Tx::Snapshot { keys: ['x', 'y'].into(), at: None };
    assert!(commits(spanner(3), &[(0, A, read)])[0].is_some());
}
