//! Atomic commitment, section 7.1.

use super::{CourseRun, Played, arrivals, scripted};
use algorithms::commit::TwoPhaseCommit;
use contract::node::MILLIS;
use contract::node::names::{A, B, C, D};
use contract::service::{AtomicCommit, CommitRequest, Transaction, Write};
use scenarios::commit::{PATIENCE, style};
use simulator::{Fault, Script, TraceOf};

pub(super) const RUNS: &[CourseRun] = &[CourseRun {
    id: "R7.1",
    title: "two-phase commit",
    caption: "A and B each store their writes before they vote yes. The coordinator stores its decision before it sends it.",
    play: || Played::new(two_phase().text(), drawn()),
}];

/// Options for drawing these runs, with the names that the lectures use.
pub fn drawn() -> figures::Style {
    style(&["client", "coordinator", "A", "B"])
}

/// Plays R7.1: a transaction commits at two participants, which are C and D in the code.
pub fn two_phase() -> TraceOf<AtomicCommit> {
    two_phase_with(&[])
}

/// Plays R7.1 with these faults, each with its time in milliseconds.
pub fn two_phase_with(faults: &[(u64, Fault)]) -> TraceOf<AtomicCommit> {
    let t1 = Transaction(1);
    let script = Script {
        faults: Some(faults.iter().map(|(ms, fault)| (ms * MILLIS, fault.clone())).collect()),
        ..arrivals(&[
            (A, C, 1, Some(8)),
            (A, D, 1, Some(8)),
            (A, B, 1, Some(38)),
            (B, D, 1, Some(46)),
            (B, C, 1, Some(50)),
            (C, B, 1, Some(58)),
            (D, B, 1, Some(62)),
            (B, D, 2, Some(70)),
            (B, C, 2, Some(74)),
        ])
    };
    let work = [(C, Write { key: 'x', value: 1 }), (D, Write { key: 'y', value: 2 })];
    let work = work.map(|(node, write)| (node, vec![write])).into();
    let requests = [(0, A, CommitRequest::Begin(t1, work)), (30, A, CommitRequest::Commit(t1))];
    // 450 ms are enough for everything that the drawings show.
    scripted(vec![TwoPhaseCommit::new(B, PATIENCE); 4], script, requests, 450)
}
