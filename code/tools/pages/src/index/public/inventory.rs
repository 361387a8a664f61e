//! Lists what is below `src/`. All paths are relative to that folder.

use std::path::Path;

use front::project::is_folder_of_a_tool;
use walkdir::WalkDir;

use crate::paths::with_slashes;

/// The contents of a folder. A folder that counts as a whole has a slash at its end.
#[derive(Debug, Default)]
pub struct Inventory {
    /// The files whose names end in `.md`, apart from `src/SUMMARY.md`.
    pub pages: Vec<String>,
    /// The other files.
    pub files: Vec<String>,
    /// The files and folders whose names begin with a dot.
    pub dotted: Vec<String>,
    /// The folders that tools have filled.
    pub of_tools: Vec<String>,
}

impl Inventory {
    /// Lists a `folder` below `src`, or all of `src` if that is empty.
    pub fn of(src: &Path, folder: &str) -> Self {
        let mut inventory = Self::default();
        let walk = WalkDir::new(src.join(folder)).min_depth(1).follow_links(true);
        let mut entries = walk.sort_by_file_name().into_iter();
        while let Some(entry) = entries.next() {
            // A broken link leads to nothing that could be published.
            let Ok(entry) = entry else { continue };
            let path = with_slashes(entry.path().strip_prefix(src).unwrap_or(entry.path()));
            let is_dotted = entry.file_name().as_encoded_bytes().starts_with(b".");
            if entry.file_type().is_dir() {
                if is_dotted || is_folder_of_a_tool(entry.path()) {
                    let list =
                        if is_dotted { &mut inventory.dotted } else { &mut inventory.of_tools };
                    // To git, a link to a folder is a file.
                    list.push(if entry.path_is_symlink() { path } else { path + "/" });
                    entries.skip_current_dir();
                }
            } else if is_dotted {
                inventory.dotted.push(path);
            } else if !path.ends_with(".md") {
                inventory.files.push(path);
            } else if path != "SUMMARY.md" {
                inventory.pages.push(path);
            }
        }
        inventory
    }

    /// Returns all its files and folders.
    pub(crate) fn into_all(self) -> Vec<String> {
        [self.pages, self.files, self.dotted, self.of_tools].concat()
    }
}
