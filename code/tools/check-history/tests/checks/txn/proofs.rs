//! The replay accepts an order only if it proves its guarantee.

use crate::effort;
use crate::txn::brute::holds;
use crate::txn::damage::Damage;
use crate::txn::{at_once, in_turn};
use benches::database::{self, Draws, Engine, Shape};
use histories::txn::{Guarantee, Outcome, Proof, Report, STEPS, Store, judge};

#[test]
fn a_sabotaged_order_is_caught_at_every_level() {
    let history = at_once(&["r x 1, w x 2", "w x 1", "r x 1, r y", "failed: w y 1", "w z 1"]);
    type Sabotage = fn(&mut Vec<usize>);
    let sabotages: [(Sabotage, &str); 4] = [
        (|order| order.reverse(), "reads something else"),
        (|order| order.retain(|index| *index != 4), "T5 is 0 times in the order"),
        (|order| order.push(4), "T5 is 2 times in the order"),
        (|order| order.push(3), "T4 is 1 times in the order"),
    ];
    for store in [Store::Lists, Store::Registers] {
        let report = judge(store, Guarantee::StrictSerializable, &history, STEPS).unwrap();
        let Report::Holds(Proof { commits, .. }) = report else { panic!("{report:?}") };
        for &guarantee in Guarantee::ALL {
            let proof = Proof { guarantee, commits: commits.clone(), snapshots: vec![0, 1, 2, 3] };
            assert_eq!(proof.replay(store, &history), Ok(()));
            for (sabotage, reason) in sabotages {
                let mut proof = proof.clone();
                sabotage(&mut proof.commits);
                let error = proof.replay(store, &history).unwrap_err();
                assert!(error.ends_with(reason), "{guarantee:?}: {error}");
            }
        }
    }
}

#[test]
fn real_time_and_overlapping_writers_are_replayed() {
    let history = in_turn(&["w x 1", "w x 2"]);
    let replay = |guarantee, commits: [usize; 2], snapshots: &[usize]| {
        let proof = Proof { guarantee, commits: commits.to_vec(), snapshots: snapshots.to_vec() };
        proof.replay(Store::Registers, &history).is_ok()
    };
    assert!(replay(Guarantee::Serializable, [1, 0], &[]));
    assert!(!replay(Guarantee::StrictSerializable, [1, 0], &[]));
    assert!(replay(Guarantee::SnapshotIsolation, [0, 1], &[0, 1]));
    for snapshots in [&[0, 0][..], &[0, 2], &[0]] {
        assert!(!replay(Guarantee::SnapshotIsolation, [0, 1], snapshots), "{snapshots:?}");
    }
}

/// Whatever a broken search might return, it proves no guarantee that brute force refutes.
#[test]
fn no_random_order_proves_what_is_false() {
    let mut draws = Draws(5);
    let mut accepted = [0; 5];
    for seed in 0..effort::seeds(1_200, 200_000) {
        let store = [Store::Lists, Store::Registers][draws.below(2)];
        let (engine, transactions, clients) = (Engine::Latest, 3, 2);
        let shape = Shape { store, engine, transactions, clients, keys: 2, writes: 50, trouble: 8 };
        let history = database::history(shape, seed);
        let damage = Damage::ALL[draws.below(Damage::ALL.len())];
        let history = damage.done_to(store, &history, &mut draws).unwrap_or(history);
        for (&guarantee, accepted) in Guarantee::ALL.iter().zip(&mut accepted) {
            let mut random = || {
                let mut commits = vec![0, 1, 2];
                (1..3).for_each(|at| commits.swap(at, draws.below(at + 1)));
                commits
                    .retain(|it| history[*it].outcome == Outcome::Committed || draws.below(2) == 0);
                Proof { guarantee, commits, snapshots: (1..=3).map(|it| draws.below(it)).collect() }
            };
            if let Some(proof) =
                (0..8).map(|_| random()).find(|it| it.replay(store, &history).is_ok())
            {
                assert!(holds(store, guarantee, &history), "{proof:?} of {history:?}");
                *accepted += 1;
            }
        }
    }
    assert!(accepted.iter().all(|it| *it > 50), "{accepted:?}");
}
