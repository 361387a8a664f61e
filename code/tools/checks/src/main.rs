//! `cargo book test` and `cargo book bless`.

mod bless;

use std::process::ExitCode;

use anyhow::{Result, bail};
use book::command::{self, no_more, project, unexpected};
use checks::{Mode, Tests};
use lexopt::{Arg, Parser};
use pages::index::originals;

fn main() -> ExitCode {
    command::main(|command, arguments| match command {
        "test" => test(arguments),
        "bless" => bless::run(arguments),
        other => Err(command::unknown(other)),
    })
}

fn test(mut arguments: Parser) -> Result<()> {
    let (mut is_thorough, mut tier, mut topic) = (false, None, None);
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Long("solutions") if topic.is_none() => {
                return no_more(arguments).and_then(|()| checks::run_published(&project()?));
            }
            Arg::Long("commands") if topic.is_none() => {
                return no_more(arguments).and_then(|()| checks::run_commands(&project()?));
            }
            Arg::Long("generated") if topic.is_none() => {
                return no_more(arguments).and_then(|()| checks::generated::run(&project()?));
            }
            Arg::Long("house-rules") if topic.is_none() => {
                return no_more(arguments).and_then(|()| checks::house_rules::run(&project()?));
            }
            Arg::Long("all") => tier = Some(Tests::All),
            Arg::Long("rest") => {
                let part = arguments.optional_value().map(|name| name.to_string_lossy().parse());
                tier = tier.or(Some(part.transpose()?.map_or(Tests::Rest, Tests::Part)));
            }
            Arg::Long("thorough") => is_thorough = true,
            Arg::Value(name) if topic.is_none() => {
                topic = Some(name.to_string_lossy().into_owned());
            }
            other => return Err(unexpected(other)),
        }
    }
    let project = project()?;
    let mode = |otherwise| if is_thorough { Mode::Thorough } else { otherwise };
    match (topic, tier) {
        (Some(topic), None) if !is_thorough && !originals::edited(&project).is_empty() => {
            checks::run_only(&checks::compile(&project, Tests::Behaviour(topic))?, Mode::Usual)
        }
        (Some(topic), None | Some(Tests::All)) => {
            checks::run_only(&checks::compile(&project, Tests::Topic(topic))?, mode(Mode::Usual))
        }
        (Some(_), Some(_)) => bail!("--rest is for the whole notebook: leave out the topic"),
        (None, None) if is_thorough => checks::run(&project, &Tests::All, Mode::Thorough),
        (None, tier) => checks::run(&project, &tier.unwrap_or(Tests::OfReaders), mode(Mode::Quick)),
    }
}
