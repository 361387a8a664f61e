// The tests of this folder's answer.

use super::*;

#[test]
fn every_node_delivers_all_messages_in_one_fifo_order() {
    let [.., (_, [a, b, c])] = runs();
    assert!(a == b && b == c, "{a:?}, {b:?}, {c:?}");
    for expected in [["a1", "a2"], ["b1", "b2"]] {
        let of_sender: Vec<_> = a.iter().copied().filter(|msg| expected.contains(msg)).collect();
        assert_eq!(of_sender, expected);
    }
}

#[test]
fn fifo_broadcast_alone_lets_the_nodes_disagree() {
    let [(_, [a, b, _]), ..] = runs();
    assert_ne!(a, b);
}

#[test]
fn without_acknowledgements_the_idle_node_holds_up_every_message() {
    let [_, (_, orders), _] = runs();
    assert_eq!(orders.map(|order| order.len()), [0, 0, 0]);
}
