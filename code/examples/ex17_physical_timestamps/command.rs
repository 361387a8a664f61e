//! The command `cargo book exercise 17`: lost writes in a replicated store with physical timestamps.
//! The answer that the page shows is `main.rs`.
//!
//! Here, the two replicas write in a random order, and not in turns.

#[expect(dead_code, reason = "the answer has its own `main`")]
#[path = "main.rs"]
mod answer;

use answer::Clock;
use distsys::node::Time;
use distsys::sim::random::{Purpose, below, draws};
use lexopt::{Arg, Parser, ValueExt};
use std::process::ExitCode;

const HELP: &str = "\
Exercise 17: lost writes in a replicated store with physical timestamps.

Usage: cargo book exercise 17 [OPTION…]

Options:
  --writes N    number of writes, 1 to 10000 (1000)
  --every MS    time between two writes, 5 to 1000 (10)
  --seed N      another order of the writers (1)
  --full        print every detail, without the conclusion
  --help        this text";

pub(crate) fn main() -> ExitCode {
    match options() {
        Ok(Some(options)) => {
            print(options);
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

#[derive(Clone, Copy)]
struct Options {
    writes: u64,
    every: Time,
    seed: u64,
}

/// `None` if only help was wanted.
fn options() -> Result<Option<Options>, lexopt::Error> {
    let mut options = Options { writes: 1_000, every: 10, seed: 1 };
    let mut parser = notebook::arguments();
    while let Some(arg) = parser.next()? {
        match arg {
            Arg::Long("writes") => options.writes = number(&mut parser, "--writes", 1, 10_000)?,
            Arg::Long("every") => options.every = number(&mut parser, "--every", 5, 1_000)?,
            Arg::Long("seed") => options.seed = number(&mut parser, "--seed", 0, u64::MAX)?,
            Arg::Long("help") | Arg::Short('h') => return Ok(None),
            other => return Err(other.unexpected()),
        }
    }
    Ok(Some(options))
}

fn number(parser: &mut Parser, name: &str, least: u64, most: u64) -> Result<u64, lexopt::Error> {
    let number = parser.value()?.parse().ok().filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| format!("{name} takes {least} to {most}").into())
}

fn print(Options { writes, every, seed }: Options) {
    let writer =
        |number| ['A', 'B'][below(&mut draws(seed, Purpose::Workload, number, 0), 2) as usize];
    let writers: Vec<_> = (0..writes).map(writer).collect();
    println!(
        "{writes} writes, one every {every} ms, all acknowledged. The table shows how many are lost:\n"
    );
    println!("clocks differ by   time of day   logical timestamps");
    let mut rows = Vec::new();
    for skew in [0, 2, 10, 20, 40, 100, 200, 1_000] {
        let physical = answer::lost(Clock::Physical, &writers, every, skew);
        let logical = answer::lost(Clock::Lamport, &writers, every, skew);
        println!("{skew:>13} ms {physical:>13} {logical:>20}");
        rows.push((skew, physical, logical));
    }
    notebook::conclude(&conclusion(&rows));
}

/// Each row has the difference between the clocks, and the writes lost with physical and with logical timestamps.
fn conclusion(rows: &[(u64, u64, u64)]) -> String {
    let physical = match rows.iter().find(|(_, physical, _)| *physical > 0) {
        Some((apart, ..)) => {
            format!("lose acknowledged writes once the clocks differ by {apart} ms")
        }
        None => "lose no write with these clocks".to_string(),
    };
    let logical = if rows.iter().all(|(.., logical)| *logical == 0) { "none" } else { "some" };
    format!("Physical timestamps {physical}. Logical timestamps lose {logical}.")
}
