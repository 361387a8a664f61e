//! Clocks that drift and are corrected, and a leap second as clocks show it.

use super::{Explorer, Scene, Slider};
use distsys::clock::discipline::correction;
use distsys::clock::quartz::{Oscillator, Quartz};
use distsys::clock::smear::{HOUR, Leap};
use distsys::clock::{Correction, Disciplined};
use distsys::draw::Plot;
use distsys::draw::plot::Axis;
use distsys::node::{MICROS, MILLIS, SECONDS};

/// A clock that drifts, and asks a server for the time now and then.
pub(crate) const SYNCHRONISED: Explorer = Explorer {
    name: "clock-sync",
    title: "Correcting a clock that drifts",
    sliders: &[
        Slider { name: "drift", unit: "ppm", least: -200, most: 200, step: 10, start: 50 },
        Slider { name: "initial error", unit: "ms", least: -400, most: 400, step: 10, start: 60 },
        Slider { name: "syncs every", unit: "s", least: 10, most: 600, step: 10, start: 120 },
        Slider { name: "asymmetry", unit: "ms", least: -100, most: 100, step: 5, start: 0 },
    ],
    show: synchronised,
};

/// How long the clock is watched, in seconds.
const WATCHED: u64 = 1_200;

fn synchronised(values: &[i64]) -> Scene {
    let &[drift, first, every, longer] = values else { return nothing() };
    let mut quartz = Oscillator::new(Quartz::drifting(drift));
    let start = 3_600 * SECONDS;
    let mut clock = Disciplined::new(0, start.saturating_add_signed(first * MILLIS as i64));
    let (mut points, mut steps, mut counter) = (Vec::new(), 0, 0);
    for second in 0..=WATCHED {
        let right = start + second * SECONDS;
        if second > 0 && second.is_multiple_of(every.unsigned_abs()) {
            // If the request takes longer than the answer, half of the difference is mistaken for an error of the
            // clock.
            let skew = -clock.error(counter, right) + longer * MILLIS as i64 / 2;
            steps += usize::from(correction(skew) == Correction::Step);
            clock.correct(counter, skew);
        }
        if second.is_multiple_of(5) {
            points.push((second as i64, clock.error(counter, right) / (MICROS as i64 * 100)));
        }
        counter = quartz.pass(SECONDS, distsys::clock::quartz::TUNED_FOR);
    }
    let last = points.last().map_or(0, |point| point.1);
    let plot = Plot::new(
        "Clock error over time",
        Axis::new("seconds"),
        Axis::new("offset from true time (ms)").with_decimals(1).at_least(-50, 50),
    );
    let steps = match steps {
        0 => "It was slewed but never stepped.".to_string(),
        1 => "It was stepped once, because it was off by 125 ms or more.".to_string(),
        n => format!("It was stepped {n} times, because it was off by 125 ms or more."),
    };
    let sign = if last < 0 { "behind" } else { "ahead" };
    let (whole, tenths) = (last.abs() / 10, last.abs() % 10);
    Scene {
        svg: plot.line("clock", points).inline("lab-clock-sync-plot"),
        says: format!("After 20 minutes the clock is {whole}.{tenths} ms {sign}. {steps}"),
    }
}

/// Hiding a leap second in different ways.
pub(crate) const LEAP_SECOND: Explorer = Explorer {
    name: "leap-second",
    title: "Hiding a leap second",
    sliders: &[
        Slider {
            name: "the clock",
            unit: "steps back|stops|smears evenly|smears gently",
            least: 0,
            most: 3,
            step: 1,
            start: 2,
        },
        Slider { name: "smeared over", unit: "h", least: 2, most: 24, step: 2, start: 24 },
    ],
    show: leap,
};

fn leap(values: &[i64]) -> Scene {
    let &[how, hours] = values else { return nothing() };
    let half = hours.unsigned_abs() * HOUR / 2;
    let (leap, says) = match how {
        0 => (
            Leap::Step,
            "The clock steps back, so it shows the last second of the day twice.".to_string(),
        ),
        1 => (Leap::Stop, "The clock stops for a second.".to_string()),
        2 => {
            let seconds = hours.unsigned_abs() * 3_600;
            // In tenths, rounded.
            let ppm = (10_000_000 + seconds / 2) / seconds;
            let says = format!(
                "The clock absorbs the leap second by running {}.{} ppm slow for {hours} hours.",
                ppm / 10,
                ppm % 10
            );
            (Leap::Linear { before: half, after: half }, says)
        }
        _ => (
            Leap::Cosine { before: half, after: half },
            "The clock slows down gradually, and then gradually returns to its normal rate."
                .to_string(),
        ),
    };
    let minute = 60 * SECONDS as i64;
    let points = (-13 * 60..=13 * 60)
        .step_by(5)
        .map(|at: i64| (at * 10 / 60, leap.behind(at * minute) / MILLIS as i64));
    let plot = Plot::new(
        "Lag behind a clock that ignores the leap second",
        Axis::new("hours after the leap second").with_decimals(1),
        Axis::new("milliseconds").at_least(0, 1_000),
    );
    Scene { svg: plot.line("behind", points.collect()).inline("lab-leap-second-plot"), says }
}

/// There is nothing to show for too few values.
pub(super) fn nothing() -> Scene {
    Scene { svg: super::opening(1, 1, "nothing") + "</svg>", says: String::new() }
}
