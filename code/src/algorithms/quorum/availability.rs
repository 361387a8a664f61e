//! How likely it is that enough replicas are up.

// ANCHOR: at_least
/// Returns the probability that at least `k` of `n` nodes are in some state, such as faulty, if
/// each of them is in that state with probability `p`, independently of the others.
pub fn at_least(k: u32, n: u32, p: f64) -> f64 {
    assert!((0.0..=1.0).contains(&p), "a probability must be from 0 to 1, not {p}");
    if k == 0 || p == 1.0 {
        return if k <= n { 1.0 } else { 0.0 };
    }
    // The probability that exactly `count` nodes are in that state, starting with none. It is
    // kept as a logarithm, because it can be far smaller than the smallest `f64`.
    let mut exactly = f64::from(n) * (-p).ln_1p();
    let mut sum = 0.0;
    for count in 1..=n {
        exactly += (f64::from(n - count + 1) / f64::from(count) * p / (1.0 - p)).ln();
        if count >= k {
            sum += exactly.exp();
        }
    }
    f64::min(sum, 1.0)
}
// ANCHOR_END: at_least

/// Returns the probability that `quorum` replicas out of `n` are up, if each of them is faulty
/// with probability `p`.
pub fn is_up(quorum: u32, n: u32, p: f64) -> f64 {
    assert!((0.0..=1.0).contains(&p), "a probability must be from 0 to 1, not {p}");
    at_least(quorum, n, 1.0 - p)
}
