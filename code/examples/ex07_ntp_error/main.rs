// Exercise 7: the error of the NTP estimate, as the delay shifts between the messages.

use distsys::clock::Exchange;

/// δ, the total latency of the request and the response. All times are in ms.
const DELAY: u64 = 10;
/// The least time that a message can take.
const MIN_LATENCY: u64 = 0;
/// How far the client's clock really is behind the server's.
pub(crate) const SKEW: u64 = 40;
/// The time that the server needs to respond.
const PROCESSING: u64 = 3;

/// Returns the four timestamps of an exchange with these latencies.
pub(crate) fn exchange(request: u64, response: u64) -> Exchange {
    let t1 = 1_000;
    let t2 = t1 + request + SKEW;
    let t3 = t2 + PROCESSING;
    let t4 = t3 + response - SKEW;
    Exchange { t1, t2, t3, t4 }
}

fn main() {
    println!("request  response  estimate  error");
    let mut worst = 0;
    for request in MIN_LATENCY..=DELAY - MIN_LATENCY {
        let response = DELAY - request;
        let estimate = exchange(request, response).skew();
        let error = estimate - SKEW as i64;
        println!("{request:7}  {response:8}  {estimate:8}  {error:5}");
        worst = worst.max(error.unsigned_abs());
    }
    println!("With a delay of {DELAY} ms, the maximum error is {worst} ms.");

    assert_eq!(worst, DELAY.div_ceil(2) - MIN_LATENCY, "the maximum error should be δ/2 − m");
}
