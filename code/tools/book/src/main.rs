//! The notebook's tool: `cargo book …`, and the preprocessor that book.toml names.

mod book_toml;
mod bundle;
mod cards;
mod check;
mod contents;
mod deck;
mod dedent;
mod diagrams;
mod edited_labs;
mod editor;
mod externs;
#[cfg(test)]
mod fixture;
mod generated;
mod glossary;
mod html;
mod include;
mod labs;
mod mdbook;
mod mutants;
mod offers;
mod outline;
mod page;
mod paper;
mod performance;
mod preprocess;
mod problem;
mod recorded;
mod run_buttons;
mod runs;
mod serve;
mod settings;
mod snippets;
mod solutions;
#[cfg(test)]
mod stock;
mod tables;
mod tree;
mod zoo;

use std::ffi::OsString;
use std::path::PathBuf;
use std::process::ExitCode;

use check::{CheckResult, Mode, Summary, Topic, published};
use front::project::Project;
use front::{course, project};
use lexopt::{Arg, Parser, ValueExt as _};
use templates::Template;

/// The folder of the built notebook, below that of all build results.
const SITE: &str = "book";

fn main() -> ExitCode {
    shell::end_when_output_closes();
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(what) => {
            // A failed check has already printed its problems.
            if !what.is_empty() {
                eprintln!("error: {what}");
            }
            ExitCode::FAILURE
        }
    }
}

fn run() -> Result<(), String> {
    let all: Vec<OsString> = std::env::args_os().skip(1).collect();
    let mut arguments = Parser::from_env();
    let command = match arguments.next().map_err(|error| error.to_string())? {
        Some(Arg::Value(command)) => command.to_string_lossy().into_owned(),
        _ => String::new(),
    };
    match command.as_str() {
        "preprocess" => preprocess(arguments),
        "serve" => serve(arguments),
        serve::EVALUATE => serve::evaluate_in_this_process(),
        "build" => only(arguments).and_then(|()| build(SITE)),
        "pdf" => pdf(arguments, SITE),
        published::BUILD => build(published::FOLDER),
        published::PDF => pdf(arguments, published::FOLDER),
        "cards" => deck(arguments),
        "test" => test(arguments),
        "setting" => setting(arguments),
        "solution" => serve_pages(None, Some(format!("{}.html", solution(arguments)?.page))),
        "labs" => labs(arguments),
        "mutants" => mutants(arguments),
        "bless" => bless(arguments),
        // The other commands have programs of their own.
        _ => std::process::exit(if front::main(all) == ExitCode::SUCCESS { 0 } else { 1 }),
    }
}

/// Refuses any further argument.
fn only(mut arguments: Parser) -> Result<(), String> {
    match arguments.next().map_err(|error| error.to_string())? {
        None => Ok(()),
        Some(more) => Err(more.unexpected().to_string() + "; try `cargo book help`"),
    }
}

fn preprocess(mut arguments: Parser) -> Result<(), String> {
    // mdBook asks `supports RENDERER` where book.toml lists no renderers.
    if arguments.values().is_ok_and(|mut values| values.next().is_some()) {
        return Ok(());
    }
    preprocess::run(&Project::find()?)
}

fn serve(mut arguments: Parser) -> Result<(), String> {
    let (mut port, mut open) = (None, None);
    while let Some(argument) = arguments.next().map_err(|error| error.to_string())? {
        match argument {
            Arg::Long("open") => open = Some(String::new()),
            Arg::Long("port") => port = Some(port_of(&mut arguments)?),
            other => return Err(other.unexpected().to_string() + "; try `cargo book help`"),
        }
    }
    serve_pages(port, open)
}

fn serve_pages(port: Option<u16>, open: Option<String>) -> Result<(), String> {
    let project = Project::find()?;
    let mdbook = mdbook::find(&project)?;
    serve::run(serve::Options {
        port,
        open,
        root: project.root().to_path_buf(),
        target: project.target(),
        build_pages: Box::new({
            let project = project.clone();
            move |build| {
                let is_done = mdbook::build_for_server(&project, &mdbook, build)?;
                match build.only {
                    _ if !is_done => {}
                    None => offers::complete(&project, build.folder, &[])?,
                    Some(_) => offers::link(build.folder, &[])?,
                }
                Ok(is_done)
            }
        }),
        compile_run: Box::new({
            let project = project.clone();
            move |run| runs::program::command(&project, run)
        }),
        compile_crates: Box::new(move || {
            externs::Externs::build(&project).map(|crates| crates.arguments())
        }),
    })
}

