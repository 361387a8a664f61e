//! Plots of clock errors over simulated days.

use algorithms::clock::days::Computer;
use algorithms::clock::quartz::{DAY, Quartz};
use contract::node::{MICROS, MILLIS, SECONDS, Time};
use figures::Plot;
use figures::plot::Axis;

/// Converts errors to points of a plot, with `time` and `error` as the units.
fn points(errors: &[(Time, i64)], time: Time, error: i64) -> Vec<(i64, i64)> {
    errors.iter().map(|(now, ahead)| ((now / time) as i64, ahead / error)).collect()
}

/// Plots a week of clocks without a time server, and of one that asks a time server every hour.
pub fn week() -> Plot {
    let hour = 3_600 * SECONDS;
    let of =
        |computer: Computer| points(&computer.errors(7 * DAY, hour), DAY / 1_000, MILLIS as i64);
    let curve = Quartz { curve_ppb: 35, ..Quartz::drifting(0) };
    let warm = Computer { quartz: curve, swing: 400, ..Computer::drifting(0) };
    let asking = Computer::drifting(50).polling(hour);
    let y = Axis::new("ahead of true time (s)").with_decimals(3);
    Plot::new("A week with and without a time server", Axis::new("days").with_decimals(3), y)
        .line("A: 50 ppm", of(Computer::drifting(50)))
        .line("B: synced", of(asking))
        .line("C: hot and cold", of(warm))
        .line("D: −20 ppm", of(Computer::drifting(-20)))
}

/// Plots the error of two clocks that ask a time server every 64 seconds. The plot ends during the
/// slew, while the lines and their names are still apart.
pub fn corrections() -> Plot {
    let of = |ahead: i64| {
        let computer = Computer { ahead: ahead * MILLIS as i64, ..Computer::drifting(50) };
        let errors = computer.polling(64 * SECONDS).errors(200 * SECONDS, SECONDS);
        points(&errors, SECONDS, 100 * MICROS as i64)
    };
    let y = Axis::new("ahead of true time (ms)").with_decimals(1);
    Plot::new("Stepping and slewing", Axis::new("seconds"), y)
        .line("slewed", of(120))
        .line("stepped", of(-150))
}
