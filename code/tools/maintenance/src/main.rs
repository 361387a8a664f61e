//! `cargo book labs`, `mutants` and `bless`, and the options of `cargo book test` that are for maintainers.

use std::process::ExitCode;

use anyhow::{Result, bail};
use checks::{CheckResult, Mode, Summary, Tests};
use lexopt::{Arg, Parser};
use maintenance::{bless, generated, house_rules, labs, mutants, tiers, variants};
use site::command::{self, no_more, project, unexpected};

fn main() -> ExitCode {
    command::main(|command, arguments| match command {
        "test" => test(arguments),
        "bless" => bless::run(arguments),
        "labs" => labs(arguments),
        "mutants" => mutants(arguments),
        other => Err(command::unknown(other)),
    })
}

fn test(mut arguments: Parser) -> Result<()> {
    let project = project()?;
    let (mut mode, mut tier, mut topic) = (Mode::Quick, Tests::All, None);
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Long("commands") if topic.is_none() => {
                return no_more(arguments).and_then(|()| tiers::run_commands(&project));
            }
            Arg::Long("generated") if topic.is_none() => {
                return no_more(arguments).and_then(|()| generated::run(&project));
            }
            Arg::Long("house-rules") if topic.is_none() => {
                return no_more(arguments).and_then(|()| house_rules::run(&project));
            }
            Arg::Long("all") => tier = Tests::All,
            Arg::Long("rest") => {
                let part = arguments.optional_value().map(|name| name.to_string_lossy().parse());
                tier = part.transpose()?.map_or(Tests::Rest, Tests::Part);
            }
            Arg::Long("thorough") => mode = Mode::Thorough,
            Arg::Value(name) if topic.is_none() => {
                topic = Some(name.to_string_lossy().into_owned());
            }
            other => return Err(unexpected(other)),
        }
    }
    let Some(topic) = topic else { return tiers::run(&project, &tier, mode) };
    if tier != Tests::All {
        bail!("--rest is for the whole notebook: leave out the topic");
    }
    let mode = if mode == Mode::Thorough { mode } else { Mode::Usual };
    checks::run_only(&checks::compile(&project, Tests::Topic(topic))?, mode)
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
                println!("{}", variants::as_edits(&project()?)?);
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
