//! Locks with leases, and clients that repeat their requests.

use distsys::commit::workspace::LEASE;
use distsys::commit::{TwoPhaseCommit, Workspace};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MILLIS, NodeId};
use distsys::service::{CommitEvent, CommitRequest, Transaction, Write};
use distsys::sim::{Fault, Network, World};
use distsys::spec::atomic_commit;
use model_checker::{Explored, Packets};

const X: Write = Write { key: 'x', value: 1 };

fn begin(tx: u32, participant: NodeId) -> CommitRequest {
    CommitRequest::Begin(Transaction(tx), [(participant, vec![X])].into())
}

#[test]
fn a_prepared_lock_outlasts_its_lease_whenever_the_coordinator_is_cut_off() {
    for cut in (0..100).step_by(5) {
        let nodes = vec![TwoPhaseCommit::new(A, 10 * LEASE); 3];
        let mut world = World::new(1, nodes).with_network(Network::calm());
        for (tx, at) in [(1, MILLIS), (2, 3 * LEASE)] {
            world.request_at(at, C, begin(tx, B));
            world.request_at(at + 20 * MILLIS, C, CommitRequest::Commit(Transaction(tx)));
        }
        world.fault_at(cut * MILLIS, Fault::Cut(vec![A], vec![B]));
        world.fault_at(3 * LEASE, Fault::Heal(vec![A], vec![B]));
        world.run_until(30 * LEASE).unwrap();
        atomic_commit::isolation(&world.trace()).unwrap();
    }
}

#[test]
fn workspaces_differ_if_their_leases_do() {
    let [early, late] = [0, LEASE].map(|now| {
        let mut workspace = Workspace::default();
        workspace.execute_at(now, Transaction(1), vec![X], |_| false);
        workspace
    });
    assert_ne!(early, late);
}

#[test]
fn recorded_the_model_checker_keeps_a_state_for_each_time_of_locking() {
    let states = |participant_is_busy: bool| {
        let work = participant_is_busy.then_some((B, vec![X])).into_iter().collect();
        let mut system = Explored::new(vec![TwoPhaseCommit::new(A, LEASE); 2]);
        system.packets = Packets::Reliable;
        let system = system.ticking(1, LEASE).asking(A, CommitRequest::Begin(Transaction(1), work));
        system.always("explored", |_, _| true).search().situations
    };
    // The request, the lock and the present are each before the tick or after it, in this order.
    assert_eq!(states(true) - states(false), 4);
}

#[test]
fn a_client_that_repeats_both_requests_gets_one_decision() {
    for seed in 0..50 {
        let nodes = vec![TwoPhaseCommit::new(A, 200 * MILLIS); 2];
        let mut world = World::new(seed, nodes).with_network(Network::fair_loss());
        for attempt in 0..20 {
            world.request_at(attempt * LEASE, A, begin(1, B));
            world.request_at(
                attempt * LEASE + 50 * MILLIS,
                A,
                CommitRequest::Commit(Transaction(1)),
            );
        }
        world.run_until(30 * LEASE).unwrap();
        assert!(
            matches!(world.trace().indications(A)[..], [CommitEvent::Decided(..)]),
            "seed {seed}"
        );
        atomic_commit::agreement(&world.trace()).unwrap();
    }
}
