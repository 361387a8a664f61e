//! The program behind `cargo book maelstrom`.

use net::maelstrom::checks::{self, Measured};
use net::maelstrom::{WORKLOADS, serve};
use std::process::ExitCode;

const USAGE: &str = "\
Serves a workload of Maelstrom on standard input and output. With --try, tests it, or `all`, with a small driver.

Usage: cargo book maelstrom WORKLOAD [--try] [--nodes N] [--partition]

";

fn main() -> ExitCode {
    shell::end_when_output_closes();
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}

fn run() -> Result<(), String> {
    use lexopt::{Arg, Parser, ValueExt as _};
    let (mut workload, mut nodes, mut tries, mut partition) = (None, 5, false, false);
    let mut arguments = Parser::from_env();
    while let Some(argument) = arguments.next().map_err(|error| error.to_string())? {
        match argument {
            Arg::Long("try") => tries = true,
            Arg::Long("partition") => partition = true,
            Arg::Long("nodes") => {
                let value = arguments.value().and_then(|value| value.parse());
                nodes = value.map_err(|error| format!("--nodes: {error}"))?;
            }
            Arg::Value(name) if workload.is_none() => {
                workload = Some(name.to_string_lossy().into_owned());
            }
            Arg::Long("help") | Arg::Short('h') => workload = Some("help".to_string()),
            other => return Err(other.unexpected().to_string()),
        }
    }
    let Some(workload) = workload.filter(|workload| workload != "help") else {
        print!("{USAGE}");
        WORKLOADS.iter().for_each(|(name, about)| println!("  {name:<18}{about}"));
        return Ok(());
    };
    if !tries {
        return serve(&workload, Box::new(std::io::stdin()), &mut Printer);
    }
    try_out(&workload, nodes, partition)
}

/// Standard output by way of `print!`, so that the program ends quietly when the output is closed.
struct Printer;

impl std::io::Write for Printer {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        print!("{}", String::from_utf8_lossy(bytes));
        Ok(bytes.len())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        std::io::stdout().flush()
    }
}

/// Runs one workload, or all of them, and prints how many messages each took.
fn try_out(workload: &str, nodes: u32, partition: bool) -> Result<(), String> {
    let program = std::env::current_exe().map_err(|error| error.to_string())?;
    let workloads: Vec<_> = match workload {
        "all" => WORKLOADS.iter().map(|(name, _)| *name).collect(),
        one => vec![one],
    };
    println!("| workload | operations | messages between {nodes} nodes | an operation |");
    println!("| --- | --: | --: | --: |");
    for name in workloads {
        let measured = checks::drive(&program, name, nodes, partition);
        let Measured { operations, messages } =
            measured.map_err(|error| format!("{name}: {error}"))?;
        let each = messages as f64 / operations as f64;
        println!("| {name} | {operations} | {messages} | {each:.1} |");
    }
    Ok(())
}
