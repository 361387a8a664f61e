// The tests of this folder's answer.

use super::*;

#[test]
fn only_entries_on_a_quorum_can_be_committed() {
    assert_eq!(LOGS.map(most_committed), [1, 2, 2]);
}

#[test]
fn a_later_last_term_beats_a_longer_log() {
    assert_eq!(LOGS.map(votes_for), [1, 2, 3]);
}

#[test]
fn a_follower_rejects_a_prefix_that_is_too_long_or_ends_in_another_term() {
    assert_eq!([repair(B, C), repair(B, A), repair(B, &[])], [2, 1, 0]);
}
