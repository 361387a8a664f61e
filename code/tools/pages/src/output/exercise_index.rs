//! The table of an owner's exercises for GitHub. It is in a file that the course does not have, so no update conflicts with it.

use std::fmt::Write as _;

use anyhow::{Context as _, Result, bail};
use front::examples;
use front::project::Project;
use notes::document::Document;
use notes::problem::Problem;

use crate::index::exercises::{OwnExercise, Target};
use crate::index::outline::Outline;
use crate::index::public::Publication;
use crate::read::generated::{self, Block};
use crate::steps::tables::{cell, link, link_to};

/// The file, from the root of the notebook.
pub const FILE: &str = "own/exercises.md";
const BLOCK: &str = "own exercises";

/// Returns the text that the file should have, or `None` if it is not needed. The owner's text around the table stays.
pub fn wanted(project: &Project) -> Result<Option<String>> {
    let public = Publication::of(project)?.project;
    wanted_for(&Outline::read(&public, true)?)
}

fn wanted_for(outline: &Outline<'_>) -> Result<Option<String>> {
    let (project, list) = (outline.cache().project(), outline.own_exercises());
    let path = project.root().join(FILE);
    let old = if path.exists() {
        shell::read_text(&path).context(FILE)?.replace("\r\n", "\n")
    } else if list.is_empty() {
        return Ok(None);
    } else {
        format!("# My exercises\n\n<!-- generated: {BLOCK} -->\n<!-- end -->\n")
    };
    let (old, table) = (Document::of(&old), table(project, list));
    let is_edited = |block: &Block<'_>| block.is_edited(&table) && !block.is_merged_table();
    if let Some(block) =
        generated::blocks(&old).iter().find(|block| block.name == BLOCK && is_edited(block))
    {
        let what = "the table below this marker was edited by hand, so it is not replaced: move your text outside the markers, \
            and delete all that is left between them";
        bail!(Problem::at(FILE, block.line, what));
    }
    let edits =
        generated::edits(&old, |block| (block.name == BLOCK).then(|| generated::signed(&table)));
    Ok(Some(old.edited(&edits).text().to_owned()))
}

/// Brings the file up to date, and returns whether that has changed it.
pub fn write(project: &Project) -> Result<bool> {
    store(project, wanted(project)?)
}

/// Brings the file up to date at the start of a test, or in a build whose outline is not that of the public pages.
pub fn renew(project: &Project) {
    // The build or the test itself reports what cannot be read.
    if let Ok(publication) = Publication::of(project)
        && let Ok(outline) = publication.outline(true)
    {
        renew_from(&outline);
    }
}

/// Like [`renew`], given the outline of the public pages with their solutions. An outdated table is no reason to stop.
pub(crate) fn renew_from(outline: &Outline<'_>) {
    if let Err(error) = wanted_for(outline).and_then(|text| store(outline.cache().project(), text))
    {
        eprintln!("warning: {error:#}");
    }
}

fn store(project: &Project, wanted: Option<String>) -> Result<bool> {
    let path = project.root().join(FILE);
    let old = shell::read_text(&path).ok().map(|text| text.replace("\r\n", "\n"));
    let Some(text) = wanted.filter(|text| Some(text) != old.as_ref()) else {
        return Ok(false);
    };
    shell::replace(&path, text).context(FILE)?;
    Ok(true)
}

fn table(project: &Project, list: &[OwnExercise]) -> String {
    let mut table =
        String::from("| No. | Exercise | Code | Command |\n| --: | --- | --- | --- |\n");
    for exercise in &Vec::from_iter(list.iter().flat_map(|exercise| exercise.rows(project))) {
        let mut code = Vec::new();
        for run in &exercise.runs {
            let path = match &run.target {
                Target::Program(program, _) => program.path().to_owned(),
                Target::Named(words) => examples::named_in(project, words).unwrap_or_default().1,
            };
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            code.push(link(&name, "../", &project.name_of(&path), ""));
        }
        code.dedup();
        let number = exercise.label();
        let command = if code.is_empty() {
            String::new()
        } else {
            cell(&super::exercise::command_for(exercise))
        };
        let title = link_to(exercise, "../src/");
        let _ = writeln!(table, "| {number} | {title} | {} | {command} |", code.join(", "));
    }
    table
}