/// Returns the value of `--port`.
fn port_of(arguments: &mut Parser) -> Result<u16, String> {
    let value = arguments.value().and_then(|value| value.parse());
    value.map_err(|error| format!("--port takes a number from 0 to 65535: {error}"))
}

fn build(folder: &str) -> Result<(), String> {
    let project = Project::find()?;
    let destination = pages(&project, folder)?;
    offers::complete(&project, &destination, &[])?;
    println!("The notebook is in {}.", destination.display());
    Ok(())
}

/// Builds the pages, and returns their folder.
fn pages(project: &Project, folder: &str) -> Result<PathBuf, String> {
    let mdbook = mdbook::find(project)?;
    let destination = project.target().join(folder);
    mdbook::build(project, &mdbook, &destination)?;
    for output in book_toml::outputs(project)?.keys().filter(|output| *output != "html") {
        eprintln!(
            "`cargo book` builds only the site; `mdbook build` also makes [output.{output}]."
        );
    }
    Ok(destination)
}

/// Builds the notebook with PDFs: of the chapters that the arguments name, or of all.
fn pdf(mut arguments: Parser, folder: &str) -> Result<(), String> {
    let project = Project::find()?;
    let course = course::Course::read(&project)?;
    let mut chapters = Vec::new();
    while let Some(argument) = arguments.next().map_err(|error| error.to_string())? {
        match argument {
            Arg::Value(number) => chapters.push(chapter(&course, &number.to_string_lossy())?),
            other => return Err(other.unexpected().to_string() + "; try `cargo book help`"),
        }
    }
    if chapters.is_empty() {
        chapters = course.chapters.iter().collect();
    }
    // Checked first, so that a missing browser is reported before the pages are built.
    let browser = paper::Chromium::find()?;
    let destination = pages(&project, folder)?;
    for pdf in paper::make(&browser, &destination, &course, &chapters)? {
        println!("{}", pdf.display());
    }
    offers::complete(&project, &destination, &chapters)
}

/// Writes the Anki deck.
fn deck(mut arguments: Parser) -> Result<(), String> {
    let file = match arguments.next().map_err(|error| error.to_string())? {
        Some(Arg::Value(file)) => PathBuf::from(file),
        Some(other) => return Err(other.unexpected().to_string() + "; try `cargo book help`"),
        None => return Err("where to? As in `cargo book cards distributed-systems.apkg`".into()),
    };
    only(arguments)?;
    if file.extension().is_none_or(|extension| extension != "apkg") {
        return Err(format!("{}: Anki imports only files that end in .apkg", file.display()));
    }
    deck::refuse_other(&file)?;
    let (cards, pictures) = deck::write_to(&Project::find()?, &file)?;
    println!("{cards} cards and {pictures} pictures are in {}.", file.display());
    println!(
        "In Anki, choose File, Import. A newer deck replaces only the cards that have changed, and Anki keeps what you have learnt."
    );
    Ok(())
}

/// Returns the chapter with this number.
fn chapter<'a>(course: &'a course::Course, number: &str) -> Result<&'a course::Chapter, String> {
    let numbers = || course.chapters.iter().map(|chapter| chapter.number.to_string());
    let chapter = numbers().position(|known| known == number).map(|at| &course.chapters[at]);
    let all = numbers().collect::<Vec<_>>().join(", ");
    chapter.ok_or_else(|| format!("there is no chapter '{number}'; the chapters are {all}"))
}

fn test(mut arguments: Parser) -> Result<(), String> {
    let (mut mode, mut topic) = (Mode::Usual, None);
    while let Some(argument) = arguments.next().map_err(|error| error.to_string())? {
        match argument {
            Arg::Long("solutions") if topic.is_none() => {
                return only(arguments).and_then(|()| check::run_published(&Project::find()?));
            }
            Arg::Long("commands") if topic.is_none() => {
                return only(arguments).and_then(|()| check::run_commands(&Project::find()?));
            }
            Arg::Long("thorough") => mode = Mode::Thorough,
            Arg::Value(name) if topic.is_none() => {
                topic = Some(Topic::named(&name.to_string_lossy())?);
            }
            other => return Err(other.unexpected().to_string() + "; try `cargo book help`"),
        }
    }
    let project = Project::find()?;
    match topic {
        None => check::run(&project, mode),
        Some(_) => check::run_only(&check::compile(&project, topic)?, mode),
    }
}

