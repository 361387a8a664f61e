//! The command `cargo book exercise 7`: how wrong the NTP estimate can be, for a given delay.
//! The answer that the page shows is `main.rs`.
//!
//! It splits a given delay between the request and the response in several ways, and prints the client's estimates.

#[expect(dead_code, reason = "the answer has its own `main`")]
#[path = "main.rs"]
mod answer;

use distsys::node::{MILLIS, Time};
use lexopt::{Arg, Parser, ValueExt};
use std::process::ExitCode;

/// How far the client's clock really is behind the server's.
const BEHIND: Time = 40 * MILLIS;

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
        // The error does not depend on the skew, so it has the unit of the latencies: here, nanoseconds.
        let error = answer::error(there as i64, (delay - there) as i64) as i64;
        worst = worst.max(error.unsigned_abs());
        let columns = [there as i64, (delay - there) as i64, delay as i64, BEHIND as i64 + error];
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
