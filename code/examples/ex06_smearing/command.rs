//! The command `cargo book exercise 6`: errors that a smeared leap second causes.
//!
//! Four clocks go through the same leap second: one jumps, one stands still, one is smeared linearly and one along a
//! cosine, both from noon to noon. Each clock is right before and after. In between, they are wrong by up to a second,
//! and by different amounts.

use distsys::clock::smear::{HOUR, Leap};
use distsys::node::{MILLIS, SECONDS};
use lexopt::{Arg, ValueExt};
use std::cell::Cell;
use std::process::ExitCode;

const HELP: &str = "\
Exercise 6: errors that a smeared leap second causes.

Usage: cargo book exercise 6 [OPTION…]

Options:
  --latency MS    time in flight of the message in the later tables (5)
  --at HOURS      when it is sent, relative to the leap second, as in -3h (0h: just before it)
  --full          print every detail, without the conclusion
  --help          this text";

const HOURS: i64 = HOUR as i64;
const SECOND: i64 = SECONDS as i64;
const MS: i64 = MILLIS as i64;

/// The clocks that are compared.
const CLOCKS: [(&str, Leap); 4] = [
    ("step", Leap::Step),
    ("stop", Leap::Stop),
    ("linear", Leap::NOON_TO_NOON),
    ("cosine", Leap::Cosine { before: 12 * HOUR, after: 12 * HOUR }),
];

pub(crate) fn main() -> ExitCode {
    match options() {
        Ok(Some((latency, at))) => {
            half_a_second();
            let apart = hours();
            at.map_or(vec![-3 * HOURS, -1], |at| vec![at])
                .iter()
                .for_each(|&at| message(latency, at));
            notebook::conclude(&conclusion(latency, apart, trouble(latency)));
            ExitCode::SUCCESS
        }
        Ok(None) => {
            println!("{HELP}");
            ExitCode::SUCCESS
        }
        Err(error) => {
            eprintln!("error: {error}\n\n{HELP}");
            ExitCode::from(2)
        }
    }
}

/// Latency and time of sending; `None` if only help was wanted.
fn options() -> Result<Option<(i64, Option<i64>)>, lexopt::Error> {
    let (mut latency, mut at) = (5, None);
    let mut parser = notebook::arguments();
    while let Some(arg) = parser.next()? {
        match arg {
            Arg::Long("latency") => {
                let given = parser.value()?.parse().ok().filter(|ms| (0..=100_000).contains(ms));
                latency = given.ok_or("--latency takes 0 to 100000, in milliseconds")?;
            }
            Arg::Long("at") => {
                let given = parser.value()?.string()?;
                let hours = given.strip_suffix('h').and_then(|hours| hours.parse::<i64>().ok());
                let hours = hours.filter(|hours| hours.abs() <= 24);
                let hours = hours.ok_or("--at takes hours from -24h to 24h, as in -3h")?;
                // Just before the leap second, rather than when it begins.
                at = Some(if hours == 0 { -1 } else { hours * HOURS });
            }
            Arg::Long("help") | Arg::Short('h') => return Ok(None),
            // `cargo book exercise` hands it on; nothing here is left to chance.
            Arg::Long("seed") => drop(parser.value()?),
            other => return Err(other.unexpected()),
        }
    }
    Ok(Some((latency * MS, at)))
}

/// Two readings of one clock.
fn half_a_second() {
    println!("Two readings of one clock, 500 ms apart: the difference in ms\n");
    println!("{:>34} {}", "first reading", names(10));
    for (when, since) in [
        ("250 ms before the leap second", -250 * MS),
        ("250 ms into it", 250 * MS),
        ("750 ms into it", 750 * MS),
        ("an hour after it", HOURS),
    ] {
        let apart = |leap: Leap| leap.shows(since + 500 * MS) - leap.shows(since);
        println!("{when:>34} {}", columns(10, apart, 3));
    }
}

