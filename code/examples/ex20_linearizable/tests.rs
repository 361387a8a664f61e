// The tests of this folder's answer.

use super::*;

#[test]
fn the_history_is_linearizable_only_without_the_read_of_4_or_the_final_read() {
    assert!(explain(HISTORY).is_none());
    let reads = (0..HISTORY.len()).filter(|&i| matches!(HISTORY[i], (_, Get(_), ..)));
    let guilty: Vec<_> = reads.filter(|&i| explain(&without(HISTORY, i)).is_some()).collect();
    assert_eq!(guilty, [1, 4]);
}

#[test]
fn a_read_may_miss_a_write_only_if_they_overlap() {
    let finds_order = |start| linearize(0, &[(1, Set(1), 0, 10), (2, Get(0), start, 20)]).is_some();
    assert_eq!([5, 15].map(finds_order), [true, false]);
}
