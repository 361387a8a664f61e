// Exercise 6: a smeared clock runs slow, and disagrees with other clocks for hours.

use distsys::clock::smear::{self, Leap};

// Times are in nanoseconds since the start of the leap second.
const MS: i64 = 1_000_000;
const HOUR: i64 = 3_600_000 * MS;

const UNSMEARED: Leap = Leap::Step;
const LINEAR: Leap = Leap::NOON_TO_NOON;
const COSINE: Leap = Leap::Cosine { before: 12 * smear::HOUR, after: 12 * smear::HOUR };

// One message, and the clocks that timestamp it.
const SENDER: Leap = UNSMEARED;
const RECEIVER: Leap = LINEAR;
const SENT: i64 = -3 * HOUR;
const LATENCY: i64 = 5 * MS;

/// Returns the latency of a message according to its two timestamps.
pub(crate) fn measured(sender: Leap, receiver: Leap, sent: i64, latency: i64) -> i64 {
    receiver.shows(sent + latency) - sender.shows(sent)
}

/// Rounds to the nearest millisecond.
fn ms(span: i64) -> i64 {
    (span + MS / 2).div_euclid(MS)
}

fn main() {
    let lost = ms(HOUR - (LINEAR.shows(SENT + HOUR) - LINEAR.shows(SENT)));
    println!("A clock with a linear smear loses {lost} ms in an hour.");

    let behind = [UNSMEARED, COSINE].map(|other| ms(other.shows(SENT) - LINEAR.shows(SENT)));
    println!("It is {} ms behind an unsmeared clock,", behind[0]);
    println!("and {} ms behind a clock with a cosine smear.", behind[1]);

    let latency = ms(measured(SENDER, RECEIVER, SENT, LATENCY));
    println!("A message that takes {} ms appears to take {latency} ms.", ms(LATENCY));

    let every_minute = (-12 * 60..12 * 60).map(|minute| minute * HOUR / 60);
    let negative = every_minute.filter(|&at| measured(SENDER, RECEIVER, at, LATENCY) < 0).count();
    println!("Such measurements are negative for {} h {} min.", negative / 60, negative % 60);

    assert!((latency - ms(LATENCY)).abs() <= 1_000, "the error should be at most one second");
    for smeared in [LINEAR, COSINE] {
        assert!(measured(smeared, smeared, SENT, LATENCY) >= 0, "equal smears should keep order");
    }
}
