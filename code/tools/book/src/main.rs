//! `cargo book serve`, `import` and `solution`.

use std::io::{self, IsTerminal as _};
use std::path::Path;
use std::process::{Command, ExitCode};

use anyhow::{Context as _, Error, Result, anyhow};
use book::import::{self, Consent};
use book::serve;
use front::project::Project;
use lexopt::{Arg, Parser, ValueExt as _};
use pages::steps::runs;
use site::command::{self, project, unexpected};
use site::{mdbook, offers};
use snippets::externs;
use templates::Template;

fn main() -> ExitCode {
    command::main(|command, arguments| match command {
        "serve" => serve(arguments),
        serve::EVALUATE => serve::evaluate_in_this_process(),
        "import" => import(arguments),
        "solution" => serve_pages(None, Some(format!("{}.html", solution(arguments)?.page))),
        other => Err(command::unknown(other)),
    })
}

fn serve(mut arguments: Parser) -> Result<()> {
    let (mut port, mut open) = (None, None);
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Long("open") => open = Some(String::new()),
            Arg::Long("port") => port = Some(port_of(&mut arguments)?),
            other => return Err(unexpected(other)),
        }
    }
    serve_pages(port, open)
}

fn serve_pages(port: Option<u16>, open: Option<String>) -> Result<()> {
    let project = project()?;
    let mdbook = mdbook::find(&project)?;
    serve::run(serve::Options {
        port,
        open,
        root: project.root().to_path_buf(),
        target: project.target(),
        judge: serve::Judge(project.clone()),
        build_pages: Box::new({
            let project = project.clone();
            move |build| {
                let is_done = mdbook::build_for_server(&project, &mdbook, build)?;
                if is_done {
                    offers::link(build.folder, &[])?;
                }
                Ok(is_done)
            }
        }),
        compile_run: Box::new({
            let project = project.clone();
            move |run| runs::program::command(&project, run)
        }),
        make_downloads: Box::new({
            let project = project.clone();
            move |site| make_downloads(&project, site)
        }),
        compile_crates: Box::new(move || {
            externs::Externs::build(&project).map(|crates| crates.arguments())
        }),
    })
}

/// Adds the deck and the page for printing to a built notebook, with the program `paper`.
fn make_downloads(project: &Project, site: &Path) -> Result<()> {
    println!("Making the page for printing and the deck …");
    let paper = front::compile::compile(project, &front::programs::tool_arguments("paper"), &[])
        .map_err(Error::msg)?;
    let status = Command::new(paper).arg(offers::MAKE_DOWNLOADS).arg(site).status();
    let status = status.context("cannot start paper")?;
    if status.success() {
        Ok(())
    } else {
        Err(anyhow!("the downloads cannot be made: see the server's messages"))
    }
}

fn import(mut arguments: Parser) -> Result<()> {
    let (mut folder, mut lists_all, mut marks) = (None, false, false);
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Long("all") => lists_all = true,
            Arg::Long("mark-fragments") => marks = true,
            Arg::Value(value) if folder.is_none() => folder = Some(value),
            other => return Err(unexpected(other)),
        }
    }
    let folder =
        folder.ok_or_else(|| anyhow!("which folder? As in `cargo book import ../my-notes`"))?;
    let mut ask = import::in_terminal;
    let consent = match (lists_all, io::stdin().is_terminal()) {
        (true, _) => Consent::All,
        (false, true) => Consent::Asked(&mut ask),
        (false, false) => Consent::Nobody,
    };
    let run = if marks { import::run_and_mark } else { import::run };
    let report = run(&project()?, folder.as_ref(), consent)?;
    report.iter().for_each(|line| println!("{line}"));
    Ok(())
}

/// Returns the value of `--port`.
fn port_of(arguments: &mut Parser) -> Result<u16> {
    let value = arguments.value().and_then(|value| value.parse());
    value.map_err(|error| anyhow!("--port takes a number from 0 to 65535: {error}"))
}

/// Returns the template whose page has the worked solution.
fn solution(mut arguments: Parser) -> Result<&'static Template> {
    let name = match arguments.next()? {
        Some(Arg::Value(name)) => name.to_string_lossy().into_owned(),
        Some(other) => return Err(unexpected(other)),
        None => return Err(anyhow!("of what? As in `cargo book solution raft`")),
    };
    Template::named(&name).map_err(Error::msg)
}
