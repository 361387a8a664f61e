//! Merges of maps, in every order, and values that are set repeatedly.

use distsys::broadcast::Causal;
use distsys::crdt::state_map::{Values, merge};
use distsys::crdt::{MultiValueMap, OperationMap, StateMap};
use distsys::layer::Layer;
use distsys::node::NodeId;
use model_checks::unfailing;
use tests::maps::assert_last_sets_win;

/// Returns all states in which each of two keys is absent or was last set with one of three
/// timestamps. Each timestamp has one value.
fn states() -> Vec<Values<char, u64>> {
    let mut all = vec![Values::new()];
    for key in ['x', 'y'] {
        let with = |state: &Values<char, u64>, time, node| {
            let mut state = state.clone();
            state.insert(key, ((time, NodeId(node)), time * 10 + u64::from(node)));
            state
        };
        let ways = [(1, 0), (1, 1), (2, 0)];
        let set = all.iter().flat_map(|state| ways.map(|(time, node)| with(state, time, node)));
        all = all.iter().cloned().chain(set).collect();
    }
    all
}

#[test]
fn merging_is_commutative_associative_and_idempotent() {
    let all = states();
    assert_eq!(all.len(), 16);
    for a in &all {
        assert_eq!(merge(a.clone(), a.clone()), *a);
        for b in &all {
            let ab = merge(a.clone(), b.clone());
            assert_eq!(ab, merge(b.clone(), a.clone()));
            for c in &all {
                let bc = merge(b.clone(), c.clone());
                assert_eq!(merge(ab.clone(), c.clone()), merge(a.clone(), bc));
            }
        }
    }
}

#[test]
fn a_write_reaches_the_other_replica_only_if_it_beats_the_old_state() {
    let state = |time, value| Values::from([('x', ((time, NodeId(0)), value))]);
    let old = state(5, "old");
    for (time, converges) in [(3, false), (6, true)] {
        let at_writer = state(time, "new");
        let at_other = merge(old.clone(), at_writer.clone());
        assert_eq!(at_other == at_writer, converges);
    }
}

#[test]
fn a_repeated_value_replaces_the_others() {
    assert_last_sets_win(&OperationMap::new().over(unfailing(3)));
    assert_last_sets_win(&StateMap::new().over(unfailing(3)));
    assert_last_sets_win(&MultiValueMap::new().over(Causal::new(3).over(unfailing(3))));
}
