//! Finds the Python of an owner's exercise.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use super::Script;
use crate::course::markdown::{headings, prose};
use crate::course::{Exercise, Exercises, listed_pages};
use crate::project::Project;

impl Script {
    /// Returns the program of the exercise with this number: the first that a `{{#run}}` in it names, or else the `main.py` of a
    /// folder that has its number, or else the one beside its page.
    pub fn of_exercise(
        project: &Project,
        exercises: &Exercises,
        number: u32,
    ) -> Result<Option<Self>, String> {
        let exercise = exercises.find(number);
        if let Some(script) = exercise.and_then(|exercise| shown_in(project, exercise)) {
            return script.map(Some);
        }
        let folder = exercise.map(|exercise| folder_of(project, &exercise.page));
        let mut numbered = numbered_folders(project, number)?;
        // Two logs may both have this number, and then the one with the heading is meant.
        let is_near = |other: &PathBuf| folder.as_ref().is_some_and(|own| other.starts_with(own));
        if numbered.iter().any(is_near) {
            numbered.retain(is_near);
        }
        if numbered.len() > 1 {
            let names: Vec<_> = numbered.iter().map(|folder| project.name_of(folder)).collect();
            return Err(format!("exercise {number} has several programs: {}", names.join(", ")));
        }
        let has_one_exercise = |folder: &PathBuf| {
            exercises
                .all
                .iter()
                .filter(|exercise| folder_of(project, &exercise.page) == *folder)
                .count()
                == 1
        };
        let folder = numbered.pop_first().or(folder.filter(has_one_exercise));
        Ok(folder.and_then(|folder| Self::in_folder(&folder)))
    }
}

/// Returns the first Python that a page runs between an exercise's heading and the end of its section.
fn shown_in(project: &Project, exercise: &Exercise) -> Option<Result<Script, String>> {
    let page = format!("src/{}", exercise.page);
    let text = shell::read_text(project.root().join(&page)).ok()?;
    let headings = headings(&text);
    let own = headings.iter().find(|heading| heading.line == exercise.line)?;
    let next = headings.iter().find(|heading| {
        let ends_it = heading.level <= own.level || Exercise::in_title(&heading.text).is_some();
        heading.line > own.line && ends_it
    });
    let section = own.line..next.map_or(usize::MAX, |heading| heading.line);
    let lines = prose(&text).into_iter().filter(|(number, _)| section.contains(number));
    let mut runs = lines.filter_map(|(_, line)| words_of_run(line));
    runs.find_map(|words| Script::named(project, &page, words))
}

/// Returns the words of the `{{#run}}` that fills a line, which may be in a list or a quotation.
fn words_of_run(line: &str) -> Option<&str> {
    let is_margin = |c: char| c.is_whitespace() || c.is_ascii_digit() || ">-*+.)".contains(c);
    let inside = line.trim_start_matches(is_margin).strip_prefix("{{")?;
    let words = inside.trim_start().strip_prefix("#run")?.trim_end().strip_suffix("}}")?;
    words.starts_with(char::is_whitespace).then(|| words.trim())
}

/// Returns the folders such as `ex24` that have a `main.py`, and hold a listed page or lie beside one.
fn numbered_folders(project: &Project, number: u32) -> Result<BTreeSet<PathBuf>, String> {
    let pages = listed_pages(project)?;
    let mut folders: BTreeSet<_> = pages.iter().map(|page| folder_of(project, page)).collect();
    let beside = folders.iter().flat_map(fs::read_dir).flatten().flatten();
    let beside: Vec<_> = beside.map(|entry| entry.path()).collect();
    folders.extend(beside);
    folders
        .retain(|folder| number_of(folder) == Some(number) && Script::in_folder(folder).is_some());
    Ok(folders)
}

fn folder_of(project: &Project, page: &str) -> PathBuf {
    project.src().join(page).parent().map(Path::to_owned).unwrap_or_default()
}

/// Returns 24 for a folder called `ex24`, `ex24_clocks` or `Exercise 24`.
fn number_of(folder: &Path) -> Option<u32> {
    let name = folder.file_name()?.to_str()?.to_lowercase();
    let rest = name.strip_prefix("exercise").or(name.strip_prefix("ex"))?;
    rest.split([' ', '-', '_']).find(|part| !part.is_empty())?.parse().ok()
}
