//! Where a link to a folder without a README leads: to its program, or else to its first listed page.
//!
//! Such a link never makes a private file public, so it is followed only after the decision on what git gets.

use std::path::Path;

use anyhow::{Error, Result};
use front::course::{is_of_the_course, listed_pages};

use super::{Inventory, Names};
use crate::paths::file_at;
use crate::read::Vault;

/// The endings of source files.
const LANGUAGES: [&str; 22] = [
    "c", "cc", "clj", "cpp", "cs", "erl", "ex", "exs", "go", "hs", "ipynb", "java", "js", "kt",
    "ml", "py", "rb", "rs", "scala", "swift", "ts", "zig",
];
/// The names of the files with which a program begins, or of their folder, from the likeliest.
const STARTS: [&str; 4] = ["main", "__main__", "bin", "lib"];

/// Returns the file below `src/` for which a `target` on an owner's `page` stands, if it names such a folder.
pub fn file_for(vault: &Vault<'_>, page: &str, target: &str) -> Result<Option<String>> {
    let (page, project) = (format!("src/{page}"), vault.cache.project());
    let path = target.split(['#', '?']).next().unwrap_or_default().trim_end_matches('/');
    if is_of_the_course(&page) || path.is_empty() || path.contains(':') {
        return Ok(None);
    }
    let name = file_at(&page, path);
    let Some(folder) = name.strip_prefix("src/") else { return Ok(None) };
    let place = project.root().join(&name);
    if !place.exists() {
        vault.cache.depend_on(&[&name]);
    }
    let has = |file: &str| vault.cache.inputs.lists(&format!("{folder}/{file}"));
    if !place.is_dir() || has("README.md") || has("index.md") {
        return Ok(None);
    }
    // Any new file in the folder, and any new rule for git, may change the answer.
    vault.cache.keep_nothing();
    if place.join("index.html").exists() {
        return Ok(None);
    }
    let mut names = Names::new(project.root());
    for program in programs(&project.src(), folder) {
        if names.is_public(&format!("src/{program}"))? {
            return Ok(Some(program));
        }
    }
    let listed = listed_pages(project).map_err(Error::msg)?;
    Ok(listed.into_iter().find(|page| Path::new(page).starts_with(folder)))
}

/// Returns the source files in a `folder` below `root`, beginning with the likeliest start of its program. Those beside or
/// below a page are left out, because they belong to that page.
pub fn programs(root: &Path, folder: &str) -> Vec<String> {
    let Inventory { pages, mut files, .. } = Inventory::of(root, folder);
    files.retain(|file| {
        let file = Path::new(file);
        LANGUAGES.iter().any(|ending| file.extension() == Some(ending.as_ref()))
            && !pages.iter().any(|page| file.starts_with(Path::new(page).with_file_name("")))
    });
    files.sort_by_cached_key(|file| {
        let path = Path::new(file);
        let stem = path.file_stem().unwrap_or_default();
        let start = STARTS.iter().position(|start| {
            stem.eq_ignore_ascii_case(start) || path.with_file_name("").ends_with(start)
        });
        (start.unwrap_or(STARTS.len()), file.matches('/').count())
    });
    files
}
