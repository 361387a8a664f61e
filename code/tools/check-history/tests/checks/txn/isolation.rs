//! Snapshot isolation and read committed: agreement with brute force, and examples.

use crate::effort;
use crate::txn::agreement::sample;
use crate::txn::at_once;
use crate::txn::brute::holds;
use benches::database::Draws;
use histories::txn::{Guarantee, Report, STEPS, Store, judge};

fn agrees(store: Store, guarantee: Guarantee) {
    let mut draws = Draws(7);
    let (mut kept, mut broken) = (0, 0);
    let samples = effort::seeds(2_000, 200_000);
    for _ in 0..samples {
        let history = sample(store, &mut draws);
        let expected = holds(store, guarantee, &history);
        let verdict = judge(store, guarantee, &history, STEPS).unwrap();
        match verdict {
            Report::Holds(_) => kept += 1,
            Report::Broken { .. } => broken += 1,
            _ => panic!("{verdict:?}"),
        }
        let is_kept = matches!(verdict, Report::Holds(_));
        assert_eq!(is_kept, expected, "{store:?} {guarantee:?} {verdict:?} {history:#?}");
    }
    assert!(kept.min(broken) > samples / 10, "{kept} kept, {broken} broken");
}

#[test]
fn snapshot_isolation_of_lists() {
    agrees(Store::Lists, Guarantee::SnapshotIsolation);
}

#[test]
fn snapshot_isolation_of_registers() {
    agrees(Store::Registers, Guarantee::SnapshotIsolation);
}

#[test]
fn read_committed_lists() {
    agrees(Store::Lists, Guarantee::ReadCommitted);
}

#[test]
fn read_committed_registers() {
    agrees(Store::Registers, Guarantee::ReadCommitted);
}

/// The anomalies that each guarantee forbids.
#[test]
fn each_forbids_its_anomalies() {
    let write_skew = &["r x, r y, w x 1", "r x, r y, w y 1"][..];
    let lost_update = &["w x 1", "r x 1, w x 2", "r x 1, w x 3"][..];
    let flow = &["r x 1, w y 1", "r y 1, w x 1"][..];
    for (texts, snapshot, committed) in [
        (write_skew, None, None),
        (lost_update, Some("lost update (G-single)"), None),
        (flow, Some("circular information flow (G1c)"), Some("circular information flow (G1c)")),
    ] {
        for (guarantee, expected) in
            [(Guarantee::SnapshotIsolation, snapshot), (Guarantee::ReadCommitted, committed)]
        {
            let verdict = judge(Store::Registers, guarantee, &at_once(texts), STEPS).unwrap();
            let found = match &verdict {
                Report::Broken { findings, .. } => Some(findings[0].title()),
                Report::Holds(_) => None,
                _ => panic!("{verdict:?}"),
            };
            assert_eq!(found.as_deref(), expected, "{texts:?} {guarantee:?}");
        }
    }
}
