// The tests of this folder's answer.

use super::*;

#[test]
fn each_purchase_is_charged_once_and_a_retry_gets_the_stored_result() {
    let (charges, responses) = run(|_| false);
    assert_eq!(charges, 2);
    assert_eq!(responses, ["receipt 1", "receipt 1", "receipt 1", "receipt 2"]);
}

#[test]
fn a_late_duplicate_is_recognised_too() {
    let mut server = Server::default();
    assert_eq!([1, 2, 1].map(|id| server.on_request(id)), ["receipt 1", "receipt 2", "receipt 1"]);
}

#[test]
fn a_record_that_a_crash_erases_lets_a_retry_be_charged() {
    let (charges, _) = run(|handled| handled == CRASH_AFTER);
    assert_eq!(charges, 3);
}
