//! The start and the end of each program that builds pages, and its arguments.

use std::fmt;
use std::process::ExitCode;

use anyhow::{Error, Result, anyhow};
use front::project::Project;
use lexopt::{Arg, Parser};
use pages::output::preprocess::titles;

/// The error of a command that has printed its problems already.
#[derive(Debug)]
pub struct Reported;

impl fmt::Display for Reported {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("see above")
    }
}

impl std::error::Error for Reported {}

/// Calls `run` with the command that this program was started with, and prints its error.
///
/// The command `preprocess` is handled here, because a program that starts mdBook may name itself as the preprocessor.
pub fn main(run: impl FnOnce(&str, Parser) -> Result<()>) -> ExitCode {
    shell::end_when_output_closes();
    let mut arguments = std::env::args_os().skip(1);
    let command = arguments.next().unwrap_or_default();
    let arguments = Parser::from_args(arguments);
    let result = match &*command.to_string_lossy() {
        "preprocess" => preprocess(arguments),
        command => run(command, arguments),
    };
    let Err(error) = result else { return ExitCode::SUCCESS };
    if !error.is::<Reported>() {
        eprintln!("error: {error:#}");
    }
    ExitCode::FAILURE
}

fn preprocess(mut arguments: Parser) -> Result<()> {
    let words: Vec<_> = arguments.raw_args()?.collect();
    match &words[..] {
        [] => pages::output::preprocess::run(&project()?),
        [word] if word == titles::ARGUMENT => titles::run(&project()?),
        // mdBook asks `supports RENDERER` where book.toml lists no renderers.
        _ => Ok(()),
    }
}

/// Finds the notebook to which this program belongs.
pub fn project() -> Result<Project> {
    Project::find().map_err(Error::msg)
}

/// Refuses any further argument.
pub fn no_more(mut arguments: Parser) -> Result<()> {
    arguments.next()?.map_or(Ok(()), |more| Err(unexpected(more)))
}

/// Returns the error for an argument that the command does not take.
pub fn unexpected(argument: Arg<'_>) -> Error {
    anyhow!("{}; try `cargo book help`", argument.unexpected())
}

/// Returns the error for a command that belongs to another program.
pub fn unknown(command: &str) -> Error {
    anyhow!("this program has no command `{command}`; try `cargo book help`")
}
