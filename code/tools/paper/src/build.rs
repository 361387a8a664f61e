//! The whole site, as it is published: the pages with their downloads.

use std::fs;
use std::path::Path;

use anyhow::{Error, Result, anyhow, ensure};
use front::course::{Chapter, Course};
use front::project::Project;
use lexopt::{Arg, Parser};
use notes::page::Page;
use pages::index::public::{Publication, missing};
use site::command::{project, unexpected};
use site::{book_toml, mdbook, offers, pyodide};

use crate::swap::Turn;
use crate::{deck, paper, published};

/// The folder of the built notebook, below that of all build results.
pub const FOLDER: &str = "book";

/// Builds the notebook in `folder`, below that of all build results.
pub fn site(folder: &str) -> Result<()> {
    let site = project()?.target().join(folder);
    let turn = Turn::wait_for(&site)?;
    let project = &public_part()?;
    turn.replace(|new| {
        pages(project, new)?;
        complete(project, folder, new, &[])
    })?;
    println!("The notebook is in {}.", site.display());
    Ok(())
}

/// Returns the notebook without its private pages.
fn public_part() -> Result<Project> {
    let project = project()?;
    missing::create_pages(&project)?;
    Ok(Publication::of(&project)?.project)
}

/// Builds the pages in `destination`.
fn pages(project: &Project, destination: &Path) -> Result<()> {
    let mdbook = mdbook::find(project)?;
    if let Err(error) =
        Page::all(project).and_then(|all| pages::steps::buttons::check(project, &all))
    {
        eprintln!("warning: the Run buttons have not been checked: {error:#}");
    }
    mdbook::build(project, &mdbook, destination)?;
    for output in book_toml::outputs(project)?.keys().filter(|output| *output != "html") {
        eprintln!(
            "`cargo book` builds only the site; `mdbook build` also makes [output.{output}]."
        );
    }
    Ok(())
}

/// Builds the notebook with PDFs: of the chapters that the arguments name, or of all.
pub fn pdf(mut arguments: Parser, folder: &str) -> Result<()> {
    let site = project()?.target().join(folder);
    let turn = Turn::wait_for(&site)?;
    let project = &public_part()?;
    let course = Course::read(project).map_err(Error::msg)?;
    let mut chapters = Vec::new();
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Value(number) => chapters.push(chapter(&course, &number.to_string_lossy())?),
            other => return Err(unexpected(other)),
        }
    }
    if chapters.is_empty() {
        chapters = course.chapters.iter().collect();
    }
    // Checked first, so that a missing browser is reported before the pages are built.
    let browser = paper::Chromium::find()?;
    let pdfs = turn.replace(|new| {
        pages(project, new)?;
        let is_borrowed = !new.join(paper::PRINT).is_file();
        if is_borrowed {
            borrow_print_page(project, new)?;
        }
        let pdfs = paper::make(project, &browser, new, &course, &chapters)?;
        if is_borrowed {
            fs::remove_file(new.join(paper::PRINT))?;
        }
        complete(project, folder, new, &chapters)?;
        pdfs.iter().map(|pdf| Ok(site.join(pdf.strip_prefix(new)?))).collect::<Result<Vec<_>>>()
    })?;
    pdfs.iter().for_each(|pdf| println!("{}", pdf.display()));
    Ok(())
}

/// Gives a site the page from which PDFs are made, although book.toml has switched it off.
fn borrow_print_page(project: &Project, site: &Path) -> Result<()> {
    let other = project.target().join("printed-book");
    let mut build = mdbook::command(project, &mdbook::find(project)?, &other)?;
    ensure!(
        build.env("MDBOOK_OUTPUT__HTML__PRINT__ENABLE", "true").status()?.success(),
        "mdbook could not build the page for printing"
    );
    fs::copy(other.join(paper::PRINT), site.join(paper::PRINT))?;
    Ok(fs::remove_dir_all(other)?)
}

/// Returns the chapter with this number.
fn chapter<'a>(course: &'a Course, number: &str) -> Result<&'a Chapter> {
    let numbers = || course.chapters.iter().map(|chapter| chapter.number.to_string());
    let chapter = numbers().position(|known| known == number).map(|at| &course.chapters[at]);
    let all = numbers().collect::<Vec<_>>().join(", ");
    chapter.ok_or_else(|| anyhow!("there is no chapter '{number}'; the chapters are {all}"))
}

/// Completes a `book` that mdBook has built for this `folder`, and that has the PDFs of these chapters.
fn complete(project: &Project, folder: &str, book: &Path, chapters: &[&Chapter]) -> Result<()> {
    make_downloads(project, book)?;
    if folder != published::FOLDER {
        pyodide::add_to(project, book)?;
    }
    offers::link(book, chapters)
}

/// Adds the deck to a notebook that mdBook has built, and replaces its page for printing.
pub fn make_downloads(project: &Project, book: &Path) -> Result<()> {
    deck::write_to(project, &book.join(offers::DECK))?;
    paper::lighten(book, &Course::read(project).map_err(Error::msg)?)
}
