// The tests of this folder's answer.

use super::*;

/// Returns the measured latency three hours before the leap second, in whole ms.
fn latency(sender: Smear, receiver: Smear) -> i64 {
    measured(sender, receiver, -3.0).round() as i64
}

#[test]
fn a_message_to_a_smeared_clock_seems_to_arrive_before_it_was_sent() {
    assert_eq!(latency(Unsmeared, Linear), -370);
}

#[test]
fn two_smears_disagree_unless_they_are_alike() {
    assert_eq!([latency(Cosine, Linear), latency(Linear, Linear)], [5 - 66, 5]);
}

#[test]
fn in_the_end_every_clock_has_lost_the_whole_second() {
    assert_eq!([Unsmeared, Linear, Cosine].map(|smear| lost(smear, 12.0) as i64), [1000; 3]);
}
