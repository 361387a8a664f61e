//! `cargo book labs` and `cargo book mutants`.

mod labs;
mod mutants;

use std::process::ExitCode;

use anyhow::Result;
use book::command::{self, project, unexpected};
use checks::{CheckResult, Summary};
use lexopt::{Arg, Parser};

fn main() -> ExitCode {
    command::main(|command, arguments| match command {
        "labs" => labs(arguments),
        "mutants" => mutants(arguments),
        other => Err(command::unknown(other)),
    })
}

fn labs(mut arguments: Parser) -> Result<()> {
    let project = project()?;
    match arguments.next()? {
        None | Some(Arg::Long("record")) => labs::write(&project, false),
        Some(Arg::Long("all")) => labs::write(&project, true),
        Some(Arg::Long("judge")) => labs::graders::write_for_rust(&project),
        Some(Arg::Long("python")) => labs::graders::write_for_python(&project),
        Some(Arg::Long("viewer")) => labs::viewer::write(&project),
        Some(Arg::Long("check")) => report("compiled modules", || labs::check(&project)),
        Some(Arg::Long("compare")) => report("runs of the labs", || labs::compare(&project)),
        Some(other) => Err(unexpected(other)),
    }
}

fn mutants(mut arguments: Parser) -> Result<()> {
    let (mut noticed_by, mut names) = (mutants::NoticedBy::Tests, Vec::new());
    while let Some(argument) = arguments.next()? {
        match argument {
            // For the tests of the browser, which type them into editors.
            Arg::Long("as-edits") => {
                println!("{}", checks::variants::as_edits(&project()?)?);
                return Ok(());
            }
            Arg::Long("graders") => noticed_by = mutants::NoticedBy::Graders,
            Arg::Value(name) => names.push(name.to_string_lossy().into_owned()),
            other => return Err(unexpected(other)),
        }
    }
    mutants::run(&project()?, noticed_by, &names)
}

/// Makes a check of the labs, and prints its result.
fn report(name: &str, check: impl FnOnce() -> Result<CheckResult>) -> Result<()> {
    let mut summary = Summary::default();
    summary.add(name, check);
    summary.end()
}
