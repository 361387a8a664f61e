//! Tells the owner how much of `src/` a site leaves out.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use anyhow::{Context as _, Result};
use front::course::PRIVATE_FOLDER;
use shell::update;

use crate::index::public::site::{ALSO_PUBLISH, Copies, is_shipped};
use crate::index::public::{Inventory, Publication};

/// The file with the list, in the folder of all build results.
const FILE: &str = "left-out.txt";
/// The greatest number of files that are listed singly in a folder of which the site has nothing.
const LISTED_PER_FOLDER: usize = 20;
/// The one dot folder that comes with the course.
const ALIAS: &str = ".cargo/";

/// Writes the list, and returns the line that counts it. The course as it is shipped gets none.
/// `has_page` says whether the site has a page.
pub(super) fn note(
    publication: &Publication,
    has_page: &dyn Fn(&str) -> bool,
    copies: &Copies,
) -> Result<Option<String>> {
    let project = &publication.project;
    let all = Inventory::of(&project.src(), "");
    let has_copies =
        |path: &str| path.ends_with('/') && copies.keys().any(|file| file.starts_with(path));
    let mut lines = BTreeMap::new();
    for page in all.pages.iter().filter(|page| !has_page(page)) {
        let why = publication.private.get(page).map(|reason| reason.in_words());
        lines.insert(page.clone(), why.unwrap_or("because SUMMARY.md does not list it"));
    }
    let others = all.files.iter().chain(&all.dotted).chain(&all.of_tools);
    let is_copied = |path: &String| match path.strip_suffix('/') {
        Some(folder) if has_copies(path) => {
            let inner = Inventory::of(&project.src(), folder).into_all();
            inner.iter().all(|file| copies.contains_key(file))
        }
        _ => copies.contains_key(path),
    };
    let is_out = |path: &&String| !is_copied(path) && !is_shipped(path) && *path != ALIAS;
    // A large folder without any page or published file gets one line.
    let open: BTreeSet<_> =
        all.pages.iter().chain(copies.keys()).flat_map(|file| folders_around(file)).collect();
    let files: Vec<_> = others.filter(is_out).collect();
    let mut sizes = BTreeMap::<&str, usize>::new();
    for folder in files.iter().flat_map(|file| folders_around(file)) {
        *sizes.entry(folder).or_default() += 1;
    }
    for file in &files {
        let closed = folders_around(file).find(|folder| !open.contains(folder));
        let is_large = |folder: &&str| sizes[folder] > LISTED_PER_FOLDER;
        let path = closed.filter(is_large).unwrap_or(file);
        lines.insert(path.to_owned(), "because no public page links to it, or shows it whole");
    }
    if lines.extract_if(.., |path, _| path.starts_with(PRIVATE_FOLDER)).count() > 0 {
        lines.insert(PRIVATE_FOLDER.into(), "because it is the private folder");
    }

    let mut list = String::new();
    for (path, why) in &lines {
        let why =
            if has_copies(path) { "apart from the files that are used or named" } else { why };
        let _ = writeln!(list, "src/{path}\t{why}");
    }
    let file = project.target().join(FILE);
    update(&file, list).context(FILE)?;
    let count = match lines.len() {
        0 => return Ok(None),
        1 => "1 file or folder".into(),
        count => format!("{count} files and folders"),
    };
    Ok(Some(format!(
        "note: the site leaves out {count} of src/. {} lists them, and `{ALSO_PUBLISH}` in book.toml adds one.",
        project.name_of(&file)
    )))
}

/// Returns the folders around a file, from the outermost, each with a slash at its end.
fn folders_around(file: &str) -> impl Iterator<Item = &str> {
    file.match_indices('/').map(|(at, _)| &file[..=at])
}
