// The tests of this folder's answer.

use super::*;

fn order() -> Relation {
    let times = stamp(vec![Lamport::new(); 3], EVENTS).expect("the execution is possible");
    lamport_order(EVENTS, &times)
}

#[test]
fn the_order_contains_happens_before() {
    let before = happens_before(EVENTS);
    // This pair runs against the order of the node names.
    assert!(before.holds(0, 5));
    assert!(order().contains(&before));
}

#[test]
fn node_names_break_the_ties_of_a_strict_total_order() {
    let order = order();
    assert!(order.is_irreflexive() && order.is_transitive() && order.is_total());
    assert!(order.holds(4, 0), "e4 and e0 have the timestamp 1, and A comes before C");
}
