//! The conditions that sections 7.1 and 7.3 attach to two-phase commit, and what fails without them.

use distsys::commit::TwoPhaseCommit;
use distsys::layer::names::{A, B, C, D};
use distsys::layer::{MILLIS, NodeId, SECONDS};
use distsys::lectures::arrivals;
use distsys::service::{AtomicCommit, CommitEvent, CommitRequest, Outcome, Transaction, Write};
use distsys::sim::{Fault, Network, Node, What, World};
use distsys::spec::atomic_commit;
use zoo::broken::two_phase_locks_lost;

const T1: Transaction = Transaction(1);
const PATIENCE: u64 = 200 * MILLIS;
/// When the last vote arrives, the coordinator cancels its timer, and then stores its decision.
const EFFECTS_UNTIL_STORED: u32 = 2;

/// Has A write x at these participants. The prepare requests arrive 40 ms after `start`, the votes
/// after 50 ms, and the decision after 60 ms.
fn transact<N>(world: &mut World<N>, start: u64, tx: Transaction, participants: &[NodeId])
where
    N: Node<Implements = AtomicCommit>,
{
    let write = Write { key: 'x', value: 7 };
    let work = participants.iter().map(|&node| (node, vec![write])).collect();
    world.request_at(start, A, CommitRequest::Begin(tx, work));
    world.request_at(start + 20 * MILLIS, A, CommitRequest::Commit(tx));
}

fn calm<N: Node>(node: N) -> World<N> {
    World::new(0, vec![node; 4]).with_network(Network::calm())
}

fn has_indicated<N: Node<Implements = AtomicCommit>>(world: &World<N>, event: CommitEvent) -> bool {
    let is_event =
        |what: &What<N>| matches!(what, What::Deliver { indication } if *indication == event);
    world.trace().records.iter().any(|record| is_event(&record.what))
}

#[test]
fn recorded_a_silent_coordinator_may_have_decided_either_way() {
    for (effects, outcome) in [(0, Outcome::Abort), (EFFECTS_UNTIL_STORED, Outcome::Commit)] {
        let mut world = calm(TwoPhaseCommit::new(B, PATIENCE));
        transact(&mut world, 0, T1, &[C]);
        world.fault_at(45 * MILLIS, Fault::CrashWithin(B, effects));
        world.fault_at(SECONDS, Fault::Recover(B));
        world.run_until(SECONDS - 1).unwrap();
        assert!(!has_indicated(&world, CommitEvent::Decided(T1, outcome)));
        world.run_until(2 * SECONDS).unwrap();
        assert!(has_indicated(&world, CommitEvent::Ended(T1, outcome)));
    }
}

#[test]
fn recorded_a_lost_decision_leaves_a_participant_in_doubt_until_it_is_resent() {
    let first_decision_lost = arrivals(&[(B, C, 2, None)]);
    let mut world = calm(TwoPhaseCommit::new(B, PATIENCE)).with_script(first_decision_lost);
    transact(&mut world, 0, T1, &[C]);
    world.run_until(PATIENCE).unwrap();
    assert!(atomic_commit::termination(&world.trace()).is_err());
    world.run_until(SECONDS).unwrap();
    assert_eq!(atomic_commit::termination(&world.trace()), Ok(()));
}

/// Returns whether C, which recovers while in doubt about T1, lets T2 write the same key.
fn admits_a_rival(node: impl Node<Implements = AtomicCommit>) -> bool {
    let first_decision_lost = arrivals(&[(B, C, 2, None)]);
    let mut world = calm(node).with_script(first_decision_lost);
    transact(&mut world, 0, T1, &[C]);
    world.fault_at(70 * MILLIS, Fault::Crash(C));
    world.fault_at(80 * MILLIS, Fault::Recover(C));
    transact(&mut world, 90 * MILLIS, Transaction(2), &[C]);
    world.run_until(PATIENCE).unwrap();
    has_indicated(&world, CommitEvent::Ready(Transaction(2)))
}

#[test]
fn recorded_a_participant_that_recovers_in_doubt_must_take_its_locks_again() {
    assert!(admits_a_rival(two_phase_locks_lost::TwoPhaseCommit::new(B, PATIENCE)));
    assert!(!admits_a_rival(TwoPhaseCommit::new(B, PATIENCE)));
}

#[test]
fn recorded_a_replica_that_is_cut_off_is_stale_only_if_it_is_in_doubt() {
    for (cut, is_in_doubt) in [(25 * MILLIS, false), (45 * MILLIS, true)] {
        let mut world = calm(TwoPhaseCommit::new(B, PATIENCE));
        transact(&mut world, 0, T1, &[C, D]);
        world.fault_at(cut, Fault::Cut(vec![A, B, D], vec![C]));
        world.fault_at(cut, Fault::Cut(vec![C], vec![A, B, D]));
        world.run_until(SECONDS).unwrap();
        let is_stale = world.node(C).unwrap().data() != world.node(D).unwrap().data();
        assert_eq!(is_stale, is_in_doubt);
        assert_eq!(atomic_commit::termination(&world.trace()).is_err(), is_in_doubt);
    }
}
