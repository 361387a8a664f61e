//! Keeps from git the pages whose front matter marks them as private, the files that go with them, and
//! the folders of tools. Every build and test does this first. All paths are relative to `src/`.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Context as _, Error, Result, ensure};
use front::course::{KEPT_FROM_GIT, PRIVATE_FOLDER, absent_pages, is_of_the_course, listed_pages};
use front::project::Project;
use shell::update;

use super::held_back::{HeldBack, write_private};
use super::history::Committed;
use super::rules::{OF_BUILDS, Paths};
use super::{
    Files, Inventory, Names, Publication, Reason, doubts, exposed, folder, says_it_is_private,
    text_in,
};
use crate::index::outline::Outline;

/// The paths that git has been told to ignore, one in each line.
const RECORD: &str = "own/private/marked.txt";

/// Reads the record of the notebook with this root.
pub(super) fn read(root: &Path) -> Paths {
    text_in(&root.join(RECORD)).unwrap_or_default().lines().map(String::from).collect()
}

/// Brings git's rules up to date, and returns notes on the files that it ignores from now on, or no longer. Fails if git
/// may lose a file.
pub fn keep_from_git(project: &Project) -> Result<Vec<String>> {
    folder::seal(project)?;
    let (old, held_back) = (read(project.root()), HeldBack::read(project.root())?);
    let inventory = Inventory::of(&project.src(), "");
    let mut before = old.clone();
    before.extend(held_back.in_renamed_folders(project, &inventory));
    let Inventory { mut pages, mut of_tools, .. } = inventory;
    let has_folder = pages.iter().any(|page| page.starts_with(PRIVATE_FOLDER));
    of_tools.retain(|path| !path.starts_with(PRIVATE_FOLDER));
    pages.retain(|page| {
        !is_of_the_course(&format!("src/{page}"))
            && !page.starts_with(PRIVATE_FOLDER)
            && held_back.entry_for(page).is_none()
            && text_in(&project.src().join(page)).is_some_and(|text| says_it_is_private(&text))
    });
    // A mistake in a public page may prevent the decision on the files, but must expose nothing.
    let has_nothing =
        !has_folder && pages.is_empty() && before.all().iter().all(|path| of_tools.contains(path));
    let files = if has_nothing { Ok(BTreeSet::new()) } else { private_files(project, &before) };
    let mut new: Paths = pages.iter().chain(&of_tools).cloned().collect();
    new.extend(files.as_ref().unwrap_or(before.all()).iter().cloned());
    let taken = refuse_taken_paths(project, &old, &new);
    let mut notes = Vec::new();
    if !new.all().is_empty() || !old.all().is_empty() {
        // The record always covers our rules, or one of them would be taken for the owner's.
        store(project, old.all().union(new.all()))?;
        let ignored = new.tell_git(project, OF_BUILDS)?;
        store(project, new.all().iter())?;
        let is_news = |path: &&String| {
            project.src().join(path).is_file() && held_back.entry_for(path).is_none()
        };
        let kept: Vec<_> = ignored.all().difference(old.all()).filter(is_news).cloned().collect();
        let released: Vec<_> = old.all().difference(new.all()).filter(is_news).cloned().collect();
        notes = changes(&kept, &released);
    }
    taken?;
    note_listed(project, pages)?;
    exposed::refuse_loss(project)?;
    files.map(|_| notes)
}

/// Fails if a new public page has the path of one that another clone keeps from git. A pull would overwrite that one.
fn refuse_taken_paths(project: &Project, old: &Paths, new: &Paths) -> Result<()> {
    let record = text_in(&project.root().join(KEPT_FROM_GIT)).unwrap_or_default();
    let mut names = Names::new(project.root());
    for page in record.lines().map(String::from).filter(|page| project.src().join(page).is_file()) {
        let is_private_here = old.entry_for(&page).or(new.entry_for(&page)).is_some()
            || names.reason(&format!("src/{page}"))?.is_some();
        ensure!(
            is_private_here || Committed::among(&project.src(), [&page])?.has(&page),
            "{KEPT_FROM_GIT} names src/{page} as a private page, which a pull of this one would overwrite in another clone: \
             rename this page, or remove that line if no other clone has it"
        );
    }
    Ok(())
}

fn changes(kept: &[String], released: &[String]) -> Vec<String> {
    let mut notes = Vec::new();
    if !kept.is_empty() {
        notes.push(format!(
            "note: from now on, git ignores these files, which are private or go with private text, so keep a backup of them: {}. \
             Git ignores such a file until a public page uses it.",
            exposed::listed(kept)
        ));
    }
    if !released.is_empty() {
        notes.push(format!(
            "note: these files are no longer private, because they are public pages now, or one uses them: {}.",
            exposed::listed(released)
        ));
    }
    notes
}

fn private_files(project: &Project, old: &Paths) -> Result<BTreeSet<String>> {
    let mut names = Names::new(project.root());
    let public = Publication::with(project, &mut names)?.project;
    let outline = Outline::kept(&public, true)?;
    // A page in doubt may include a private one, so it must not release any file.
    let mut in_doubt = BTreeSet::new();
    for (page, facts) in &outline.pages {
        if !facts.doubts.is_empty() || doubts::of_parts(&mut names, page, &facts.parts)?.is_some() {
            in_doubt.insert(page.clone());
        }
    }
    if in_doubt.is_empty() {
        return Ok(Files::of(&outline, &mut names, old.all())?.private);
    }
    let certain = public.without_pages(in_doubt.clone());
    let mut files = Files::of(&Outline::kept(&certain, true)?, &mut names, old.all())?.private;
    files.retain(|file| !in_doubt.contains(file));
    Ok(files)
}

fn store<'a>(project: &Project, paths: impl Iterator<Item = &'a String>) -> Result<()> {
    write_private(project, RECORD, &paths.flat_map(|path| [path, "\n"]).collect::<String>())
}

/// Tells clones which of the listed pages they lack because these are `private`, or because git ignores them.
fn note_listed(project: &Project, mut private: Vec<String>) -> Result<()> {
    let listed = listed_pages(project).map_err(Error::msg)?;
    let mut names = Names::new(project.root());
    for page in &listed {
        let name = format!("src/{page}");
        if !is_of_the_course(&name) && names.reason(&name)? == Some(Reason::Ignored) {
            private.push(page.clone());
        }
    }
    private.retain(|page| listed.contains(page));
    note_lacking(project, private)
}

/// Records these listed `private` pages, beside those that are recorded and absent.
pub(super) fn note_lacking(project: &Project, private: Vec<String>) -> Result<()> {
    let mut lacking = absent_pages(project);
    // The path says enough.
    lacking.retain(|page| !page.starts_with(PRIVATE_FOLDER));
    // An absent page counts as unlisted, so only the text shows whether its line is still there.
    let summary = text_in(&project.src().join("SUMMARY.md")).unwrap_or_default();
    let summary = front::course::markdown::decoded(&summary);
    lacking.retain(|page| summary.contains(page));
    lacking.extend(private);
    let (file, lines) = (project.root().join(KEPT_FROM_GIT), lacking.iter());
    match lines.flat_map(|page| [page, "\n"]).collect::<String>() {
        text if !text.is_empty() => update(&file, text),
        _ if file.exists() => fs::remove_file(file),
        _ => Ok(()),
    }
    .context(KEPT_FROM_GIT)
}
