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
    let (mut a, mut b, mut delivered) = (Sender::default(), new_receiver(), Vec::new());
    // The first confirmation does not reach A.
    arrive(store(&mut a, "alfa"), &mut Sender::default(), &mut b, &mut delivered);
    resend(&mut a, &mut b, &mut delivered);
    assert_eq!((delivered, a.unconfirmed.len(), b.buffer.len()), (vec!["alfa"], 0, 0));
}
