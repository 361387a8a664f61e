//! Snapshot isolation and read committed: agreement with brute force, and examples.

use crate::effort;
use crate::txn::agreement::sample;
use crate::txn::at_once;
use crate::txn::brute::holds;
use benches::database::Draws;
use histories::txn::{Anomaly, Guarantee, Isolated, Isolation, STEPS, Store, isolated, name};

fn agrees(store: Store, isolation: Isolation) {
    let mut draws = Draws(7);
    let (mut kept, mut broken) = (0, 0);
    let guarantee = match isolation {
        Isolation::SnapshotIsolation => Guarantee::SnapshotIsolation,
        Isolation::ReadCommitted => Guarantee::ReadCommitted,
    };
    let samples = effort::seeds(2_000, 200_000);
    for _ in 0..samples {
        let history = sample(store, &mut draws);
        let expected = holds(store, guarantee, &history);
        let verdict = isolated(store, isolation, &history, STEPS).unwrap();
        match verdict {
            Isolated::Kept(_) => kept += 1,
            Isolated::Broken(_) | Isolated::NoOrder(_) => broken += 1,
            Isolated::NotDecided(_) => panic!("so few are decided"),
        }
        let is_kept = matches!(verdict, Isolated::Kept(_));
        assert_eq!(is_kept, expected, "{store:?} {isolation:?} {verdict:?} {history:#?}");
    }
    assert!(kept.min(broken) > samples / 10, "{kept} kept, {broken} broken");
}

#[test]
fn snapshot_isolation_of_lists() {
    agrees(Store::Lists, Isolation::SnapshotIsolation);
}

#[test]
fn snapshot_isolation_of_registers() {
    agrees(Store::Registers, Isolation::SnapshotIsolation);
}

#[test]
fn read_committed_lists() {
    agrees(Store::Lists, Isolation::ReadCommitted);
}

#[test]
fn read_committed_registers() {
    agrees(Store::Registers, Isolation::ReadCommitted);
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
        for (isolation, expected) in
            [(Isolation::SnapshotIsolation, snapshot), (Isolation::ReadCommitted, committed)]
        {
            let verdict = isolated(Store::Registers, isolation, &at_once(texts), STEPS).unwrap();
            let found = match &verdict {
                Isolated::Broken(anomaly) => Some(name(anomaly)),
                Isolated::NoOrder(cycle) => Some(name(&Anomaly::Cycle(cycle.clone()))),
                Isolated::Kept(_) => None,
                Isolated::NotDecided(lack) => panic!("{lack:?}"),
            };
            assert_eq!(found, expected, "{texts:?} {isolation:?}");
        }
    }
}
