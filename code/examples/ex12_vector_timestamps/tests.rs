// The tests of this folder's answer.

use super::*;

#[test]
fn the_timestamps_are_those_of_the_solution() {
    #[rustfmt::skip]
    let expected = [
        [1, 0, 0, 0], [1, 1, 0, 0], [2, 0, 0, 0], [3, 0, 0, 0], [2, 0, 1, 0],
        [1, 2, 0, 0], [3, 0, 0, 1], [1, 3, 0, 0], [3, 2, 0, 2], [2, 3, 2, 0],
        [2, 3, 3, 0], [3, 3, 3, 3], [2, 3, 4, 0], [4, 3, 4, 0], [5, 3, 4, 0],
        [2, 3, 5, 0], [5, 4, 4, 0], [5, 5, 5, 0],
    ];
    assert_eq!(timestamps(&RUN), expected);
}