/// All clocks beside each other. Returns the greatest difference between two of them.
fn hours() -> i64 {
    println!(
        "\n\nHow many ms each clock has fallen behind, and the greatest difference between two clocks\n"
    );
    println!("{:>34} {} {:>10}", "hours from the leap second", names(10), "spread");
    let mut greatest = 0;
    for hour in (-12..=12).step_by(3) {
        for (label, since) in moments(hour) {
            let behind = CLOCKS.map(|(_, leap)| leap.behind(since));
            let apart = behind.iter().max().unwrap_or(&0) - behind.iter().min().unwrap_or(&0);
            greatest = greatest.max(apart);
            println!(
                "{label:>34} {} {:>10}",
                columns(10, |leap| leap.behind(since), 1),
                ms(apart, 1)
            );
        }
    }
    greatest
}

/// An hour as a moment; the leap second itself as two.
fn moments(hour: i64) -> Vec<(String, i64)> {
    match hour {
        0 => vec![("just before".to_string(), -1), ("just after".to_string(), SECOND)],
        _ => vec![(format!("{hour:+}"), hour * HOURS)],
    }
}

/// A message from each clock to each.
fn message(latency: i64, at: i64) {
    let when = match at {
        -1 => "just before the leap second".to_string(),
        _ => format!(
            "{} h {} the leap second",
            at.abs() / HOURS,
            if at < 0 { "before" } else { "after" }
        ),
    };
    println!("\n\nA message sent {when} takes {} ms:", ms(latency, 1));
    println!("receive time minus send time, each read from the local clock, in ms\n");
    println!("{:>34} {}", "sender (below), receiver", names(10));
    for (name, sender) in CLOCKS {
        let measured = |receiver: Leap| measured_latency(sender, receiver, at, latency);
        println!("{name:>34} {}", columns(10, measured, 1));
    }
}

/// For how long effects seem to come before their causes. Returns the greatest number of the table.
fn trouble(latency: i64) -> i64 {
    let longest = Cell::new(0);
    println!(
        "\n\nNumber of hours during which such a message seems to arrive before it was sent\n"
    );
    println!("{:>34} {}", "sender (below), receiver", names(10));
    for (name, sender) in CLOCKS {
        let hours = |receiver: Leap| {
            let sent = (-13 * 3_600..13 * 3_600).map(|second| second * SECOND);
            let early = |&at: &i64| measured_latency(sender, receiver, at, latency) < 0;
            // A millionth of an hour for a nanosecond, so that it prints as milliseconds do.
            let hours = sent.filter(early).count() as i64 * MS / 3_600;
            longest.set(longest.get().max(hours));
            hours
        };
        println!("{name:>34} {}", columns(10, hours, 2));
    }
    longest.get()
}

fn conclusion(latency: i64, apart: i64, hours: i64) -> String {
    let differs = format!(
        "A smeared clock never jumps, but it differs from a clock that is not smeared by up to {} ms.",
        (apart + MS / 2) / MS
    );
    // Less than this is 0.00 in the table.
    if hours < MS / 200 {
        return differs;
    }
    format!(
        "{differs} Between clocks of different kinds, a message that takes {} ms seems to arrive before it was sent, \
         for up to {} hours.",
        latency / MS,
        ms(hours, 2)
    )
}

fn names(width: usize) -> String {
    CLOCKS.map(|(name, _)| format!("{name:>width$}")).join(" ")
}

/// A number for each clock.
fn columns(width: usize, number: impl Fn(Leap) -> i64, digits: usize) -> String {
    CLOCKS.map(|(_, leap)| format!("{:>width$}", ms(number(leap), digits))).join(" ")
}

/// Formats a span in milliseconds, rounded to `digits` decimals.
fn ms(span: i64, digits: usize) -> String {
    let unit = 10_u64.pow(6 - digits.min(6) as u32);
    let rounded = (span.unsigned_abs() + unit / 2) / unit;
    let one = 10_u64.pow(digits as u32);
    let sign = if span < 0 && rounded > 0 { "-" } else { "" };
    format!("{sign}{}.{:0digits$}", rounded / one, rounded % one)
}

/// Returns the latency of a message according to its two timestamps.
fn measured_latency(sender: Leap, receiver: Leap, sent: i64, latency: i64) -> i64 {
    receiver.shows(sent + latency) - sender.shows(sent)
}
