//! `cargo book import`: brings a folder of notes into the notebook, and lists its pages in SUMMARY.md.

mod copy;
mod doubts;
mod next;
mod opting_in;
mod out_of_git;
mod overview;
mod questions;
mod record;
mod selection;
mod settings;
mod sites;
mod summary;
#[cfg(test)]
mod tests;
mod tree;
mod withdrawn;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Error, Result, bail};
use front::course::{is_of_the_course, listed_pages};
use front::project::{Project, clean, is_folder_of_a_tool};
use pages::index::imported::{HAS_PRIVATE_PAGES, Imported, PLAIN_BLOCKS_ARE_TEXT};
use pages::index::public::held_back::HeldBack;
use pages::index::public::{Commit, Names, exposed};
use snippets::run_buttons::FOLDER;

pub use questions::{Ask, in_terminal};

/// The folders that hold no notes, and are too large to be searched for any.
const SKIPPED: [&str; 2] = [".git", "node_modules"];
/// The notebook's folders below `src/` that have no page.
const TAKEN: [&str; 3] = [FOLDER, "lab", "review"];

/// Imports a folder, and returns the lines of a report. A folder outside `src/` is copied there first.
///
/// If some of its pages opt in, the others are listed only with `lists_all`.
pub fn run(project: &Project, folder: &Path, lists_all: bool) -> Result<Vec<String>> {
    run_asking(project, folder, lists_all, &mut |_, _| Ok(true))
}

/// Like [`run`], but lists the pages of a new folder only if `ask` agrees.
pub fn run_asking(
    project: &Project,
    folder: &Path,
    lists_all: bool,
    ask: &mut Ask<'_>,
) -> Result<Vec<String>> {
    let (from, name, is_inside) = find(project, folder)?;
    if !is_inside {
        refuse_taken(project, &name)?;
    }
    // Nothing is copied unless git can be asked which of it a commit would get.
    Commit::of(&project.src())?;
    let (before, mut report) = (listed_in(project, &name)?, Vec::new());
    let held_back = if lists_all {
        opting_in::record(project, &name, false)?;
        questions::forget(project, &name)?;
        BTreeSet::new()
    } else {
        let pages = if is_inside {
            opting_in::public_pages(
                &from,
                &mut names_anew(project, &name)?,
                &format!("src/{name}/"),
            )?
        } else {
            opting_in::public_pages(&from, &mut Names::new(&from), "")?
        };
        let mut others: BTreeSet<_> = pages.iter().map(|(page, _)| page.clone()).collect();
        let mut held_back = opting_in::held_back(project, &from, &name, pages, &mut report)?;
        others.retain(|page| !held_back.contains(page));
        held_back.extend(questions::declined(project, &name, &others, ask, &mut report)?);
        held_back
    };
    let copied =
        if is_inside { Ok(()) } else { copy::run(project, &from, &name, &held_back, &mut report) };
    let listed = copied.and_then(|()| list(project, &name, &held_back, &mut report));
    // Private pages may have been copied before a failure.
    let record = out_of_git::update(project, &name, &mut report)?;
    note_folder(project, &name, before.is_empty(), &record)?;
    // In a long report, the warnings at its beginning would be missed.
    report.sort_by_key(|line| line.starts_with("warning"));
    let next = if listed.is_ok() { next::lines(project, &name, &record) } else { Vec::new() };
    let ending =
        [next, exposed::warnings(project)?, overview::lines(project, &name, &before, &record)?]
            .concat();
    if let Err(error) = listed {
        bail!("{}", [vec![format!("{error:#}")], report, ending].concat().join("\n"));
    }
    report.extend(ending);
    if !is_inside
        && let Err(error) = withdrawn::refuse_public_copies(project, &from, &name, &held_back)
    {
        bail!("{error:#}\nApart from that, the import is complete:\n{}", report.join("\n"));
    }
    Ok(report)
}

/// Returns the real path of a folder, the path below `src/` that its pages get, and whether they are there already.
fn find(project: &Project, folder: &Path) -> Result<(PathBuf, String, bool)> {
    let real = |path: &Path| path.canonicalize().with_context(|| path.display().to_string());
    let (from, src) = (real(folder)?, real(&project.src())?);
    if !from.is_dir() || src.starts_with(&from) {
        bail!("{} is not a folder of notes: name the one that holds your pages", folder.display());
    }
    // A folder below src/ may be a link to one elsewhere.
    let typed = clean(&std::path::absolute(folder)?);
    let inside = from.strip_prefix(&src).or(typed.strip_prefix(project.src())).ok();
    let name = inside.or(from.file_name().map(Path::new)).unwrap_or(&from);
    let name = name.to_string_lossy().replace('\\', "/");
    let is_inside = inside.is_some();
    Ok((from, name, is_inside))
}

/// Returns the pages of `src/name` that SUMMARY.md lists, by their paths below `src/`.
fn listed_in(project: &Project, name: &str) -> Result<BTreeSet<String>> {
    let all = listed_pages(project).map_err(Error::msg)?;
    Ok(all.into_iter().filter(|page| Path::new(page).starts_with(name)).collect())
}

