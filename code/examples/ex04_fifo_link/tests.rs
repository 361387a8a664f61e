// The tests of this folder's answer.

use super::*;

#[test]
fn the_fifo_link_delivers_every_word_in_order() {
    assert_eq!(delivered(Fifo::new(2).over(Retransmit::new(2))), WORDS);
}

/// Otherwise the test above would also pass without a buffer.
#[test]
fn the_link_below_delivers_them_in_another_order() {
    let mut words = delivered(Retransmit::new(2));
    assert_ne!(words, WORDS);
    words.sort_unstable();
    assert_eq!(words, WORDS);
}
