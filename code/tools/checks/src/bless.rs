//! `cargo book bless`: rewrites the golden files, the recordings and the generated tables.

use anyhow::{Result, anyhow};
use book::command::{project, unexpected};
use checks::downloads::date_cards;
use checks::{Mode, Tests, tables};
use front::project::Project;
use lexopt::{Arg, Parser};
use notes::page::Page;
use pages::runs;
use snippets::externs::Externs;
use snippets::recorded;

pub(crate) fn run(mut arguments: Parser) -> Result<()> {
    let project = project()?;
    let rewrite_tables = || -> Result<()> {
        tables::bless(&project)?.iter().for_each(|name| println!("{name} rewritten"));
        Ok(())
    };
    match arguments.next()? {
        None => rewrite_tables()?,
        Some(Arg::Long("outputs")) => {
            return record(&project, &Externs::build(&project)?);
        }
        Some(Arg::Long("tables")) => return rewrite_tables().and_then(|()| date_cards(&project)),
        Some(other) => return Err(unexpected(other)),
    }
    let compiled = checks::compile(&project, Tests::All)?;
    record(&project, &compiled.externs)?;
    let blessed = checks::run_only(&compiled, Mode::Bless);
    blessed.map_err(|_| anyhow!("a test fails, so some golden files may not be rewritten"))?;
    // Cards show pictures from golden files.
    date_cards(&project)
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
