// The tests of this folder's answer.

use super::*;

#[test]
fn with_stable_storage_every_message_is_delivered_once_and_in_order() {
    assert_eq!(story(true), ["alfa", "bravo", "charlie", "delta"]);
}

#[test]
fn without_it_two_messages_are_lost_and_a_reused_number_swaps_the_others() {
    assert_eq!(story(false), ["charlie", "bravo"]);
}

#[test]
fn a_resent_message_is_confirmed_but_neither_delivered_nor_kept() {
    let (mut receiver, mut delivered) = (Receiver::new(), Vec::new());
    let confirmed = [(1, "alfa"); 2].map(|packet| receiver.receive(packet, &mut delivered));
    assert_eq!((confirmed, delivered, receiver.buffer.len()), ([1, 1], vec!["alfa"], 0));
}
