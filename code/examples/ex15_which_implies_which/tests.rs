// The tests of this folder's answer.

use super::*;

#[test]
fn a_reply_that_overtakes_its_question_is_fifo_but_not_causal() {
    let asker = vec![Broadcast(0), Deliver(1), Deliver(0)];
    let replier = vec![Deliver(0), Broadcast(1), Deliver(1)];
    assert_eq!(orders(&[asker, replier], 2), [true, false, false]);
}

#[test]
fn only_the_two_implications_hold() {
    let found: BTreeSet<_> = all_runs().iter().map(|run| orders(run, MESSAGES)).collect();
    // No run is causal without being FIFO, or FIFO-total without being causal.
    let fifo_causal_total = [
        [false, false, false],
        [false, false, true],
        [true, false, false],
        [true, true, false],
        [true, true, true],
    ];
    assert_eq!(found, fifo_causal_total.into());
}
