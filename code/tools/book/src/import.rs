//! `cargo book import`: mirrors a folder of notes in the notebook, and lists its public pages in
//! SUMMARY.md.

mod blocks;
mod books;
mod copy;
mod doubts;
mod next;
mod opting_in;
mod original;
mod out_of_git;
mod overview;
mod questions;
mod record;
mod renames;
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
use pages::index::public::{Commit, Names, exposed, marked};
use shell::update;
use snippets::run_buttons::FOLDER;

use books::Book;
use opting_in::Signs;
pub use questions::{Ask, Consent, in_terminal};
use record::Hashes;

/// The folders that hold no notes, and are too large to be searched for any.
const SKIPPED: [&str; 2] = [".git", "node_modules"];
/// The notebook's folders below `src/` that have no page.
const TAKEN: [&str; 4] = [FOLDER, "lab", "private", "review"];

/// One import. Its files are named by their paths below the imported folder.
struct Import<'a> {
    project: &'a Project,
    /// The real path of that folder.
    from: PathBuf,
    /// The path below `src/` that its pages get.
    name: String,
    /// Whether they are there already, so that nothing is copied.
    is_inside: bool,
    books: Vec<Book>,
    /// The edited copies that are held back because they show a comment of their originals.
    showing_comments: BTreeSet<String>,
    report: Vec<String>,
}

/// Imports a folder, and returns the lines of a report. A folder outside `src/` is copied there first.
pub fn run(project: &Project, folder: &Path, consent: Consent<'_>) -> Result<Vec<String>> {
    import_folder(project, folder, consent, false)
}

/// Like [`run`], and marks the blocks of Rust that do not compile, so that no test fails because of them.
pub fn run_and_mark(project: &Project, folder: &Path, consent: Consent<'_>) -> Result<Vec<String>> {
    import_folder(project, folder, consent, true)
}

fn import_folder(
    project: &Project,
    folder: &Path,
    consent: Consent<'_>,
    marks_fragments: bool,
) -> Result<Vec<String>> {
    let (from, name, is_inside) = find(project, folder)?;
    if !is_inside {
        refuse_taken(project, &name)?;
    }
    // An empty folder may be a drive that is not mounted, so it must not withdraw everything.
    if !files_below(&from, &mut Vec::new())?.iter().any(|file| is_page(file)) {
        bail!("{} has no page: a page's name ends in .md", from.display());
    }
    // Nothing is copied unless git can be asked which of it a commit would get.
    Commit::of(&project.src())?;
    let (before, old) = (listed_in(project, &name)?, HeldBack::read(project.root())?);
    let mut import = Import {
        project,
        books: books::find(&from)?,
        from,
        name,
        is_inside,
        showing_comments: BTreeSet::new(),
        report: Vec::new(),
    };
    let mut ignored = BTreeSet::new();
    let listed = import.bring_in(consent, &mut ignored).and_then(|public| import.list(&public));
    let listed = listed.and_then(|()| blocks::keep_editions(&import));
    let Import { name, showing_comments, mut report, .. } = import;

    // Private pages may have been copied before a failure.
    let record = out_of_git::update(project, &name, (old, ignored), &mut report)?;
    note_private_pages(project, &name, &record)?;
    let kept = marked::keep_from_git(project);
    report.extend(kept.unwrap_or_else(|error| vec![format!("warning: {error:#}")]));
    // In a long report, the warnings at its beginning would be missed.
    report.sort_by_key(|line| line.starts_with("warning"));
    if marks_fragments && listed.is_ok() {
        let marked = blocks::mark_fragments(project, &name);
        report.extend(
            marked.unwrap_or_else(|error| vec![format!("warning: no block is marked: {error:#}")]),
        );
    }
    report.extend(if listed.is_ok() { next::lines(project, &name, &record) } else { Vec::new() });
    report.extend(exposed::warnings(project)?);
    report.extend(overview::lines(project, &name, &before, &record)?);
    if let Err(error) = listed {
        bail!("{}", [vec![format!("{error:#}")], report].concat().join("\n"));
    }
    // Only the owner can fix these copies, and a warning would be too easy to miss.
    if !showing_comments.is_empty() {
        bail!(
            "these copies in src/{name} are not listed, because they show text that is now a comment in their originals: {}. \
             Make it a comment there too, and import again.\nApart from that, the import is complete:\n{}",
            named(&showing_comments),
            report.join("\n")
        );
    }
    Ok(report)
}

