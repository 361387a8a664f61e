//! `cargo book new`, for readers who build their own algorithms.

use lexopt::Parser;
use scaffold::{exercise, new};
use std::process::ExitCode;

fn main() -> ExitCode {
    shell::end_when_output_closes();
    // The first argument is the name of the command.
    let mut arguments = Parser::from_args(std::env::args_os().skip(2));
    let done = match exercise_in(&mut arguments) {
        Some(number) => exercise::run(number, arguments),
        None => new::run(arguments),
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
