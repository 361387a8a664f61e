// The tests of this folder's answer.

use super::*;

#[test]
fn a_write_is_lost_once_the_skew_reaches_the_time_between_writes() {
    let lost_writes = [9, 10].map(|skew| lost::<ByTimeOfDay<u64>>(&[B, A, B, A], 10, skew));
    assert_eq!(lost_writes, [0, 2]);
}

#[test]
fn lamport_timestamps_lose_no_write_whatever_the_skew() {
    assert_eq!(lost::<LastWriterWins<u64>>(&[B, A, B, A], 10, 1_000), 0);
}
