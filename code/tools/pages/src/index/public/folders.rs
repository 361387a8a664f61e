//! The folders below `src/` that are withheld as a whole. All paths are relative to `src/`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use front::project::is_folder_of_a_tool;

/// What the pages in and below a folder are. A later kind outweighs an earlier one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Pages {
    Private,
    Public,
}

/// The folders that have pages.
#[derive(Default)]
pub(super) struct Folders(BTreeMap<String, Pages>);

impl Folders {
    pub(super) fn add(&mut self, page: &str, kind: Pages) {
        for folder in around(page) {
            let known = self.0.entry(folder.to_owned()).or_insert(kind);
            *known = kind.max(*known);
        }
    }

    /// Returns whether a file is in a folder that has private pages, and no public one.
    pub(super) fn holds_back(&self, file: &str) -> bool {
        around(file).any(|folder| self.0.get(folder) == Some(&Pages::Private))
    }
}

/// Returns the outermost folders that tools have filled, of those around these files.
pub(super) fn of_tools<'a>(src: &Path, files: &'a [String]) -> BTreeSet<&'a str> {
    let mut known = BTreeMap::new();
    let mut is_of_a_tool = |folder: &&'a str| {
        *known.entry(*folder).or_insert_with(|| is_folder_of_a_tool(&src.join(folder)))
    };
    files.iter().filter_map(|file| around(file).find(&mut is_of_a_tool)).collect()
}

/// Returns the folders around a file, from the outermost.
pub(super) fn around(file: &str) -> impl Iterator<Item = &str> {
    file.match_indices('/').map(|(at, _)| &file[..at])
}
