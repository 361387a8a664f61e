//! Arrow labels for readings of clocks and replies of time servers.

use super::label::label_by;
use contract::node::MILLIS;
use simulator::printed::Printed;

/// Returns a short label for a packet, request or indication.
pub fn clock_label(text: &str) -> String {
    label_by(text, &|value| packet(value).or_else(|| reading(value)))
}

/// Returns the timestamps in a packet, in seconds of the minute.
fn packet(value: &Printed) -> Option<String> {
    let second = |name: &str| {
        let ms = number(value, name)?.div_euclid(MS).rem_euclid(60_000);
        Some(format!("{name} = {:02}.{:03}", ms / 1_000, ms % 1_000))
    };
    let t1 = second("t1")?;
    Some(match (second("t2"), second("t3")) {
        (Some(t2), Some(t3)) => format!("{t1}, {t2}, {t3}"),
        _ => t1,
    })
}

/// Returns the label of an estimate, a correction or a reading.
fn reading(value: &Printed) -> Option<String> {
    if value.name() == "ReadClock" {
        return Some("what is the time?".to_string());
    }
    if let Some(time) = number(value, "time_of_day") {
        let error = number(value, "error");
        let error = error.map_or(String::new(), |error| format!(" ± {}", span(error)));
        let monotonic = number(value, "monotonic")?;
        return Some(format!("{}{error}, monotonic {}", time_of_day(time), span(monotonic)));
    }
    let skew = number(value, "skew")?;
    if let Some(correction) = value.find_field("correction") {
        let correction = correction.text().to_lowercase();
        return Some(format!("{}: {correction}", span(skew)));
    }
    // An estimate does not contain t4, and one of a broken client does not even imply it.
    Some(format!("δ = {}, θ = {}", span(number(value, "delay")?), span(skew)))
}

/// Returns the number in the field with this name.
fn number(value: &Printed, field: &str) -> Option<i64> {
    let value = value.find_field(field)?;
    value.inside("Some").unwrap_or(value).number()
}

fn time_of_day(clock: i64) -> String {
    let ms = clock.div_euclid(MS).rem_euclid(86_400_000);
    let (hours, minutes) = (ms / 3_600_000, ms / 60_000 % 60);
    format!("{hours:02}:{minutes:02}:{:02}.{:03}", ms / 1_000 % 60, ms % 1_000)
}

/// Formats a duration in milliseconds, or in seconds from one second on.
fn span(nanos: i64) -> String {
    let sign = if nanos < 0 { "−" } else { "" };
    let micros = (nanos.unsigned_abs() + 500) / 1_000;
    let (unit, whole, rest) = match micros {
        0..10_000 => ("ms", micros / 1_000, format!("{:03}", micros % 1_000)),
        10_000..1_000_000 => ("ms", micros / 1_000, format!("{:03}", micros % 1_000 / 100 * 100)),
        _ => ("s", micros / 1_000_000, format!("{:03}", micros / 1_000 % 1_000)),
    };
    let decimals = format!("{whole}.{rest}");
    format!("{sign}{} {unit}", decimals.trim_end_matches('0').trim_end_matches('.'))
}

const MS: i64 = MILLIS as i64;
