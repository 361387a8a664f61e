//! The source files in a folder, with what shows that they have changed.

use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

/// File with its modification time and length, which show changes.
pub type File = (PathBuf, Option<SystemTime>, u64);

/// Folders of generated files, which are not part of the book's sources.
const MADE: [&str; 3] = ["target", "node_modules", "bundles"];

/// Adds a file, or all files in a folder. Ignores unreadable entries, generated files and hidden
/// files.
pub fn list_files(path: &Path, files: &mut Vec<File>) {
    let Ok(metadata) = fs::metadata(path) else { return };
    if metadata.is_file() {
        files.push((path.to_owned(), metadata.modified().ok(), metadata.len()));
        return;
    }
    for entry in fs::read_dir(path).into_iter().flatten().flatten() {
        if is_listed(&entry.file_name()) {
            list_files(&entry.path(), files);
        }
    }
}

/// Returns whether [`list_files`] looks at a file or folder with this name.
pub fn is_listed(name: &OsStr) -> bool {
    !MADE.iter().any(|made| name == *made) && !name.to_string_lossy().starts_with('.')
}
