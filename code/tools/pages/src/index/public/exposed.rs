//! Finds where git and the site disagree: private files that a commit has or would get, and published
//! files that a clone would lack.

use std::collections::BTreeSet;

use anyhow::{Result, bail};
use front::course::{PRIVATE_FOLDER, is_of_the_course};
use front::owner;
use front::project::Project;

use super::git::Commit;
use super::held_back::HeldBack;
use super::history::{self, Committed};
use super::rules::Paths;
use super::site::is_shipped;
use super::{Files, Inventory, Names, Publication, Reason, marked};
use crate::index::outline::Outline;

/// The greatest number of files that a note names.
const NAMED: usize = 12;

/// Fails if git ignores a page, or a file that goes with a private one, although a commit has its path.
pub(super) fn refuse_loss(project: &Project) -> Result<()> {
    let private = private_paths(project)?;
    let Inventory { mut pages, files, .. } = Inventory::of(&project.src(), "");
    pages.retain(|page| !is_of_the_course(&format!("src/{page}")));
    pages.extend(files.into_iter().filter(|file| private.entry_for(file).is_some()));
    let at_risk = history::at_risk(&project.src(), pages)?;
    if at_risk.is_empty() {
        return Ok(());
    }
    bail!(
        "git ignores these files although a commit has their paths, so the next checkout, rebase or merge may overwrite and delete them: {}. \
         Before you use git again, move them into src/{PRIVATE_FOLDER}:\n{}",
        listed(&at_risk),
        command_to_move(&at_risk)
    )
}

/// Returns the warnings about private files, each with its remedy.
pub fn warnings(project: &Project) -> Result<Vec<String>> {
    let (private, mut names) = (private_paths(project)?, Names::new(project.root()));
    let Inventory { pages, mut files, .. } = Inventory::of(&project.src(), "");
    files.retain(|file| private.entry_for(file).is_some());
    for page in pages {
        let name = format!("src/{page}");
        if private.entry_for(&page).is_some()
            || !is_of_the_course(&name) && names.reason(&name)? == Some(Reason::Ignored)
        {
            files.push(page);
        }
    }
    if files.is_empty() {
        return Ok(Vec::new());
    }
    let Some(commit) = Commit::of(&project.src())? else { return Ok(Vec::new()) };
    files.retain(|file| commit.tracks(file) || commit.offers(file));
    files.sort();
    let committed = Committed::among(&project.src(), &files)?;
    let (known, offered): (Vec<_>, Vec<_>) =
        files.into_iter().partition(|file| committed.has(file));
    let mut warnings = Vec::new();
    if !known.is_empty() {
        warnings.push(format!(
            "warning: git has these private files, so your commits get them, and a fork on GitHub is public: {}. \
             Unless you commit them on purpose, move them to new paths in src/{PRIVATE_FOLDER}:\n{}",
            listed(&known),
            command_to_move(&known)
        ));
    }
    if !offered.is_empty() {
        warnings.push(format!(
            "warning: `git add` would commit these private files, because a rule with `!` in a .gitignore asks for them: {}. Remove that rule.",
            listed(&offered)
        ));
    }
    Ok(warnings)
}

/// Returns the notes on what the next commit would get although no public page needs it. `is_published` says whether
/// the site has a file below `src/` all the same.
pub(crate) fn strays(
    publication: &Publication,
    is_published: &dyn Fn(&str) -> bool,
) -> Result<Vec<String>> {
    let project = &publication.project;
    let Some(commit) = Commit::of(project.root())? else { return Ok(Vec::new()) };
    let is_new = |name: &str| commit.offers(name) && !commit.tracks(name);
    let is_own_code = |name: &str| name.starts_with(owner::FOLDER) && commit.offers(name);
    if !commit.files().any(|name| name.starts_with("src/") && is_new(name) || is_own_code(name)) {
        return Ok(Vec::new());
    }
    let outline = Outline::kept(project, true)?;
    let Files { unused, private, only_for_private_text, .. } =
        Files::of(&outline, &mut Names::new(project.root()), &BTreeSet::new())?;
    let mut notes = Vec::new();
    let is_stray = |file: &String| !is_published(file) && is_new(&format!("src/{file}"));
    // Without a private page, git has no rules for the files that only a comment uses.
    let strays: Vec<_> = unused.into_iter().chain(private).filter(is_stray).collect();
    if !strays.is_empty() {
        notes.push(format!(
            "note: `git add --all` would commit these files, although no public page uses them: {}. Private ones belong in src/{PRIVATE_FOLDER}.",
            some_of(&strays)
        ));
    }
    let code: Vec<_> = only_for_private_text.into_iter().filter(|name| is_own_code(name)).collect();
    if !code.is_empty() {
        notes.push(format!(
            "note: only private text uses {}, but your commits get all of {}. Private code belongs in src/{PRIVATE_FOLDER}.",
            code.join(", "),
            owner::FOLDER
        ));
    }
    Ok(notes)
}

/// Returns a warning if git ignores any of these `published` files below `src/`.
pub fn of_ignored<'a>(
    project: &Project,
    published: impl IntoIterator<Item = &'a String>,
) -> Result<Option<String>> {
    let (mut names, mut ignored) = (Names::new(project.root()), Vec::new());
    for name in
        published.into_iter().filter(|file| !is_shipped(file)).map(|file| format!("src/{file}"))
    {
        if names.is_ignored(&name)? {
            // Git would take these signs for a pattern.
            let magic = if name.contains(['*', '?', '[', '\\']) { ":(literal)" } else { "" };
            ignored.push(quoted(&format!("{magic}{name}")));
        }
    }
    Ok((!ignored.is_empty()).then(|| {
        format!(
            "warning: the site has files that git ignores, so a clone cannot publish them. \
             If they are public, add them:\n    git add --force -- {}",
            ignored.join(" ")
        )
    }))
}

/// Returns the private folder, and all that builds and imports have found to be private.
fn private_paths(project: &Project) -> Result<Paths> {
    let mut private = HeldBack::read(project.root())?.paths;
    private.extend(marked::read(project.root()).all().iter().cloned());
    private.extend([PRIVATE_FOLDER.to_owned()]);
    Ok(private)
}

fn command_to_move(files: &[String]) -> String {
    let words: Vec<_> = files.iter().map(|file| quoted(&format!("src/{file}"))).collect();
    format!("    cargo book private {}", words.join(" "))
}

/// Names files below `src/`.
pub(super) fn listed(files: &[String]) -> String {
    format!("src/{}", files.join(", src/"))
}

/// Names the first of these files, and counts the others.
pub(super) fn some_of(files: &[String]) -> String {
    match files.split_at_checked(NAMED) {
        Some((first, rest @ [_, ..])) => format!("{}, and {} more", listed(first), rest.len()),
        _ => listed(files),
    }
}

fn quoted(word: &str) -> String {
    shlex::try_quote(word).map_or_else(|_| word.to_owned(), Into::into)
}
