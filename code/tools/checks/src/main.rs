//! `cargo book test` and `cargo book bless`.

mod bless;

use std::process::ExitCode;

use anyhow::Result;
use book::command::{self, no_more, project, unexpected};
use checks::{Mode, published};
use lexopt::{Arg, Parser};
use paper::site;

fn main() -> ExitCode {
    command::main(|command, arguments| match command {
        "test" => test(arguments),
        "bless" => bless::run(arguments),
        published::BUILD => site::build(published::FOLDER),
        published::PDF => site::pdf(arguments, published::FOLDER),
        other => Err(command::unknown(other)),
    })
}

fn test(mut arguments: Parser) -> Result<()> {
    let (mut mode, mut topic) = (Mode::Usual, None);
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Long("solutions") if topic.is_none() => {
                return no_more(arguments).and_then(|()| checks::run_published(&project()?));
            }
            Arg::Long("commands") if topic.is_none() => {
                return no_more(arguments).and_then(|()| checks::run_commands(&project()?));
            }
            Arg::Long("thorough") => mode = Mode::Thorough,
            Arg::Value(name) if topic.is_none() => {
                topic = Some(name.to_string_lossy().into_owned());
            }
            other => return Err(unexpected(other)),
        }
    }
    let project = project()?;
    match topic {
        None => checks::run(&project, mode),
        Some(topic) => checks::run_only(&checks::compile(&project, Some(&topic))?, mode),
    }
}
