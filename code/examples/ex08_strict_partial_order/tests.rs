// The tests of this folder's answer.

use super::*;

#[test]
fn the_three_rules_order_a_chain_of_messages() {
    let expected = [(0, 1), (0, 2), (0, 3), (1, 2), (1, 3), (2, 3)];
    assert_eq!(happens_before(&FIRST), expected.into());
    assert_eq!(properties(&FIRST), [true, true, true]);
}

#[test]
fn events_at_different_nodes_without_a_message_are_not_ordered() {
    assert_eq!(happens_before(&[('A', None), ('B', None), ('A', None)]), [(0, 2)].into());
}

#[test]
fn a_message_that_goes_back_in_time_leaves_only_transitivity() {
    assert_eq!(properties(&SECOND), [false, true, false]);
}
