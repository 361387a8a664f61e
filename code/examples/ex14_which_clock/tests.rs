// The tests of this folder's answer.

use super::*;

#[test]
fn each_question_gets_its_true_answer_from_one_clock_only() {
    let [duration, order, date] = tasks().map(|(_, clocks)| clocks.since_start());
    assert_eq!(duration.map(|passed| passed == 5), [false, true, false]);
    assert_eq!(order.map(|passed| passed > 0), [false, false, true]);
    assert_eq!(date.map(|passed| passed == 86_400), [true, false, false]);
}
