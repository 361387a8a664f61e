//! The properties of links, applied to traces made by hand. The tests of each topic, in `code/tests`, show that each of
//! its properties rejects a mutant.

mod logs;
mod short_histories;

use algorithms::link::Direct;
use contract::layer::names::{A, B};
use contract::service::{Deliver, SendTo};
use properties::{fifo_link, reliable_link};
use simulator::{Record, Trace, What};

/// Returns a trace in which A sends the letters of `sent` to B, and then B delivers those of `delivered`.
fn trace(sent: &str, delivered: &str) -> Trace<Direct<char>> {
    let requests = (0..).zip(sent.chars());
    let requests = requests
        .map(|(ordinal, msg)| (A, What::Request { ordinal, request: SendTo { to: B, msg } }));
    let deliveries =
        delivered.chars().map(|msg| (B, What::Deliver { indication: Deliver { from: A, msg } }));
    let mut trace = Trace::new(2);
    for (at, (node, what)) in (0..).zip(requests.chain(deliveries)) {
        trace.records.push(Record { at, node, cause: None, what });
    }
    trace
}

/// Returns the names of the properties that this trace violates.
fn violated(sent: &str, delivered: &str) -> Vec<&'static str> {
    let trace = trace(sent, delivered);
    let verdicts = [
        ("no creation", reliable_link::no_creation(&trace)),
        ("no duplication", reliable_link::no_duplication(&trace)),
        ("delivery", reliable_link::delivery(&trace)),
        ("order", fifo_link::order(&trace)),
    ];
    verdicts.into_iter().filter(|(_, verdict)| verdict.is_err()).map(|(name, _)| name).collect()
}

#[test]
fn delivery_of_all_messages_in_order_violates_nothing() {
    assert_eq!(violated("xyz", "xyz"), [""; 0]);
    assert_eq!(violated("", ""), [""; 0]);
}

#[test]
fn a_message_that_is_sent_twice_may_be_delivered_twice() {
    assert_eq!(violated("xx", "xx"), [""; 0]);
    assert!(violated("x", "xx").contains(&"no duplication"));
}

#[test]
fn a_message_that_was_never_sent_violates_no_creation() {
    assert!(violated("x", "xq").contains(&"no creation"));
}

#[test]
fn a_missing_last_message_violates_only_delivery() {
    assert_eq!(violated("xy", "x"), ["delivery"]);
}

#[test]
fn swapped_messages_violate_only_the_order() {
    assert_eq!(violated("xy", "yx"), ["order"]);
}
