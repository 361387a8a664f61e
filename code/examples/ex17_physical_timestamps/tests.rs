// The tests of this folder's answer.

use super::*;

const WRITERS: [char; 4] = ['B', 'A', 'B', 'A'];

#[test]
fn a_write_is_lost_once_the_skew_reaches_the_time_between_writes() {
    assert_eq!([9, 10].map(|skew| lost(Clock::Physical, &WRITERS, 10, skew)), [0, 2]);
}

#[test]
fn lamport_timestamps_lose_no_write_whatever_the_skew() {
    assert_eq!(lost(Clock::Lamport, &WRITERS, 10, 1_000), 0);
}
