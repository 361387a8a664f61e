//! The committed files with generated text: the tables in README.md, code/README.md, the introduction, the glossary and
//! the files of measurements, the names of the cards, and the steps of the builders' projects.
//!
//! The built notebook gets its tables from the preprocessor. So in a notebook with an owner's work, the course's files
//! are neither rewritten nor checked, and only the names of the owner's cards and the table of their exercises are stored.

mod file;
mod readme;

use std::fs;

use anyhow::{Context as _, Error, Result, bail};
use front::course::Course;
use front::project::Project;
use notes::document::Document;
use notes::page::Page;
use notes::problem::Problem;
use pages::index::glossary;
use pages::output::{cards, exercise_index};
use pages::read::generated::{self, Block};
use pages::steps::tables;

use crate::performance;
use file::File;

/// The files that hold tables, each with its relative path to `src/`.
const FILES: [(&str, &str); 4] = [
    ("README.md", "src/"),
    ("src/introduction.md", ""),
    ("src/glossary.md", ""),
    ("code/README.md", "../src/"),
];

/// Rewrites the files that are out of date, and returns their names. Writes nothing if a table was edited by hand.
pub fn bless(project: &Project) -> Result<Vec<String>> {
    let files = match cards::own_work(project)? {
        Some(work) => {
            println!("The course's tables stay as they are, because {work} is your own.");
            compare_own(project)?
        }
        None => compare(project)?,
    };
    write(project, files)
}

fn write(project: &Project, files: Vec<File>) -> Result<Vec<String>> {
    let edited: Vec<_> =
        files.iter().flat_map(|file| &file.edited).map(Problem::to_string).collect();
    if !edited.is_empty() {
        bail!(edited.join("\n"));
    }
    let mut changed = Vec::new();
    for File { name, mut wanted, .. } in files.into_iter().filter(|it| it.found != it.wanted) {
        let path = project.root().join(&name);
        if fs::read_to_string(&path).is_ok_and(|old| old.contains("\r\n")) {
            wanted = wanted.replace('\n', "\r\n");
        }
        shell::replace(&path, wanted).with_context(|| name.clone())?;
        changed.push(name);
    }
    Ok(changed)
}

/// Returns the number of files that [`bless`] maintains and that are right, and the problems of the others.
pub fn check(project: &Project) -> Result<(usize, Vec<Problem>)> {
    match cards::own_work(project)? {
        Some(_) => compare_own(project).map(|files| judge(files, true)),
        None => check_course(project),
    }
}

/// Like [`check`], for the course's files, whatever an owner has added.
pub(crate) fn check_course(project: &Project) -> Result<(usize, Vec<Problem>)> {
    // In an owner's notebook the course's tables always lag behind, and `bless` leaves them alone.
    let can_bless = cards::own_work(project)?.is_none();
    compare(project).map(|files| judge(files, can_bless))
}

/// Counts the files that are right, and collects the problems. Prints a note for a file that only lags behind, if
/// `bless` would update it.
fn judge(files: Vec<File>, can_bless: bool) -> (usize, Vec<Problem>) {
    let (mut passed, mut problems) = (0, Vec::new());
    for File { name, found, wanted, edited, outdated } in files {
        if edited.is_empty() && outdated.is_empty() {
            passed += 1;
            if can_bless && found != wanted {
                println!(
                    "note: {name} lags behind the pages; `cargo book bless --tables` updates it"
                );
            }
        }
        problems.extend(edited.into_iter().chain(outdated));
    }
    (passed, problems)
}

/// Compares the owner's files.
fn compare_own(project: &Project) -> Result<Vec<File>> {
    let (name, wanted) = cards::compare_own(project)?;
    let mut files = vec![File::whole(project, name, wanted, false)?];
    if let Some(wanted) = exercise_index::wanted(project)? {
        files.push(File::whole(project, exercise_index::FILE, wanted, false)?);
    }
    Ok(files)
}

/// Reads the course's files with generated text, and generates that text again.
fn compare(project: &Project) -> Result<Vec<File>> {
    let mut files = course_tables(project)?;
    files.extend(performance::files(project)?.into_iter().map(measurements));
    let (name, wanted, is_outdated) = cards::compare(project)?;
    files.push(File::whole(project, name, wanted, is_outdated)?);
    for (name, wanted) in templates::for_pages() {
        files.push(File::whole(project, &name, wanted, true)?);
    }
    Ok(files)
}

/// Returns the files with tables of the course's chapters, sections, exercises and terms.
fn course_tables(project: &Project) -> Result<Vec<File>> {
    let (course, pages) = (Course::read(project).map_err(Error::msg)?, Page::all(project)?);
    let file = |(name, base)| {
        let table = |block: &Block<'_>| {
            tables::table(block.name, &course, &glossary::terms_of(&pages), base)
                .or_else(|| readme::block(block.name, project, &course))
        };
        Ok(File::with_blocks(name, file::read(project, name)?, table))
    };
    FILES.into_iter().map(file).collect()
}

/// Compares a file of measurements with its expected text.
fn measurements((name, found, measured): (&str, String, String)) -> File {
    let measured = Document::of(&measured);
    let measured = generated::blocks(&measured);
    File::with_blocks(name, found, |block| {
        measured.iter().find(|new| new.name == block.name).map(|new| new.text.to_owned())
    })
}
