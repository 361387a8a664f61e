// The tests of this folder's answer.

use super::*;

#[test]
fn the_timestamps_are_those_of_the_solution() {
    assert_eq!(timestamps(&RUN), [1, 2, 2, 3, 3, 3, 4, 4, 5, 5, 6, 7, 7, 8, 9, 8, 10, 11]);
}