/// Returns the notebook's rules for names, as if no earlier import had held back anything in `src/name`.
fn names_anew(project: &Project, name: &str) -> Result<Names> {
    let record = HeldBack::read(project.root())?;
    Ok(Names::with_record(project.root(), record.outside(out_of_git::scope(&record, name))))
}

/// Records `src/name` as imported, once it has a listed page. A folder that `is_new` gets today's rules.
fn note_folder(project: &Project, name: &str, is_new: bool, record: &HeldBack) -> Result<()> {
    let mut imported = Imported::read(project)?;
    if !imported.0.contains_key(name) && listed_in(project, name)?.is_empty() {
        return Ok(());
    }
    let keys = imported.0.entry(name.into()).or_default();
    keys.entry(PLAIN_BLOCKS_ARE_TEXT.into()).or_insert(is_new);
    // Another computer may have private pages that this one lacks.
    *keys.entry(HAS_PRIVATE_PAGES.into()).or_default() |=
        record.pages.iter().any(|page| Path::new(page).starts_with(name));
    imported.write(project)
}

/// Adds the new pages of the folder `src/name` to SUMMARY.md.
fn list(
    project: &Project,
    name: &str,
    held_back: &BTreeSet<String>,
    report: &mut Vec<String>,
) -> Result<()> {
    let src = project.src();
    let Some(root) = tree::read(project, name, held_back, report)? else {
        // All pages of an earlier import may have become private.
        if Imported::read(project)?.0.contains_key(name) || !listed_in(project, name)?.is_empty() {
            return Ok(());
        }
        let has_pages = files_below(&src.join(name), &mut Vec::new())?
            .iter()
            .any(|it| key(it).ends_with(".md"));
        let why = if has_pages {
            "none of its pages can be published"
        } else {
            "a page's name ends in .md"
        };
        bail!("src/{name} has no page to list: {why}");
    };
    let file = src.join("SUMMARY.md");
    let old = fs::read_to_string(&file).context("src/SUMMARY.md")?;
    let new = summary::with(&old, &root);
    let before = listed_pages(project).map_err(Error::msg)?;
    if new != old {
        fs::write(&file, new).context("src/SUMMARY.md")?;
    }
    let retitled = summary::with_other_titles(&old, &root).join(", src/");
    if !retitled.is_empty() {
        report.push(format!("These pages are published under their titles in SUMMARY.md, which differ from their own: src/{retitled}."));
    }
    let gone = before.iter().filter(|page| !src.join(page).exists());
    report.extend(
        gone.map(|page| {
            format!("warning: src/{page} is gone: remove its line from src/SUMMARY.md")
        }),
    );
    report.push(match listed_pages(project).map_err(Error::msg)?.len() - before.len() {
        0 => format!("src/{name} has no new page."),
        1 => format!("src/SUMMARY.md lists one more page of src/{name}."),
        more => format!("src/SUMMARY.md lists {more} more pages of src/{name}."),
    });
    Ok(())
}

/// Fails if the course has a folder of this name, with which the notes would be mixed.
fn refuse_taken(project: &Project, name: &str) -> Result<()> {
    let start = format!("{}/", name.to_lowercase());
    let is_in_it =
        |page: &String| page.starts_with(&start) && is_of_the_course(&format!("src/{page}"));
    if TAKEN.contains(&start.trim_end_matches('/'))
        || listed_pages(project).map_err(Error::msg)?.iter().any(is_in_it)
    {
        bail!(
            "the course has a folder src/{name}: copy your notes below src/ under another name, and import that folder"
        );
    }
    Ok(())
}

fn is_markdown(name: &str) -> bool {
    [".md", ".markdown"].iter().any(|end| name.to_lowercase().ends_with(end))
}

/// Returns a path with forward slashes.
fn key(file: &Path) -> String {
    file.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/")
}

/// Returns the paths of the files below a folder, from that folder and in order. The Markdown of a tool's folder is not
/// among them, because it is no one's notes.
fn files_below(folder: &Path, report: &mut Vec<String>) -> Result<Vec<PathBuf>> {
    let (mut files, mut folders) = (Vec::new(), vec![(PathBuf::new(), false)]);
    while let Some((below, is_of_a_tool)) = folders.pop() {
        let path = folder.join(&below);
        for entry in fs::read_dir(&path).with_context(|| path.display().to_string())? {
            let entry = entry.with_context(|| path.display().to_string())?;
            let name = below.join(entry.file_name());
            match entry.file_type()? {
                _ if SKIPPED.iter().any(|skipped| entry.file_name() == *skipped) => {}
                kind if kind.is_dir() => {
                    folders.push((name, is_of_a_tool || is_folder_of_a_tool(&entry.path())));
                }
                kind if is_of_a_tool && (kind.is_symlink() || is_markdown(&key(&name))) => {}
                _ if entry.path().is_file() => files.push(name),
                _ => report
                    .push(format!("warning: the link {} is not followed", entry.path().display())),
            }
        }
    }
    files.sort();
    Ok(files)
}

/// Names the first of these files, and counts the others.
fn named<'a>(files: impl IntoIterator<Item = &'a String>) -> String {
    const NAMED: usize = 12;
    let mut files: Vec<_> = files.into_iter().cloned().collect();
    if files.len() > NAMED {
        let more = files.split_off(NAMED).len();
        files.push(format!("and {more} more"));
    }
    files.join(", ")
}
