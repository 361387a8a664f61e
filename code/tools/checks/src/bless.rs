//! `cargo book bless`: rewrites the golden files, the recordings, the generated tables and the compiled modules.

use std::process::Command;

use anyhow::{Error, Result, anyhow, ensure};
use book::command::{project, unexpected};
use checks::downloads::{date_cards, date_own_cards};
use checks::stamps::MODULES;
use checks::{Mode, Tests, tables};
use front::compile::compile;
use front::programs::tool_arguments;
use front::project::Project;
use lexopt::{Arg, Parser};
use notes::page::Page;
use pages::index::{originals, sources};
use pages::steps::runs;
use snippets::externs::Externs;
use snippets::recorded;

pub(crate) fn run(mut arguments: Parser) -> Result<()> {
    let project = project()?;
    match arguments.next()? {
        None => without_modules(&project),
        Some(Arg::Long("all")) => without_modules(&project).and_then(|()| modules(&project)),
        Some(Arg::Long("outputs")) => {
            stamp(&project).and_then(|()| record(&project, &Externs::build(&project)?))
        }
        Some(Arg::Long("tables")) => rewrite_tables(&project).and_then(|()| date_cards(&project)),
        Some(Arg::Long("own")) => {
            tables::bless_own(&project)?.iter().for_each(|name| println!("{name} rewritten"));
            date_own_cards(&project)
        }
        Some(other) => Err(unexpected(other)),
    }
}

fn without_modules(project: &Project) -> Result<()> {
    stamp(project)?;
    rewrite_tables(project)?;
    let compiled = checks::compile(project, Tests::All)?;
    record(project, &compiled.externs)?;
    let blessed = checks::run_only(&compiled, Mode::Bless);
    blessed.map_err(|_| anyhow!("a test fails, so some golden files may not be rewritten"))?;
    // README and the cards show golden files.
    rewrite_tables(project)?;
    date_cards(project)
}

/// Compiles the modules that are stale. This comes last, so that code that fails a test is never compiled into them.
fn modules(project: &Project) -> Result<()> {
    for module in MODULES.iter().filter(|module| module.check(project).is_some()) {
        let program = compile(project, &tool_arguments("maintenance"), &[]).map_err(Error::msg)?;
        let status = Command::new(program).args(module.command.split(' ')).status()?;
        ensure!(status.success(), "`cargo book {}` has failed", module.command);
    }
    Ok(())
}

/// Declares the library to be the original, and maps its users. This comes first, because the zoo leaves out the mutants of edited files.
fn stamp(project: &Project) -> Result<()> {
    if originals::bless(project)? {
        println!("{} rewritten", originals::FILE);
    }
    if sources::derive::bless(project, &Page::all(project)?)? {
        println!("{} rewritten", sources::FILE);
    }
    Ok(())
}

fn rewrite_tables(project: &Project) -> Result<()> {
    tables::bless(project)?.iter().for_each(|name| println!("{name} rewritten"));
    Ok(())
}

/// Records the outputs of the snippets, and the pictures of `{{#run}}`.
fn record(project: &Project, externs: &Externs) -> Result<()> {
    if recorded::fresh::bless(project, &Page::all(project)?, externs)? {
        println!("{} rewritten", recorded::FILE);
    }
    if runs::recorded::bless(project, &Page::all(project)?)? {
        println!("{} rewritten", runs::recorded::FILE);
    }
    Ok(())
}
