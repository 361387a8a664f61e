//! The record of the imported folders. It is committed, because a clone must build and test their pages in the same way.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};
use front::project::Project;
use shell::update;

use crate::paths::IMPORTS;

/// The record, from the root of the notebook.
pub const FILE: &str = "own/folders.json";
/// The key that says whether a block without a language is text. To mdBook, it is Rust.
pub const PLAIN_BLOCKS_ARE_TEXT: &str = "plain-blocks-are-text";
/// The key that says whether a clone lacks some of the folder's pages.
pub const HAS_PRIVATE_PAGES: &str = "has-private-pages";

/// The keys of each folder, by its path below `src/`.
#[derive(Default)]
pub struct Imported(pub BTreeMap<String, BTreeMap<String, bool>>);

impl Imported {
    /// Reads the record.
    pub fn read(project: &Project) -> Result<Self> {
        let file = project.root().join(FILE);
        if !file.exists() {
            return Ok(Self::default());
        }
        let folders = serde_json::from_str(&shell::read_text(&file)?);
        folders.map(Self).with_context(|| format!("{FILE} is damaged: restore it or delete it"))
    }

    /// Stores the record.
    pub fn write(&self, project: &Project) -> Result<()> {
        let (file, text) = (project.root().join(FILE), serde_json::to_string_pretty(&self.0)?);
        update(&file, text + "\n").context(FILE)
    }

    /// Returns whether a path below `src/` is an imported folder, or in one.
    pub fn has(&self, path: &str) -> bool {
        self.0.keys().any(|folder| Path::new(path).starts_with(folder))
    }

    /// Returns whether a key is true for a folder around a page below `src/`.
    pub fn says(&self, key: &str, page: &str) -> bool {
        self.0.iter().any(|(folder, keys)| {
            keys.get(key) == Some(&true) && Path::new(page).starts_with(folder)
        })
    }
}

/// Returns the files that imports have copied, by their paths below `src/`.
pub(crate) fn copies(project: &Project) -> Result<BTreeSet<String>> {
    let Ok(record) = fs::read(project.root().join(IMPORTS)) else { return Ok(BTreeSet::new()) };
    let folders: BTreeMap<String, BTreeMap<String, String>> = serde_json::from_slice(&record)
        .with_context(|| format!("{IMPORTS} is damaged: restore it or delete it"))?;
    let mut files = BTreeSet::new();
    for (original, hashes) in &folders {
        let copy = original.rsplit('/').next().unwrap_or(original);
        files.extend(hashes.keys().map(|file| format!("{copy}/{file}")));
    }
    Ok(files)
}
