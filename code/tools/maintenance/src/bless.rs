//! `cargo book bless`: renews the generated files that are [stale](crate::stale).

use crate::stale::{Generated, Kind, Scope};
use anyhow::{Error, Result, ensure};
use front::names;
use lexopt::{Arg, Parser};
use site::command::{project, unexpected};
use snippets::passes::is_fresh_run;

/// Runs the command with these arguments.
pub fn run(mut arguments: Parser) -> Result<()> {
    let project = project()?;
    let mut kinds: Vec<_> = Kind::ALL.into_iter().filter(|kind| *kind != Kind::Modules).collect();
    let mut topic = None;
    let mut all = false;
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Long("all") => (kinds, all) = (Kind::ALL.into(), true),
            Arg::Long("outputs") => kinds = vec![Kind::Stamp, Kind::Map, Kind::Outputs, Kind::Runs],
            Arg::Long("tables") => kinds = vec![Kind::Tables, Kind::CardTimes],
            Arg::Value(name) if topic.is_none() => {
                topic = Some(name.to_string_lossy().into_owned());
            }
            other => return Err(unexpected(other)),
        }
    }
    ensure!(!all || topic.is_none(), "--all is for the whole notebook: leave out the topic");
    let scope = match &topic {
        Some(topic) => names::topics(&project)
            .check(topic)
            .map(|()| Scope::Topic(topic))
            .map_err(Error::msg)?,
        None if all || is_fresh_run() => Scope::All,
        None => Scope::Stale,
    };
    let generated = Generated::of(&project)?;
    kinds.into_iter().try_for_each(|kind| generated.renew(kind, scope))?;
    println!("Done. `git diff` shows what has changed.");
    Ok(())
}
