// The tests of this folder's answer.

use super::*;

#[test]
fn a_timeout_does_not_tell_whether_the_card_was_charged() {
    for fault in [RequestLost, ServerDown, CrashBeforeCharging] {
        assert_eq!(pay(fault, 1), ("timeout", 0), "{fault:?}");
    }
    for fault in [CrashAfterCharging, ServerSlow, ResponseLost] {
        assert_eq!(pay(fault, 1), ("timeout", 1), "{fault:?}");
    }
}

#[test]
fn a_retry_repairs_a_lost_request_but_charges_twice_after_a_lost_response() {
    assert_eq!(pay(RequestLost, 2), ("paid", 1));
    assert_eq!(pay(ResponseLost, 2), ("paid", 2));
    assert_eq!(pay(AllWell, 2), ("paid", 1));
}
