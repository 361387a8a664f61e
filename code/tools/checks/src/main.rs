//! `cargo book test` and `cargo book bless --own`. With any other option, `front` starts the program `maintenance`.

use std::process::ExitCode;

use anyhow::{Context as _, Result};
use checks::downloads::date_own_cards;
use lexopt::{Arg, Parser};
use pages::output::{cards, exercise_index};
use site::command::{self, no_more, project, unexpected};

fn main() -> ExitCode {
    command::main(|command, arguments| match command {
        "test" => test(arguments),
        "bless" => bless_own(arguments),
        other => Err(command::unknown(other)),
    })
}

fn test(mut arguments: Parser) -> Result<()> {
    match arguments.next()? {
        None => checks::run(&project()?),
        Some(Arg::Long("solutions")) => {
            no_more(arguments)?;
            checks::run_published(&project()?)
        }
        Some(Arg::Value(topic)) => {
            no_more(arguments)?;
            checks::run_topic(&project()?, topic.to_string_lossy().into_owned())
        }
        Some(other) => Err(unexpected(other)),
    }
}

/// Records the owner's cards and exercises in the folder `own`.
fn bless_own(mut arguments: Parser) -> Result<()> {
    if let Some(other) = arguments.next()?.filter(|option| *option != Arg::Long("own")) {
        return Err(unexpected(other));
    }
    no_more(arguments)?;
    let project = project()?;
    let (name, wanted) = cards::compare_own(&project)?;
    let path = project.root().join(name);
    if shell::read_text(&path).unwrap_or_default().lines().ne(wanted.lines()) {
        shell::replace(&path, wanted).context(name)?;
        println!("{name} rewritten");
    }
    if exercise_index::write(&project)? {
        println!("{} rewritten", exercise_index::FILE);
    }
    date_own_cards(&project)
}
