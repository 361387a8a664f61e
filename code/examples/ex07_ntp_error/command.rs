//! The command `cargo book exercise 7`: how wrong the NTP estimate can be, for a given delay.
//! The answer that the page shows is `answers/ex07_ntp_error.rs`.
//!
//! A client that is 40 ms behind asks a server for the time. The request and the answer take a fixed time together,
//! which is split between them in every way. Each split is a run of the simulator, and the table shows the client's
//! estimate.

use distsys::clock::{Estimate, Estimated};
use distsys::lectures::clocks::{BEHIND, ntp_exchange};
use distsys::node::{MILLIS, Time};
use distsys::sim::What;
use lexopt::{Arg, Parser, ValueExt};
use std::process::ExitCode;

const HELP: &str = "\
Exercise 7: how wrong the NTP estimate can be, for a given delay.

Usage: cargo book exercise 7 [OPTION…]

Options:
  --delay MS    total network delay of the request and the response (10)
  --splits N    number of ways to split this time between the two (10)
  --full        print every detail, without the conclusion
  --help        this text";

pub(crate) fn main() -> ExitCode {
    match options() {
        Ok(Some((delay, splits))) => {
            print(delay, splits);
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

/// The delay and the number of steps; `None` if only help was wanted.
fn options() -> Result<Option<(Time, u64)>, lexopt::Error> {
    let (mut delay, mut splits) = (10, 10);
    let mut parser = notebook::arguments();
    while let Some(arg) = parser.next()? {
        match arg {
            Arg::Long("delay") => delay = number(&mut parser, "--delay", 0, 100_000)?,
            Arg::Long("splits") => splits = number(&mut parser, "--splits", 1, 100)?,
            Arg::Long("help") | Arg::Short('h') => return Ok(None),
            // `cargo book exercise` hands it on; nothing here is left to chance.
            Arg::Long("seed") => drop(parser.value()?),
            other => return Err(other.unexpected()),
        }
    }
    Ok(Some((delay * MILLIS, splits)))
}

fn number(parser: &mut Parser, name: &str, least: u64, most: u64) -> Result<u64, lexopt::Error> {
    let number = parser.value()?.parse().ok().filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| format!("{name} takes {least} to {most}").into())
}

fn print(delay: Time, splits: u64) {
    println!("The request and the response take {} ms in total.", ms(delay as i64));
    println!("The client is {} ms behind the server.\n", ms(BEHIND as i64));
    println!(" request   answer    delta    theta    error      (ms)");
    let mut worst = 0;
    for step in 0..=splits {
        let there = delay * step / splits;
        let Some(estimate) = estimate(there, delay - there) else { continue };
        let error = estimate.skew - BEHIND as i64;
        worst = worst.max(error.unsigned_abs());
        let columns = [there as i64, (delay - there) as i64, estimate.delay as i64, estimate.skew];
        let columns = columns.map(|column| format!("{:>8}", ms(column))).join(" ");
        println!("{columns} {:>8}", signed(error));
    }
    let (worst, half) = (ms(worst as i64), ms(delay as i64 / 2));
    if notebook::full() {
        println!("\nworst error: {worst} ms, and half of delta is {half} ms");
    }
    notebook::conclude(&format!(
        "The worst error is {worst} ms, and half of the round-trip delay is {half} ms. The estimate is worst when one \
         direction takes all the time."
    ));
}

/// Returns the client's estimate if request and answer take this long.
fn estimate(there: Time, back: Time) -> Option<Estimate> {
    let trace = ntp_exchange(there, back);
    trace.records.iter().find_map(|record| match record.what {
        What::Deliver { indication: Estimated::Answer(estimate) } => Some(estimate),
        _ => None,
    })
}

/// Milliseconds, with as many digits behind the point as it needs.
fn ms(span: i64) -> String {
    let micros = span.unsigned_abs() / 1_000;
    let sign = if span < 0 { "-" } else { "" };
    match micros % 1_000 {
        0 => format!("{sign}{}", micros / 1_000),
        rest => format!("{sign}{}.{}", micros / 1_000, format!("{rest:03}").trim_end_matches('0')),
    }
}

fn signed(span: i64) -> String {
    if span > 0 { format!("+{}", ms(span)) } else { ms(span) }
}
