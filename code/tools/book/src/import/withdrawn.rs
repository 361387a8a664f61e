//! Withdraws the copies whose originals are gone or have become private. An edited copy is never moved
//! or changed: at most, it loses its line in SUMMARY.md.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Error, Result};
use front::course::{is_of_the_course, listed_pages};
use notes::conventions::is_other_version;
use notes::dialects::{Comments, FrontMatter, visible, without_html_comments};
use notes::document::Document;
use pages::index::public::held_back::make_private_folder;
use pages::index::public::{Publication, attachments, text_in};
use shell::replace;

use super::opting_in::Signs;
use super::record::{Hashes, hash};
use super::selection::Selection;
use super::{Import, doubts, is_page, named, original, out_of_git, questions};

/// The folder for the copies of deleted originals, by their paths below `src/`. Such a copy may be the
/// last one.
const KEPT: &str = "own/private/withdrawn";

/// Takes the pages out of SUMMARY.md whose originals are private now, or are gone.
pub(super) fn unlist(import: &mut Import<'_>, signs: &Signs, hashes: &Hashes) -> Result<()> {
    let mut withdrawn = BTreeSet::new();
    for page in import.listed()? {
        let Some(copy) = text_in(&import.copy(&page)) else { continue };
        let is_withdrawn = if import.from.join(&page).exists() {
            has_become_private(import, signs, &page, &copy, hashes)?
        } else {
            hashes.contains_key(&page)
                && (import.is_unedited(&page, hashes)?
                    || has_moved_to_privacy(import, signs, &copy))
        };
        withdrawn.extend(is_withdrawn.then(|| import.below_src(&page)));
    }
    out_of_git::unlist(import.project, &withdrawn, "are private now, or gone", &mut import.report)
}

/// An owner may have listed a page in spite of a selection or a doubt, so these count only if they are new.
fn has_become_private(
    import: &Import<'_>,
    signs: &Signs,
    page: &str,
    copy: &str,
    hashes: &Hashes,
) -> Result<bool> {
    if signs.private.contains(page) || signs.excluded.contains(page) {
        return Ok(true);
    }
    let file = import.from.join(page);
    if hashes.get(page) == Some(&hash(&original::for_copy(&file)?)) {
        return Ok(false);
    }
    let text = text_in(&file).unwrap_or_default();
    let looks_private = |text: &str| doubts::looks_private(&import.from, page, text);
    let [copy_opts_in, opts_in] = [copy, &text].map(|text| FrontMatter::of(text).opts_in());
    Ok(copy_opts_in && !opts_in || !opts_in && looks_private(&text) && !looks_private(copy))
}

/// Returns whether an original that is not public has most of a copy's text. Obsidian's `.trash` has
/// deleted pages, and an old version does not show that its page has become private.
fn has_moved_to_privacy(import: &Import<'_>, signs: &Signs, copy: &str) -> bool {
    let says_nothing = |page: &str| {
        page.starts_with(".trash/") || is_other_version(page) && !page.contains("_drafts/")
    };
    let refused = signs.open.keys().filter(|page| questions::has_refused(import, page));
    let lists = [&signs.private, &signs.excluded, &signs.unselected, &signs.doubtful];
    let mut pages = lists.into_iter().flatten().chain(refused).filter(|page| !says_nothing(page));
    pages.any(|page| text_in(&import.from.join(page)).is_some_and(|text| has_most_of(&text, copy)))
}

/// Removes the unedited copies that are not in the `selection`, unless other pages need them.
pub(super) fn remove_copies(
    import: &mut Import<'_>,
    selection: &Selection,
    hashes: &mut Hashes,
) -> Result<()> {
    let mut unwanted: Vec<_> = hashes.keys().cloned().collect();
    unwanted.retain(|file| !selection.files.contains(file) && import.copy(file).exists());
    let needed =
        if unwanted.is_empty() { BTreeSet::new() } else { needed_by_others(import, hashes)? };
    let name_of = |file: &str| Path::new(file).file_name().map(std::ffi::OsStr::to_ascii_lowercase);
    let new_names: BTreeSet<_> = selection.files.iter().map(|file| name_of(file)).collect();
    let mut removed = BTreeSet::new();
    for file in unwanted {
        let (path, is_gone) = (import.below_src(&file), !import.from.join(&file).exists());
        // A link finds a file by its name, so an old one would be shown in place of its successor.
        let is_outdated = is_gone && new_names.contains(&name_of(&file));
        let why = if !import.is_unedited(&file, hashes)? {
            "you have edited it"
        } else if needed.contains(&format!("src/{path}")) && !is_outdated && !is_page(&file) {
            "a page of yours uses it"
        } else {
            remove(import, &file, is_gone).with_context(|| format!("cannot remove src/{path}"))?;
            hashes.remove(&file);
            removed.insert(file);
            continue;
        };
        import.report.extend(is_gone.then(|| {
            format!(
                "warning: the original of src/{path} is gone, but the copy stays, because {why}"
            )
        }));
    }
    hashes.retain(|file, _| import.copy(file).exists() || import.from.join(file).exists());
    let (gone, others): (Vec<_>, Vec<_>) =
        removed.iter().partition(|file| !import.from.join(file).exists());
    let of_gone = format!("their originals are gone. {KEPT} keeps them");
    for (files, why) in [(gone, &*of_gone), (others, "they are private or unused now")] {
        let names = named(files.clone());
        let line = format!("Removed from src/{}, because {why}: {names}.", import.name);
        import.report.extend((!files.is_empty()).then_some(line));
    }
    Ok(())
}

