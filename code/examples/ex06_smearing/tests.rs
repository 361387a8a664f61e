// The tests of this folder's answer.

use super::*;

#[test]
fn a_message_to_a_smeared_clock_seems_to_arrive_before_it_was_sent() {
    assert_eq!(ms(measured(UNSMEARED, LINEAR, -3 * HOUR, 5 * MS)), -370);
}

#[test]
fn two_smears_disagree_unless_they_are_alike() {
    assert_eq!(ms(measured(COSINE, LINEAR, -3 * HOUR, 0)), -66);
    assert_eq!(ms(measured(LINEAR, LINEAR, -3 * HOUR, 5 * MS)), 5);
}
