// The tests of this folder's answer.

use super::*;

#[test]
fn the_error_is_half_the_difference_between_the_latencies() {
    assert_eq!([error(10, 0), error(6, 4), error(5, 5), error(0, 10)], [5.0, 1.0, 0.0, -5.0]);
    assert_eq!([error(7, 0), error(0, 7)], [3.5, -3.5]);
}