/// Returns the files that the public pages need which the owner has written or edited.
fn needed_by_others(import: &Import<'_>, hashes: &Hashes) -> Result<BTreeSet<String>> {
    let (project, mut pages) = (import.project, Vec::new());
    for page in listed_pages(&Publication::of(project)?.project).map_err(Error::msg)? {
        if is_of_the_course(&format!("src/{page}")) || text_in(&project.src().join(&page)).is_none()
        {
            continue;
        }
        match page.strip_prefix(&import.below_src("")) {
            Some(file) if import.is_unedited(file, hashes)? => {}
            _ => pages.push(page),
        }
    }
    attachments(project, &pages)
}

fn remove(import: &Import<'_>, file: &str, is_the_last: bool) -> Result<()> {
    let copy = import.copy(file);
    if is_the_last {
        make_private_folder(import.project)?;
        let place = import.project.root().join(KEPT).join(import.below_src(file));
        replace(&unused_name(&place), fs::read(&copy)?)?;
    }
    fs::remove_file(&copy)?;
    // Only an empty folder can be removed.
    for folder in Path::new(file).ancestors().skip(1).filter(|folder| *folder != Path::new("")) {
        let _ = fs::remove_dir(import.copy("").join(folder));
    }
    Ok(())
}

/// Returns this path, or else the first of `name (2).md`, `name (3).md` and so on that is free.
fn unused_name(path: &Path) -> PathBuf {
    let (stem, mut free, mut number) = (path.file_stem().unwrap_or_default(), path.to_owned(), 1);
    while free.exists() {
        number += 1;
        free = path.with_file_name(format!("{} ({number})", stem.display()));
        free.add_extension(path.extension().unwrap_or_default());
    }
    free
}

/// Takes the `public` pages out of SUMMARY.md whose edited copies show what is now a comment in their
/// originals, and returns them.
pub(super) fn unlist_shown_comments(
    import: &mut Import<'_>,
    public: &BTreeSet<String>,
) -> Result<BTreeSet<String>> {
    let mut pages = public.clone();
    pages.retain(|page| {
        let texts = text_in(&import.copy(page)).zip(text_in(&import.from.join(page)));
        texts.is_some_and(|(copy, original)| shows_a_comment_of(&copy, &original))
    });
    let listed = &pages & &import.listed()?;
    let listed = listed.iter().map(|page| import.below_src(page)).collect();
    out_of_git::unlist(import.project, &listed, "show a comment", &mut import.report)?;
    Ok(pages)
}

/// Returns whether a copy shows a line that its original has only in a comment.
fn shows_a_comment_of(copy: &str, original: &str) -> bool {
    let page = Document::of(original);
    let shown = |page: &Document| without_html_comments(&visible(page));
    let [in_copy, in_original] = [&Document::of(copy), &page].map(shown);
    let marked =
        Comments::of(&page).closed.into_iter().map(|bytes| original[bytes].trim_matches('%'));
    let comments = marked.chain(page.comments().map(|(words, _)| words));
    let mut lines = comments.flat_map(str::lines).map(str::trim);
    lines.any(|line| in_copy.text().contains(line) && !in_original.text().contains(line))
}

fn has_most_of(text: &str, copy: &str) -> bool {
    let lines: BTreeSet<_> = text.lines().collect();
    let (shared, others): (Vec<_>, Vec<_>) =
        copy.lines().skip(FrontMatter::of(copy).lines).partition(|line| lines.contains(line));
    shared.concat().len() > others.concat().len()
}
