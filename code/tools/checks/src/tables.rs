//! The committed files with generated text: the tables in README.md, ARCHITECTURE.md, the introduction, the glossary and
//! the page on performance, the names of the cards, and the steps of the builders' projects.
//!
//! The built notebook gets its tables from the preprocessor. The committed ones may therefore lag behind what an owner
//! has added, moved or renamed.

use std::fs;
use std::io::ErrorKind;

use anyhow::{Context as _, Error, Result, bail};
use front::course::{Course, EXERCISES_OF_THE_COURSE, LESSONS};
use front::project::Project;
use notes::page::Page;
use notes::problem::Problem;
use pages::generated::{self, Block};
use pages::{cards, contents};

use crate::performance;

/// The files that hold tables, each with its relative path to `src/`.
const FILES: [(&str, &str); 4] = [
    ("README.md", "src/"),
    ("src/introduction.md", ""),
    ("src/glossary.md", ""),
    ("code/CONTRIBUTING.md", "../src/"),
];

const OUTDATED: &str = "is out of date: run `cargo book bless --tables`";

/// A file with generated text.
struct File {
    name: String,
    found: String,
    /// The text that `bless` writes, in which blocks that were edited by hand are unchanged.
    wanted: String,
    /// The blocks that were edited by hand.
    edited: Vec<Problem>,
    /// The places where the file is wrong about the course itself.
    outdated: Vec<Problem>,
}

/// Rewrites the files that are out of date, and returns their names. Writes nothing if a table was edited by hand.
pub fn bless(project: &Project) -> Result<Vec<String>> {
    let files = compare(project)?;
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
        fs::write(path, wanted).with_context(|| name.to_string())?;
        changed.push(name);
    }
    Ok(changed)
}

/// Returns the number of files that are right about the course, and the problems of the others. Prints a note for a
/// file that only lags behind.
pub fn check(project: &Project) -> Result<(usize, Vec<Problem>)> {
    let (mut passed, mut problems) = (0, Vec::new());
    for File { name, found, wanted, edited, outdated } in compare(project)? {
        if edited.is_empty() && outdated.is_empty() {
            passed += 1;
            if found != wanted {
                println!(
                    "note: {name} lags behind the pages; `cargo book bless --tables` updates it"
                );
            }
        }
        problems.extend(edited.into_iter().chain(outdated));
    }
    Ok((passed, problems))
}

fn compare(project: &Project) -> Result<Vec<File>> {
    let read = |name: &str| match fs::read_to_string(project.root().join(name)) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(error).context(name.to_owned()),
        text => Ok(text.unwrap_or_default().replace("\r\n", "\n")),
    };
    let (course, pages) = (Course::read(project).map_err(Error::msg)?, Page::all(project)?);
    let mut files = Vec::new();
    for (name, base) in FILES {
        let table = |block: &Block<'_>| contents::table(block.name, &course, &pages, base);
        files.push(with_blocks(name, read(name)?, table));
    }
    let (name, found, measured) = performance::page(project)?;
    let measured = generated::blocks(&measured);
    files.push(with_blocks(name, found, |block| {
        measured.iter().find(|new| new.name == block.name).map(|new| new.text.to_owned())
    }));
    let whole = |name: &str, wanted: String, is_strict: bool| -> Result<File> {
        let found = read(name)?;
        let outdated = (is_strict && found != wanted).then(|| Problem::new(name, OUTDATED));
        let outdated = outdated.into_iter().collect();
        Ok(File { name: name.to_owned(), found, wanted, edited: Vec::new(), outdated })
    };
    let (name, wanted, is_outdated) = cards::compare(project)?;
    files.push(whole(name, wanted, is_outdated)?);
    for (name, wanted) in templates::for_pages() {
        files.push(whole(&name, wanted, true)?);
    }
    Ok(files)
}

/// Compares each block of a file with the text that `new` returns for it.
fn with_blocks(name: &str, found: String, new: impl Fn(&Block<'_>) -> Option<String>) -> File {
    let (mut edited, mut outdated) = (Vec::new(), Vec::new());
    let wanted = generated::replaced(&found, |block| {
        let new = new(block)?;
        if block.is_edited(&new) {
            edited.push(Problem::at(name, block.line, generated::EDITED));
            return None;
        }
        if is_wrong_about_the_course(block, &new) {
            outdated.push(Problem::at(name, block.line, format!("this table {OUTDATED}")));
        }
        Some(generated::signed(&new))
    });
    File { name: name.to_owned(), found, wanted, edited, outdated }
}

/// Returns whether a block differs from its `new` text in a way that no addition, and no edit of SUMMARY.md, explains.
fn is_wrong_about_the_course(block: &Block<'_>, new: &str) -> bool {
    // The last cell is the section, which depends on SUMMARY.md.
    let facts = |row: &str| {
        let (facts, _) = row.trim_end().strip_suffix('|')?.rsplit_once('|')?;
        Some(facts.split_whitespace().collect::<String>())
    };
    let is_of_the_course = |row: &&str| {
        let number = row.split('|').nth(1).and_then(|cell| cell.trim().parse::<u32>().ok());
        number.is_none_or(|number| number <= EXERCISES_OF_THE_COURSE)
            && LESSONS.iter().any(|lesson| row.contains(lesson))
    };
    match block.name {
        "chapters" | "sections" => false,
        "exercises" | "glossary" => {
            let rows: Vec<_> = new.lines().map(facts).collect();
            block.text.lines().filter(is_of_the_course).any(|row| !rows.contains(&facts(row)))
        }
        _ => !block.says(new),
    }
}
