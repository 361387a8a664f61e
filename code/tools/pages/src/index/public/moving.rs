//! `cargo book private`: moves pages and their files into the private folder. All paths are relative to `src/`.

mod references;

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::fs;
use std::path::Path;

use anyhow::{Context as _, Error, Result, bail, ensure};
use front::course::{PRIVATE_FOLDER, is_of_the_course, listed_pages};
use front::project::{Project, clean};
use notes::page::Page;

use super::held_back::HeldBack;
use super::history::Committed;
use super::{Files, Inventory, Names, Publication, Reason, folder, git, marked, reason_for_page};
use crate::index::outline::Outline;
use crate::paths::with_slashes;

/// The new path of each file that moves.
type Moves = BTreeMap<String, String>;

/// Moves the pages, files and folders that the command line names, and prints what it has done.
pub fn run(project: &Project, arguments: &[OsString]) -> Result<()> {
    ensure!(!arguments.is_empty(), "which page? As in `cargo book private src/diary.md`");
    let mut named = BTreeSet::new();
    for argument in arguments {
        named.extend(files_at(project, argument.as_ref())?);
    }
    move_files(project, &named)?.iter().for_each(|line| println!("{line}"));
    Ok(())
}

/// Moves the `named` files with those that only they use, and returns the lines of a report.
pub fn move_files(project: &Project, named: &BTreeSet<String>) -> Result<Vec<String>> {
    let src = project.src();
    let mut files = with_their_files(project, named)?;
    // What is private already, and in no commit, can stay.
    let committed = Committed::among(&src, &files)?;
    files.retain(|file| !file.starts_with(PRIVATE_FOLDER) || committed.has(file));
    if files.is_empty() {
        return Ok(vec![format!("Nothing has moved: src/{PRIVATE_FOLDER} has it already.")]);
    }
    let moves = free_places(&src, &files)?;
    let corrections = references::corrected(project, &moves);
    let mut report = Vec::new();
    for (old, new) in &moves {
        rename(&src, old, new).with_context(|| format!("cannot move src/{old} to src/{new}"))?;
        report.push(format!("Moved src/{old} to src/{new}."));
    }
    for (file, text) in corrections {
        shell::replace(&src.join(&file), text).with_context(|| format!("src/{file}"))?;
        report.push(format!("Corrected the paths in src/{file}."));
    }
    if git::is_inside(&src)? {
        git::untrack(&src, &files)?;
    }
    folder::seal(project)?;
    // Our rules for git must no longer name the old paths.
    if HeldBack::is_here(project) {
        HeldBack::read(project.root())?.write(project)?;
    }
    let kept = marked::keep_from_git(project);
    report.extend(kept.unwrap_or_else(|error| vec![format!("warning: {error:#}")]));
    report.push(format!(
        "Git ignores src/{PRIVATE_FOLDER}, so keep a backup of it. Earlier commits keep the text that they have, and a push publishes them."
    ));
    Ok(report)
}

/// Returns the file at a path that the owner has typed, or all files in that folder.
fn files_at(project: &Project, typed: &Path) -> Result<Vec<String>> {
    let (src, whole) = (project.src(), clean(&std::path::absolute(typed)?));
    let below = whole.strip_prefix(&src).ok().filter(|_| whole.exists());
    let Some(path) = below.map(with_slashes) else {
        bail!("{} is no file or folder below src/", typed.display());
    };
    let files = if whole.is_dir() {
        let Inventory { pages, files, .. } = Inventory::of(&src, &path);
        [pages, files].concat()
    } else {
        vec![path]
    };
    let is_shipped =
        |file: &&String| *file == "SUMMARY.md" || is_of_the_course(&format!("src/{file}"));
    if let Some(shipped) = files.iter().find(is_shipped) {
        bail!("src/{shipped} comes with the course: copy your own text into src/{PRIVATE_FOLDER}");
    }
    Ok(files)
}

/// Adds to the `named` files those that would be private if only these pages were.
fn with_their_files(project: &Project, named: &BTreeSet<String>) -> Result<BTreeSet<String>> {
    let src = project.src();
    let listed = BTreeSet::from_iter(listed_pages(project).map_err(Error::msg)?);
    let mut names = Names::new(project.root());
    let mut other_private_pages = Vec::new();
    for page in Inventory::of(&src, "").pages.into_iter().filter(|page| !listed.contains(page)) {
        let Ok(Page { name, text, .. }) = Page::read(project, &src.join(&page)) else { continue };
        if reason_for_page(&mut names, &name, &text)?.is_some_and(|why| why != Reason::Backup) {
            other_private_pages.push(page);
        }
    }
    let all_pages = Publication::readable_own_pages(project)?.with_pages(other_private_pages);
    let private_files = |pages: &BTreeSet<String>| {
        let others = all_pages.without_pages(pages.clone());
        let record = HeldBack { paths: pages.iter().cloned().collect(), ..HeldBack::default() };
        let mut names = Names::with_record(project.root(), record);
        anyhow::Ok(Files::of(&Outline::read(&others, true)?, &mut names, &[].into())?.private)
    };
    // The comments of other pages have private files too.
    let of_comments = private_files(&BTreeSet::new())?;
    let mut files = named | &(&private_files(named)? - &of_comments);
    // A folder that moves whole takes its settings along, such as `.cargo`.
    for page in named.iter().filter(|file| file.ends_with(".md")) {
        let Some((folder, _)) = page.rsplit_once('/') else { continue };
        let all = Inventory::of(&src, folder);
        if all.pages.iter().chain(&all.files).all(|file| files.contains(file)) {
            files.extend(all.dotted.iter().map(|path| path.trim_end_matches('/').to_owned()));
        }
    }
    Ok(files)
}

/// Chooses paths in the private folder that neither the disk nor any commit has. The files keep their places among each other.
fn free_places(src: &Path, files: &BTreeSet<String>) -> Result<Moves> {
    let committed = Committed::among(src, [&PRIVATE_FOLDER.to_owned()])?;
    let is_taken = |path: &String| committed.has(path) || src.join(path).symlink_metadata().is_ok();
    let moves_into = |folder: String| -> Moves {
        let new = |file: &str| folder.clone() + file.strip_prefix(PRIVATE_FOLDER).unwrap_or(file);
        files.iter().map(|file| (file.clone(), new(file))).collect()
    };
    let numbered = (2..).map(|number| format!("{PRIVATE_FOLDER}moved-{number}/"));
    let mut choices = [PRIVATE_FOLDER.to_owned()].into_iter().chain(numbered).map(moves_into);
    choices.find(|moves| !moves.values().any(is_taken)).context("no folder is free")
}

fn rename(src: &Path, old: &str, new: &str) -> std::io::Result<()> {
    fs::create_dir_all(src.join(new).with_file_name(""))?;
    fs::rename(src.join(old), src.join(new))?;
    // Only an empty folder can be removed.
    for folder in Path::new(old).ancestors().skip(1) {
        let _ = fs::remove_dir(src.join(folder));
    }
    Ok(())
}
