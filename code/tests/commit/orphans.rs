//! The locks of a transaction whose client crashes or is slow.

use distsys::commit::TwoPhaseCommit;
use distsys::node::MILLIS;
use distsys::node::names::{A, B, C, D};
use distsys::scenarios::{self, Run};
use distsys::service::{CommitRequest, Transaction, Write};
use distsys::sim::{Fault, Network, Script, What, World};
use tests::golden;
use tests::strict::Strict;

/// Returns the transaction whose write stays at C. A begins T1 at once, and asks to commit it at the time `first`.
/// D begins T2 at the time `second`, and asks to commit it a second later. All times are in milliseconds.
fn winner(first: u64, second: u64, faults: &[(u64, Fault)]) -> Option<u64> {
    let nodes = vec![TwoPhaseCommit::new(B, 200 * MILLIS); 4];
    let mut world = World::new(0, nodes).with_network(Network::calm());
    for (tx, client, begin, commit) in [(1, A, 0, first), (2, D, second, second + 1_000)] {
        let work = [(C, vec![Write { key: 'x', value: tx.into() }])].into();
        world.request_at(begin * MILLIS, client, CommitRequest::Begin(Transaction(tx), work));
        world.request_at(commit * MILLIS, client, CommitRequest::Commit(Transaction(tx)));
    }
    for (at, fault) in faults {
        world.fault_at(at * MILLIS, fault.clone());
    }
    world.run().unwrap();
    world.node(C).unwrap().data().get(&'x').copied()
}

#[test]
fn the_locks_of_a_crashed_client_expire() {
    golden::pin(winner(100, 2_100, &[(50, Fault::Crash(A))]), Some(2));
    assert_eq!(winner(100, 7_000, &[(50, Fault::Crash(A))]), Some(2));
}

#[test]
fn a_slow_client_loses_its_locks_only_after_the_lease_and_then_cannot_commit() {
    golden::pin([1_900, 2_100].map(|second| winner(9_000, second, &[])), [Some(1), Some(2)]);
    assert_eq!([500, 7_000].map(|second| winner(9_000, second, &[])), [Some(1), Some(2)]);
}

#[test]
fn the_locks_of_a_transaction_in_doubt_never_expire() {
    let away = [(125, Fault::Crash(B)), (9_500, Fault::Recover(B))];
    assert_eq!(winner(100, 9_000, &away), None);
}

#[test]
fn fault_tolerant_commit_goes_on_after_an_abandoned_transaction() {
    let scenario = scenarios::commit::scenarios().remove(1);
    let run = Run::new(&scenario, 0).with("abandoned", 1).with("rest", 5_000);
    let report = run.with_script(Script::calm()).strict_report(&scenario).unwrap();
    assert_eq!(report.broken(), None);
    let commit = What::Deliver { indication: "Ended(T2, Commit)".to_string() };
    assert_eq!(report.trace.records.iter().filter(|it| it.what == commit).count(), 3);
}
