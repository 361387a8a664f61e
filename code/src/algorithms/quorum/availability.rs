//! How likely it is that enough replicas are up.

// ANCHOR: at_least
/// Returns the probability that at least `k` of `n` nodes are in some state, such as faulty, if
/// each of them is in that state with probability `p`, independently of the others.
pub fn at_least(k: u32, n: u32, p: f64) -> f64 {
    if p <= 0.0 || k > n {
        return if k == 0 { 1.0 } else { 0.0 };
    }
    // First the probability that all nodes are in that state, then all but one, and so on.
    let mut exactly = (0..n).fold(1.0, |product, _| product * p);
    let mut sum = exactly;
    for count in (k..n).rev() {
        exactly *= f64::from(count + 1) / f64::from(n - count) * (1.0 - p) / p;
        sum += exactly;
    }
    sum
}
// ANCHOR_END: at_least

/// Returns the probability that `quorum` replicas out of `n` are up, if each of them is faulty
/// with probability `p`.
pub fn is_up(quorum: u32, n: u32, p: f64) -> f64 {
    at_least(quorum, n, 1.0 - p)
}
