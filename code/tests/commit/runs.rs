//! The run R7.1: its times and its outcome.

use distsys::commit::TwoPhaseCommit;
use distsys::lectures::commit::two_phase;
use distsys::node::MILLIS;
use distsys::node::names::{A, B, C, D};
use distsys::service::{CommitEvent, CommitRequest, Outcome, Transaction, Write};
use distsys::sim::{Fault, What, World};
use distsys::spec::atomic_commit;

const T1: Transaction = Transaction(1);

#[test]
fn recorded_r7_1_prepares_in_one_round_and_commits_in_another() {
    let trace = two_phase();
    let told = trace.records.iter().filter_map(|record| match &record.what {
        What::Deliver { indication } => Some((record.at / MILLIS, record.node, *indication)),
        _ => None,
    });
    let commit = Outcome::Commit;
    assert_eq!(
        told.collect::<Vec<_>>(),
        [
            (46, D, CommitEvent::Ready(T1)),
            (50, C, CommitEvent::Ready(T1)),
            (62, B, CommitEvent::Decided(T1, commit)),
            (70, D, CommitEvent::Ended(T1, commit)),
            (74, C, CommitEvent::Ended(T1, commit)),
        ]
    );
    for check in [
        atomic_commit::agreement,
        atomic_commit::validity,
        atomic_commit::once,
        atomic_commit::durability,
        atomic_commit::isolation,
        atomic_commit::commits_when_calm,
        atomic_commit::termination,
    ] {
        assert_eq!(check(&trace), Ok(()));
    }
    let sends = trace.records.iter().filter(|record| matches!(record.what, What::Send { .. }));
    let by = |node| sends.clone().filter(|record| record.node == node).count();
    // The client sends three packets; the coordinator sends two prepares and two decisions; and
    // each participant sends a vote and an acknowledgement.
    assert_eq!([A, B, C, D].map(by), [3, 4, 2, 2]);
}

#[test]
fn only_what_is_committed_is_written() {
    let mut world = World::new(0, vec![TwoPhaseCommit::new(B, 100 * MILLIS); 4]);
    world.fault_at(0, Fault::Crash(D));
    // D has crashed, so T2 cannot commit.
    for (tx, participants) in [(T1, vec![C]), (Transaction(2), vec![C, D])] {
        let write = Write { key: if tx == T1 { 'a' } else { 'b' }, value: 7 };
        let work = participants.into_iter().map(|node| (node, vec![write])).collect();
        world.request_at(MILLIS, A, CommitRequest::Begin(tx, work));
        world.request_at(50 * MILLIS, A, CommitRequest::Commit(tx));
    }
    world.run_until(1_000 * MILLIS).unwrap();
    assert_eq!(world.node(C).unwrap().data(), &[('a', 7)].into());
}

#[test]
fn recorded_r7_1_shows_the_phases_and_what_is_stored() {
    let figure = distsys::lectures::CourseRun::named("R7.1").unwrap().figure();
    // A label may be broken into lines.
    let lines = figure.lines().filter_map(|line| line.strip_suffix("</text>")?.rsplit_once('>'));
    let labels = lines.map(|(_, words)| words).collect::<Vec<_>>().join(" ");
    for text in ["phase 1", "phase 2", "on disk: x = 1", "on disk: commit"] {
        assert!(labels.contains(text), "{text}");
    }
}