impl Import<'_> {
    /// Decides on the pages, brings their copies up to date, and returns the public ones. Adds to
    /// `ignored` the files that git must ignore whatever else is decided.
    fn bring_in(
        &mut self,
        consent: Consent<'_>,
        ignored: &mut BTreeSet<String>,
    ) -> Result<BTreeSet<String>> {
        let is_for_all = matches!(consent, Consent::All);
        let (project, from) = (self.project, self.from.clone());
        if self.is_inside {
            let signs = Signs::read(self, is_for_all)?;
            return self.decide(signs, consent);
        }
        record::update(project, &from, |hashes| {
            let mut signs = Signs::read(self, is_for_all)?;
            let moved_here = renames::follow(self, &mut signs, hashes)?;
            withdrawn::unlist(self, &signs, hashes)?;
            signs.add_own_pages(self, hashes)?;
            let public = self.decide(signs, consent)?;
            let mut selection = selection::files(self, &public)?;
            selection.files.retain(|file| !moved_here.contains(file));
            ignored.extend(selection.ignored.iter().map(|file| self.below_src(file)));
            copy::run(self, &selection, hashes)?;
            withdrawn::remove_copies(self, &selection, hashes)?;
            self.showing_comments = withdrawn::unlist_shown_comments(self, &public)?;
            Ok(&public - &self.showing_comments)
        })
    }

    /// Returns the pages that are listed already, that opt in, or to which the owner says yes.
    fn decide(&mut self, signs: Signs, consent: Consent<'_>) -> Result<BTreeSet<String>> {
        let mut public = self.listed()?;
        self.report.extend(signs.report(&public));
        public.retain(|page| !signs.private.contains(page));
        let new = signs.open.into_iter().filter(|(page, _)| !public.contains(page)).collect();
        public.extend(questions::accepted(self, &new, consent)?);
        Ok(public)
    }

    /// Adds the new `public` pages to SUMMARY.md.
    fn list(&mut self, public: &BTreeSet<String>) -> Result<()> {
        let (project, name, src) = (self.project, &self.name, self.project.src());
        let read = || tree::read(project, name, public, &self.books, &mut self.report);
        let Some(root) = src.join(name).exists().then(read).transpose()?.flatten() else {
            return self.refuse_empty();
        };
        // A folder without a listed page is new, so this comes first in case of an interruption.
        let mut imported = Imported::read(project)?;
        let keys = imported.0.entry(name.clone()).or_default();
        keys.entry(PLAIN_BLOCKS_ARE_TEXT.into()).or_insert(self.listed()?.is_empty());
        imported.write(project)?;
        let before = listed_pages(project).map_err(Error::msg)?;
        let old = change_summary(project, |old| summary::with(old, &root))?;
        let retitled = summary::with_other_titles(&old, &root).join(", src/");
        if !retitled.is_empty() {
            self.report.push(format!(
                "These pages are published under their titles in SUMMARY.md, which differ from their own: src/{retitled}."
            ));
        }
        for page in before.iter().filter(|page| !src.join(page).exists()) {
            self.report
                .push(format!("warning: src/{page} is gone: remove its line from src/SUMMARY.md"));
        }
        self.report.push(match listed_pages(project).map_err(Error::msg)?.len() - before.len() {
            0 => format!("src/{name} has no new page."),
            1 => format!("src/SUMMARY.md lists one more page of src/{name}."),
            more => format!("src/SUMMARY.md lists {more} more pages of src/{name}."),
        });
        Ok(())
    }

    /// Fails because the folder has no page to list, unless those of an earlier import have become private.
    fn refuse_empty(&self) -> Result<()> {
        if Imported::read(self.project)?.0.contains_key(&self.name) || !self.listed()?.is_empty() {
            return Ok(());
        }
        bail!("src/{} has no page to list: none of its pages is public", self.name);
    }

    /// Returns the pages of this folder that SUMMARY.md lists.
    fn listed(&self) -> Result<BTreeSet<String>> {
        let pages = listed_in(self.project, &self.name)?;
        Ok(pages.iter().map(|page| page[self.name.len() + 1..].to_owned()).collect())
    }

    /// Returns the files in the folder's place below `src/`.
    fn copies(&self) -> Result<Vec<String>> {
        let folder = self.copy("");
        if folder.exists() { files_below(&folder, &mut Vec::new()) } else { Ok(Vec::new()) }
    }

    fn below_src(&self, file: &str) -> String {
        format!("{}/{file}", self.name)
    }

    fn copy(&self, file: &str) -> PathBuf {
        self.project.src().join(&self.name).join(file)
    }

    /// Returns whether a copy is as an import has written it, or is the same as its original.
    fn is_unedited(&self, file: &str, hashes: &Hashes) -> Result<bool> {
        let (copy, original) = (original::bytes(&self.copy(file))?, self.from.join(file));
        Ok(hashes.get(file) == Some(&record::hash(&copy))
            || original.is_file() && original::bytes(&original)? == copy)
    }
}

/// Reads SUMMARY.md with its byte order mark, so that [`change_summary`] keeps it.
fn read_summary(project: &Project) -> Result<String> {
    fs::read_to_string(project.src().join("SUMMARY.md")).context("src/SUMMARY.md")
}

/// Gives SUMMARY.md the text that `change` makes of its old one, and returns the old one.
fn change_summary(project: &Project, change: impl FnOnce(&str) -> String) -> Result<String> {
    let old = read_summary(project)?;
    update(&project.src().join("SUMMARY.md"), change(&old)).context("src/SUMMARY.md")?;
    Ok(old)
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

/// Tells clones whether an imported folder `src/name` has pages that they lack.
fn note_private_pages(project: &Project, name: &str, record: &HeldBack) -> Result<()> {
    let mut imported = Imported::read(project)?;
    let Some(keys) = imported.0.get_mut(name) else { return Ok(()) };
    // Another computer may have private pages that this one lacks.
    *keys.entry(HAS_PRIVATE_PAGES.into()).or_default() |=
        record.pages.iter().any(|page| Path::new(page).starts_with(name));
    imported.write(project)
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

fn is_page(file: &str) -> bool {
    file.ends_with(".md")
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
fn files_below(folder: &Path, report: &mut Vec<String>) -> Result<Vec<String>> {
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
    Ok(files.iter().map(|file| key(file)).collect())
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
