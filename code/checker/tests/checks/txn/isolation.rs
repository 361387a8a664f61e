//! Snapshot isolation and read committed: agreement with brute force, and examples.

use crate::txn::agreement::{Draws, sample};
use crate::txn::at_once;
use crate::txn::brute::{History, carry_out};
use histories::txn::{
    Action, Anomaly, Isolated, Isolation, Outcome, STEPS, Store, Transaction, isolated, name,
};
use std::collections::{BTreeMap, BTreeSet};

/// Content of each key.
type State = BTreeMap<u8, Vec<u32>>;

/// All states so far, each with the keys to which the transaction before it wrote.
type Commits = Vec<(State, BTreeSet<u8>)>;

/// Returns whether the committed transactions, and some of those with an unknown outcome, can
/// commit in some order.
fn holds(store: Store, isolation: Isolation, history: &History) -> bool {
    let open: Vec<usize> =
        (0..history.len()).filter(|&i| history[i].outcome == Outcome::Unknown).collect();
    (0..1u32 << open.len()).any(|chosen| {
        let takes_part = |index: &usize| match open.iter().position(|other| other == index) {
            Some(place) => chosen >> place & 1 == 1,
            None => history[*index].outcome == Outcome::Committed,
        };
        let left: Vec<usize> = (0..history.len()).filter(takes_part).collect();
        any_order(store, isolation, history, &left, &vec![(State::new(), BTreeSet::new())])
    })
}

fn any_order(
    store: Store,
    isolation: Isolation,
    history: &History,
    left: &[usize],
    commits: &Commits,
) -> bool {
    left.is_empty()
        || left.iter().any(|&next| {
            let transaction = &history[next];
            let fits = match isolation {
                Isolation::SnapshotIsolation => has_snapshot(store, transaction, commits),
                Isolation::ReadCommitted => reads_commits(store, transaction, commits),
            };
            if !fits {
                return false;
            }
            let writes = Transaction { actions: writes(transaction), ..transaction.clone() };
            let keys = writes.actions.iter().map(key).collect();
            let state = carry_out(store, &writes, commits.last().unwrap().0.clone()).unwrap();
            let commits = [commits.as_slice(), &[(state, keys)]].concat();
            let rest: Vec<usize> = left.iter().copied().filter(|&other| other != next).collect();
            any_order(store, isolation, history, &rest, &commits)
        })
}

fn writes(transaction: &Transaction<u8, u32>) -> Vec<Action<u8, u32>> {
    let is_write = |action: &&Action<u8, u32>| matches!(action, Action::Write(..));
    transaction.actions.iter().filter(is_write).cloned().collect()
}

fn key(action: &Action<u8, u32>) -> u8 {
    match action {
        Action::Write(key, _) | Action::Read(key, _) => *key,
    }
}

/// Returns whether all reads saw the same state, after which no transaction wrote to the same keys.
fn has_snapshot(store: Store, transaction: &Transaction<u8, u32>, commits: &Commits) -> bool {
    let keys: BTreeSet<u8> = writes(transaction).iter().map(key).collect();
    (0..commits.len()).any(|at| {
        carry_out(store, transaction, commits[at].0.clone()).is_some()
            && commits[at + 1..].iter().all(|(_, written)| written.is_disjoint(&keys))
    })
}

/// Returns whether each read saw some committed state, perhaps with some of the earlier writes of
/// its own transaction: this guarantee does not require that it sees the last of them.
fn reads_commits(store: Store, transaction: &Transaction<u8, u32>, commits: &Commits) -> bool {
    let only = |actions| Transaction { actions, ..transaction.clone() };
    (0..transaction.actions.len()).all(|at| {
        let read = only(vec![transaction.actions[at].clone()]);
        let own = writes(&only(transaction.actions[..at].to_vec()));
        (0..=own.len()).map(|number| only(own[..number].to_vec())).any(|own| {
            commits.iter().any(|(state, _)| {
                let state = carry_out(store, &own, state.clone()).unwrap();
                carry_out(store, &read, state).is_some()
            })
        })
    })
}

fn agrees(store: Store, isolation: Isolation) {
    let mut draws = Draws(7);
    let (mut kept, mut broken) = (0, 0);
    for _ in 0..5_000 {
        let history = sample(store, &mut draws);
        let expected = holds(store, isolation, &history);
        let verdict = isolated(store, isolation, &history, STEPS).unwrap();
        match verdict {
            Isolated::Kept(_) => kept += 1,
            Isolated::Broken(_) | Isolated::NoOrder(_) => broken += 1,
            Isolated::NotDecided(_) => panic!("so few are decided"),
        }
        let is_kept = matches!(verdict, Isolated::Kept(_));
        assert_eq!(is_kept, expected, "{store:?} {isolation:?} {verdict:?} {history:#?}");
    }
    assert!(kept > 500 && broken > 500, "{kept} kept, {broken} broken");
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
