//! Quartz clocks: the numbers of the lecture, and figures of clocks over days.

use distsys::clock::days::{Computer, corrections, week};
use distsys::clock::quartz::DAY;
use distsys::clock::{Oscillator, Quartz};
use distsys::node::{MILLIS, SECONDS};
use tests::golden;

/// Returns how many milliseconds a clock with this drift is ahead after this number of days.
fn ahead_ms(ppm: i64, days: u64) -> i64 {
    let mut counter = Oscillator::new(Quartz::drifting(ppm));
    let counted = counter.pass(days * DAY, 250);
    (counted as i64 - (days * DAY) as i64) / MILLIS as i64
}

#[test]
fn a_part_per_million_is_86_ms_a_day_and_32_s_a_year() {
    let mut counter = Oscillator::new(Quartz::drifting(1));
    assert_eq!(counter.pass(SECONDS, 250) - SECONDS, 1_000, "1 µs a second");
    assert_eq!(ahead_ms(1, 1), 86);
    assert_eq!(ahead_ms(-1, 1), -86);
    assert_eq!((ahead_ms(1, 365) + 500) / 1_000, 32);
    assert_eq!(ahead_ms(50, 1), 4_320);
}

#[test]
fn no_rounding_adds_up() {
    let quartz = Quartz { manufacture_ppb: 333, ..Quartz::default() };
    let (mut once, mut often) = (Oscillator::new(quartz), Oscillator::new(quartz));
    let all = once.pass(1_000_003 * 7, 250);
    let counted = (0..1_000_003).map(|_| often.pass(7, 250)).last().unwrap();
    assert_eq!(counted, all);
}

#[test]
fn a_crystal_is_slower_where_it_is_hotter_and_where_it_is_colder() {
    let quartz = Quartz { curve_ppb: 35, ..Quartz::drifting(0) };
    let at = |degrees: i64| quartz.drift_ppb(0, degrees * 10);
    assert_eq!(at(25), 0);
    assert_eq!((at(15), at(35)), (-3_500, -3_500));
    assert_eq!((at(-15), at(65)), (-56_000, -56_000));
}

#[test]
fn a_crystal_ages() {
    let quartz = Quartz { ageing_ppb: 3, ..Quartz::drifting(1) };
    assert_eq!(quartz.drift_ppb(0, 250), 1_000);
    assert_eq!(quartz.drift_ppb(100 * DAY, 250), 1_300);
}

#[test]
fn a_week_alone_is_half_a_minute_and_with_a_server_a_few_milliseconds() {
    let hour = 3_600 * SECONDS;
    let worst = |computer: Computer| {
        let errors = computer.errors(7 * DAY, 64 * SECONDS);
        errors.into_iter().map(|(_, ahead)| ahead.unsigned_abs()).max().unwrap()
    };
    let alone = worst(Computer::drifting(50));
    assert!((30 * SECONDS..31 * SECONDS).contains(&alone), "{alone}");
    // In an hour, a drift of 50 ppm adds up to 180 ms.
    let hourly = worst(Computer::drifting(50).polling(hour));
    assert!((180 * MILLIS..200 * MILLIS).contains(&hourly), "{hourly}");
    let often = worst(Computer::drifting(50).polling(64 * SECONDS));
    assert!(often < 20 * MILLIS, "{often}");
}

#[test]
fn little_skew_builds_up_once_the_estimated_drift_is_cancelled() {
    let hour = 3_600 * SECONDS;
    let built_up = |quartz| Oscillator::new(quartz).pass(hour, 250) as i64 - hour as i64;
    let quartz = Quartz::drifting(50);
    assert_eq!(built_up(quartz), 180 * MILLIS as i64);
    // The client's estimate of that skew is 10 ms off. Nanoseconds per second are parts per billion.
    let estimated_ppb = (built_up(quartz) + 10 * MILLIS as i64) / 3_600;
    let adjusted = Quartz { manufacture_ppb: quartz.manufacture_ppb - estimated_ppb, ..quartz };
    assert!(built_up(adjusted).unsigned_abs() <= 10 * MILLIS);
}

#[test]
fn recorded_the_pictures_of_clocks_over_days_are_as_on_the_page() {
    let caption = "The steeper the line, the greater the drift. Clock A gains 30 s in a week, and B \
                   is the same clock, synchronised every hour. C is exact at 25 °C, but loses time \
                   because its temperature swings between 5 and 45 °C. D is always slow.";
    golden::check("clock-week.html", &week().figure("clock-week", caption));
    let caption = "One clock starts 150 ms behind, and is stepped to the right time in one jump. \
                   The other starts 120 ms ahead, and two minutes of slewing remove only about \
                   half of its skew.";
    golden::check("clock-corrections.html", &corrections().figure("clock-corrections", caption));
}

#[test]
fn the_plot_of_corrections_has_ahead_at_the_top_and_ends_halfway_through_the_slew() {
    let plot = corrections();
    let millis = |line: usize, second: usize| plot.lines[line].points[second].1 / 10;
    let last = plot.lines[0].points.len() - 1;
    assert_eq!((millis(0, 0), millis(1, 0)), (120, -150));
    assert!((51..=70).contains(&millis(0, last)), "{}", millis(0, last));
    assert!(millis(1, last).abs() < 15, "{}", millis(1, last));
}
