//! `cargo book new`, `grade` and `detach`, for readers who build their own algorithms.

mod class;
mod detach;
mod exercise;
mod folders;
mod grade;
mod ladder;
mod moved;
mod new;
mod projects;
mod python;
mod reference;

use anyhow::anyhow;
use lexopt::{Arg, Parser};
use std::process::ExitCode;

fn main() -> ExitCode {
    shell::end_when_output_closes();
    let mut arguments = Parser::from_env();
    let done = match arguments.next() {
        Ok(Some(Arg::Value(command))) if command == "new" => match exercise_in(&mut arguments) {
            Some(number) => exercise::run(number, arguments),
            None => new::run(arguments),
        },
        Ok(Some(Arg::Value(command))) if command == "grade" => grade::run(arguments),
        Ok(Some(Arg::Value(command))) if command == "detach" => detach::run(arguments),
        // Only the graders of a class give this command.
        Ok(Some(Arg::Value(command))) if command == "launch" => class::launch(arguments),
        _ => Err(anyhow!("there is only `new`, `grade` and `detach`")),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Consumes the next argument if it is the number of an exercise.
fn exercise_in(arguments: &mut Parser) -> Option<u32> {
    let mut rest = arguments.try_raw_args()?;
    let number = rest.peek()?.to_str()?.parse().ok()?;
    rest.next();
    Some(number)
}
