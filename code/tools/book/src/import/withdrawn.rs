//! Finds the copies that are still public although their originals have become private. An import never changes an edited
//! copy and never deletes one, so only the owner can withdraw these.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Error, Result, ensure};
use front::course::listed_pages;
use front::project::Project;
use notes::dialects::{Comments, visible};
use notes::document::Document;
use pages::index::public::{Names, Publication, reason_for_page, text_in};

use super::{files_below, key};

/// Fails if the folder `src/name` has such a copy, because a warning would be too easy to miss.
pub(super) fn refuse_public_copies(project: &Project, from: &Path, name: &str) -> Result<()> {
    let private = private_originals(from)?;
    let mut found = Vec::new();
    for page in listed_pages(&Publication::of(project)?.project).map_err(Error::msg)? {
        let Some(file) = page.strip_prefix(&format!("{name}/")) else { continue };
        let Some(copy) = text_in(&project.src().join(&page)) else { continue };
        let is_orphan = !from.join(file).exists();
        let original = private
            .iter()
            .find(|(path, text)| path == file || is_orphan && has_most_of(text, &copy));
        found.extend(original.map(|(path, _)| {
            format!(
                "{} is private, but its copy src/{page} would still be published: add `publish: false` to its front matter",
                from.join(path).display()
            )
        }));
        if text_in(&from.join(file)).is_some_and(|original| shows_a_comment_of(&copy, &original)) {
            found.push(format!("src/{page} would still publish text that is now a comment in its original: make it one in the copy too"));
        }
    }
    ensure!(found.is_empty(), "{}", found.join("\n"));
    Ok(())
}

/// Returns whether a copy shows a line that its original has only in a comment.
fn shows_a_comment_of(copy: &str, original: &str) -> bool {
    let page = Document::of(original);
    let [in_copy, in_original] = [&Document::of(copy), &page].map(visible);
    let comments =
        Comments::of(&page).closed.into_iter().map(|bytes| original[bytes].trim_matches('%'));
    let mut lines = comments.flat_map(str::lines).map(str::trim);
    lines.any(|line| in_copy.text().contains(line) && !in_original.text().contains(line))
}

/// Returns the path and the text of each private page. Obsidian's `.trash` has the deleted ones, whose copies are kept.
fn private_originals(folder: &Path) -> Result<Vec<(String, String)>> {
    let mut names = Names::new(folder);
    let mut private = Vec::new();
    let files = files_below(folder, &mut Vec::new())?.into_iter().map(|file| key(&file));
    for page in files.filter(|it| it.ends_with(".md") && !it.starts_with(".trash/")) {
        let text = text_in(&folder.join(&page)).unwrap_or_default();
        if reason_for_page(&mut names, &page, &text)?.is_some() {
            private.push((page, text));
        }
    }
    Ok(private)
}

fn has_most_of(text: &str, copy: &str) -> bool {
    let lines = BTreeSet::from_iter(text.lines());
    let (shared, others): (Vec<_>, Vec<_>) = copy.lines().partition(|line| lines.contains(line));
    shared.concat().len() > others.concat().len()
}
