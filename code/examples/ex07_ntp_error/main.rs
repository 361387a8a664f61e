// Exercise 7: the error of the NTP estimate, as the delay shifts between the messages.

/// δ, the total latency of the request and the response. All times are in ms.
const DELAY: i64 = 10;
/// m, the least time that a message can take.
const MIN_LATENCY: i64 = 0;
/// How far the client's clock really is behind the server's.
const SKEW: i64 = 40;
/// The time that the server needs to respond.
const PROCESSING: i64 = 3;

/// Returns the error of the estimate θ, if the request takes time x and the response time y.
pub(crate) fn error(x: i64, y: i64) -> f64 {
    let t1 = 1_000;
    let t2 = t1 + x + SKEW;
    let t3 = t2 + PROCESSING;
    let t4 = t3 + y - SKEW;

    // The client knows only these four timestamps.
    let delta = (t4 - t1) - (t3 - t2);
    let theta = (t3 - t4) as f64 + delta as f64 / 2.0;
    theta - SKEW as f64
}

fn main() {
    println!("request x  response y  error");
    let mut worst: f64 = 0.0;
    for x in MIN_LATENCY..=DELAY - MIN_LATENCY {
        let y = DELAY - x;
        println!("{x:9}  {y:10}  {:5}", error(x, y));
        worst = worst.max(error(x, y).abs());
    }
    println!("With a delay of {DELAY} ms, the maximum error is {worst} ms.");

    let bound = DELAY as f64 / 2.0 - MIN_LATENCY as f64;
    assert_eq!(worst, bound, "the maximum error should be δ/2 − m");
}