/// Prints a setting, for `cargo book` itself, which cannot read all of TOML.
fn setting(mut arguments: Parser) -> Result<(), String> {
    match arguments.next().map_err(|error| error.to_string())? {
        Some(Arg::Value(name)) if name == "seed" => {
            if let Some(seed) = settings::Settings::read(&Project::find()?)?.seed {
                println!("{seed}");
            }
            Ok(())
        }
        _ => Err("the only setting to ask for is `seed`".to_owned()),
    }
}

/// Returns the template whose page has the worked solution.
fn solution(mut arguments: Parser) -> Result<&'static Template, String> {
    let name = match arguments.next().map_err(|error| error.to_string())? {
        Some(Arg::Value(name)) => name.to_string_lossy().into_owned(),
        Some(other) => return Err(other.unexpected().to_string() + "; try `cargo book help`"),
        None => return Err("of what? As in `cargo book solution raft`".into()),
    };
    Template::named(&name)
}

fn labs(mut arguments: Parser) -> Result<(), String> {
    let project = Project::find()?;
    match arguments.next().map_err(|error| error.to_string())? {
        None => labs::write(&project, false),
        Some(Arg::Long("all")) => labs::write(&project, true),
        Some(Arg::Long("record")) => edited_labs::record(&project),
        Some(Arg::Long("check")) => told(|| {
            labs::check(&project).map(|(same, problems)| CheckResult::Counted(same, problems))
        }),
        Some(Arg::Long("compare")) => told(|| labs::compare(&project)),
        Some(other) => Err(other.unexpected().to_string() + "; try `cargo book help`"),
    }
}

fn mutants(mut arguments: Parser) -> Result<(), String> {
    let (mut noticed_by, mut names) = (mutants::NoticedBy::Tests, Vec::new());
    while let Some(argument) = arguments.next().map_err(|error| error.to_string())? {
        match argument {
            Arg::Long("graders") => noticed_by = mutants::NoticedBy::Graders,
            Arg::Value(name) => names.push(name.to_string_lossy().into_owned()),
            other => return Err(other.unexpected().to_string() + "; try `cargo book help`"),
        }
    }
    mutants::run(&Project::find()?, noticed_by, &names)
}

/// Makes a check of the labs, and prints its result.
fn told(check: impl FnOnce() -> Result<CheckResult, String>) -> Result<(), String> {
    let mut summary = Summary::default();
    summary.add("runs of the labs", check);
    summary.end()
}

fn bless(mut arguments: Parser) -> Result<(), String> {
    let project = Project::find()?;
    let rewrite_tables = || -> Result<(), String> {
        tables::bless(&project)?.iter().for_each(|name| println!("{name} rewritten"));
        Ok(())
    };
    let date_cards = || -> Result<(), String> {
        deck::bless(&project)?.iter().for_each(|name| println!("{name} rewritten"));
        Ok(())
    };
    match arguments.next().map_err(|error| error.to_string())? {
        None => rewrite_tables()?,
        Some(Arg::Long("outputs")) => {
            return record(&project, &externs::Externs::build(&project)?);
        }
        Some(Arg::Long("tables")) => return rewrite_tables().and_then(|()| date_cards()),
        Some(other) => return Err(other.unexpected().to_string() + "; try `cargo book help`"),
    }
    let compiled = check::compile(&project, None)?;
    record(&project, &compiled.externs()?.with_all_of_rand(&project, "test")?)?;
    let blessed = check::run_only(&compiled, Mode::Bless);
    blessed.map_err(|_| "a test fails, so some golden files may not be rewritten")?;
    // Cards show pictures from golden files.
    date_cards()
}

/// Records the outputs of the snippets, and the pictures of `{{#run}}`.
fn record(project: &Project, externs: &externs::Externs) -> Result<(), String> {
    if recorded::fresh::bless(project, &page::Page::all(project)?, externs)? {
        println!("{} rewritten", recorded::FILE);
    }
    if runs::recorded::bless(project, &page::Page::all(project)?)? {
        println!("{} rewritten", runs::recorded::FILE);
    }
    Ok(())
}
