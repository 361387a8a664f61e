// The tests of this folder's answer.

use super::*;

#[test]
fn vector_timestamps_settle_every_pair() {
    let conclusions = [(M2, M3), (M3, M5), (M5, M9), (M9, M5)].map(|(a, b)| by_vectors(&a, &b));
    assert_eq!(conclusions, ["a -> b", "a || b", "a -> b", "b -> a"]);
}

#[test]
fn a_lower_lamport_timestamp_proves_an_order_only_at_the_same_node() {
    assert_eq!(by_lamport(&M2, &M3), "a -> b");
    assert_eq!(by_lamport(&M3, &M5), "either a -> b or a || b");
    assert_eq!(by_lamport(&M9, &M5), "either b -> a or a || b");
}
