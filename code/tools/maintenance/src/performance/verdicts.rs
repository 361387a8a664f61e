//! The verdicts of the benchmarks. Their own package is no default member, so that no test waits for Criterion.

use benches::{Figure, Section, Wanted};

#[test]
fn a_target_that_is_missed_or_was_not_measured_fails_the_benchmark() {
    let verdict = |ours, theirs| {
        let figures = [("ours", ours), ("theirs", theirs)];
        let figures = figures.map(|(name, value)| Figure::new(name, "s", vec![value]));
        let mut section = Section::new("", "", figures.into());
        section.claim("at most twice", "ours", "theirs", Wanted::AtMost(2.0));
        section.verdict()
    };
    assert_eq!(verdict(3.0, 2.0), Ok(()));
    assert_eq!(verdict(5.0, 2.0), Err("missed: at most twice".into()));
    assert!(verdict(5.0, 0.0).is_err());
}

#[test]
fn a_median_above_its_limit_fails_the_benchmark() {
    let verdict = |most| {
        let mut section = Section::new("", "", Vec::new());
        section.add_with_limit(Figure::new("time", "s", vec![9.0, 4.0, 1.0]), most);
        section.verdict()
    };
    assert_eq!(verdict(4.0), Ok(()));
    assert_eq!(verdict(3.9), Err("missed: time, in s".into()));
}
