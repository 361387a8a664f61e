//! Undoes what a command writes to the notebook, so that the check leaves the checkout as it was.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;

use anyhow::Result;
use walkdir::{DirEntry, WalkDir};

/// The state of some files and folders, which need not exist.
pub(super) struct Snapshot {
    roots: Vec<PathBuf>,
    folders: BTreeSet<PathBuf>,
    files: BTreeMap<PathBuf, Vec<u8>>,
}

impl Snapshot {
    pub(super) fn take(roots: Vec<PathBuf>) -> Result<Self> {
        let (mut folders, mut files) = (BTreeSet::new(), BTreeMap::new());
        for entry in entries(&roots)? {
            if entry.path().is_dir() {
                folders.insert(entry.into_path());
            } else {
                files.insert(entry.path().to_owned(), fs::read(entry.path())?);
            }
        }
        Ok(Snapshot { roots, folders, files })
    }

    /// Removes what is new, and gives each file its earlier content.
    pub(super) fn restore(self) -> Result<()> {
        for entry in entries(&self.roots)? {
            let path = entry.path();
            if self.folders.contains(path) || self.files.contains_key(path) {
                continue;
            }
            if path.is_dir() { fs::remove_dir(path) } else { fs::remove_file(path) }?;
        }
        for (path, content) in self.files {
            if fs::read(&path).ok().as_ref() != Some(&content) {
                fs::write(path, content)?;
            }
        }
        Ok(())
    }
}

/// Lists these paths and all below them, each folder after its contents.
fn entries(roots: &[PathBuf]) -> Result<Vec<DirEntry>, walkdir::Error> {
    let existing = roots.iter().filter(|root| root.exists());
    existing.flat_map(|root| WalkDir::new(root).contents_first(true)).collect()
}

#[test]
fn new_files_go_and_changed_ones_return() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name| folder.path().join(name);
    fs::create_dir_all(path("old/empty")).unwrap();
    fs::write(path("old/a"), "before").unwrap();
    let snapshot = Snapshot::take(vec![path("old"), path("new")]).unwrap();
    fs::create_dir_all(path("new/inner")).unwrap();
    for name in ["old/a", "old/b", "new/inner/c", "other"] {
        fs::write(path(name), "after").unwrap();
    }
    snapshot.restore().unwrap();
    assert_eq!(fs::read_to_string(path("old/a")).unwrap(), "before");
    let exists = ["old/empty", "other", "old/b", "new"].map(|name| path(name).exists());
    assert_eq!(exists, [true, true, false, false]);
}
