//! `cargo book grade` and `detach`, for readers who build their own algorithms.

mod class;
mod detach;
mod grade;
mod moved;
mod python;

use anyhow::anyhow;
use lexopt::{Arg, Parser};
use std::process::ExitCode;

fn main() -> ExitCode {
    shell::end_when_output_closes();
    let mut arguments = Parser::from_env();
    let done = match arguments.next() {
        Ok(Some(Arg::Value(command))) if command == "grade" => grade::run(arguments),
        Ok(Some(Arg::Value(command))) if command == "detach" => detach::run(arguments),
        // Only the graders of a class give this command.
        Ok(Some(Arg::Value(command))) if command == "launch" => class::launch(arguments),
        _ => Err(anyhow!("there is only `grade` and `detach`")),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}
