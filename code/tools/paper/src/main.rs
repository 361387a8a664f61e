//! `cargo book build`, `cargo book pdf`, `cargo book doc` and `cargo book cards`.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Result, anyhow};
use lexopt::{Arg, Parser};
use notes::problem::Problem;
use pages::index::public::Publication;
use paper::{api, build, deck, published};
use site::command::{self, no_more, project, unexpected};
use site::{book_toml, offers};

fn main() -> ExitCode {
    command::main(|command, mut arguments| match command {
        "build" => no_more(arguments).and_then(|()| build::site(build::FOLDER)),
        "pdf" => build::pdf(arguments, build::FOLDER),
        "doc" => {
            let project = no_more(arguments).and_then(|()| project())?;
            api::add_to(&project, &project.target().join(build::FOLDER))
        }
        "cards" => deck(arguments),
        offers::MAKE_DOWNLOADS => build::make_downloads(&project()?, arguments.value()?.as_ref()),
        offers::DATE_CARDS => {
            let bless = if arguments.next()?.is_some() { deck::bless_own } else { deck::bless };
            bless(&project()?)?.iter().for_each(|name| println!("{name} rewritten"));
            Ok(())
        }
        offers::UNDATED_CARDS => {
            deck::stale_record(&project()?)?.iter().for_each(|name| println!("{name}"));
            Ok(())
        }
        offers::FIND_SOLUTIONS => {
            let problems = published::check(&project()?, arguments.next()?.is_some())?;
            problems.iter().for_each(|Problem { file, what, .. }| println!("{file}\t{what}"));
            Ok(())
        }
        offers::WITHOUT_PDFS => {
            print!("{}", published::without_pdfs().unwrap_or_default());
            Ok(())
        }
        published::BUILD => build::site(published::FOLDER),
        published::PDF => build::pdf(arguments, published::FOLDER),
        published::DOC => {
            let project = project()?;
            api::add_to(&project, &project.target().join(published::FOLDER))
        }
        other => Err(command::unknown(other)),
    })
}

/// Writes the Anki deck.
fn deck(mut arguments: Parser) -> Result<()> {
    let file = match arguments.next()? {
        Some(Arg::Value(file)) => PathBuf::from(file),
        Some(other) => return Err(unexpected(other)),
        None => return Err(anyhow!("where to? As in `cargo book cards distributed-systems.apkg`")),
    };
    no_more(arguments)?;
    if file.extension().is_none_or(|extension| extension != "apkg") {
        return Err(anyhow!("{}: Anki imports only files that end in .apkg", file.display()));
    }
    deck::refuse_other(&file)?;
    let publication = Publication::of(&project()?)?;
    // A deck gets passed on, so it stops at the same doubts as a site.
    publication.outline(!book_toml::settings(&publication.project)?.hides_solutions)?;
    let (cards, pictures) = deck::write_to(&publication.project, &file)?;
    println!("{cards} cards and {pictures} pictures are in {}.", file.display());
    println!(
        "In Anki, choose File, Import. Anki keeps what you have learnt. It updates a changed card unless you have edited or marked it since: see `cargo book help cards`."
    );
    Ok(())
}
