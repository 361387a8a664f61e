//! Compares one committed file with the text that is generated for it.

use std::fs;
use std::io::ErrorKind;

use anyhow::{Context as _, Result};
use front::course::{EXERCISES_OF_THE_COURSE, LESSONS};
use front::project::Project;
use notes::document::Document;
use notes::problem::Problem;
use pages::read::generated::{self, Block};

const OUTDATED: &str = "is out of date: run `cargo book bless --tables`";

/// A file with generated text.
pub(super) struct File {
    pub(super) name: String,
    pub(super) found: String,
    /// The text that `bless` writes, in which blocks that were edited by hand are unchanged.
    pub(super) wanted: String,
    /// The blocks that were edited by hand.
    pub(super) edited: Vec<Problem>,
    /// The places where the file is wrong about the course itself.
    pub(super) outdated: Vec<Problem>,
}

impl File {
    /// Compares a file of which all is generated. Unless `is_strict`, it may lag behind.
    pub(super) fn whole(
        project: &Project,
        name: &str,
        wanted: String,
        is_strict: bool,
    ) -> Result<Self> {
        let found = read(project, name)?;
        let outdated = (is_strict && found != wanted).then(|| Problem::new(name, OUTDATED));
        let outdated = outdated.into_iter().collect();
        Ok(Self { name: name.to_owned(), found, wanted, edited: Vec::new(), outdated })
    }

    /// Compares each block of a file with the text that `new` returns for it.
    pub(super) fn with_blocks(
        name: &str,
        found: String,
        new: impl Fn(&Block<'_>) -> Option<String>,
    ) -> Self {
        let (mut edited, mut outdated) = (Vec::new(), Vec::new());
        let file = Document::of(&found);
        let edits = generated::edits(&file, |block| {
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
        let wanted = file.edited(&edits).text().to_owned();
        Self { name: name.to_owned(), found, wanted, edited, outdated }
    }
}

/// Reads a file with Unix line endings. A missing file is empty.
pub(super) fn read(project: &Project, name: &str) -> Result<String> {
    match fs::read_to_string(project.root().join(name)) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(error).context(name.to_owned()),
        text => Ok(text.unwrap_or_default().replace("\r\n", "\n")),
    }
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
    let has_wrong_row = |facts: fn(&str) -> Option<String>| {
        let rows: Vec<_> = new.lines().map(facts).collect();
        block.text.lines().filter(is_of_the_course).any(|row| !rows.contains(&facts(row)))
    };
    match block.name {
        "chapters" | "sections" | "editions" => false,
        "exercises" | "glossary" => has_wrong_row(facts),
        "programs" => has_wrong_row(super::readme::facts),
        _ => !block.says(new),
    }
}
