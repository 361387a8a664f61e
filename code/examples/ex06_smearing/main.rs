// Exercise 6: a smeared clock runs slow, and disagrees with other clocks for hours.

use Smear::{Cosine, Linear, Unsmeared};
use std::f64::consts::PI;

#[derive(Clone, Copy)]
enum Smear {
    Unsmeared,
    Linear,
    Cosine,
}

// The clocks that timestamp one message.
const SENDER: Smear = Unsmeared;
const RECEIVER: Smear = Linear;

/// Returns how many ms of the leap second a clock has lost, this many hours after midnight.
fn lost(smear: Smear, hours: f64) -> f64 {
    // A smear runs from noon to noon.
    let progress = ((hours + 12.0) / 24.0).clamp(0.0, 1.0);
    match smear {
        Unsmeared if hours < 0.0 => 0.0,
        Unsmeared => 1000.0,
        Linear => 1000.0 * progress,
        Cosine => 1000.0 * (1.0 - (PI * progress).cos()) / 2.0,
    }
}

/// Returns the latency that the timestamps give for a message that really takes 5 ms.
fn measured(sender: Smear, receiver: Smear, hours: f64) -> f64 {
    5.0 - lost(receiver, hours) + lost(sender, hours)
}

fn main() {
    let in_an_hour = lost(Linear, -2.0) - lost(Linear, -3.0);
    println!("A clock with a linear smear loses {in_an_hour:.0} ms in an hour.");

    let behind = [Unsmeared, Cosine].map(|other| lost(Linear, -3.0) - lost(other, -3.0));
    println!("Three hours before midnight, it is {:.0} ms behind an unsmeared clock,", behind[0]);
    println!("and {:.0} ms behind a clock with a cosine smear.", behind[1]);
    println!("A message of 5 ms appears to take {:.0} ms.", measured(SENDER, RECEIVER, -3.0));

    let every_minute = (-12 * 60..12 * 60).map(|minute| f64::from(minute) / 60.0);
    let negative = every_minute.filter(|&at| measured(SENDER, RECEIVER, at) < 0.0).count();
    println!("Such measurements are negative for {} h {} min.", negative / 60, negative % 60);
}
