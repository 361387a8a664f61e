//! The record of what imports have held back. It names private files, so it is never committed. A clone
//! has neither the files nor the record.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use front::project::Project;
use serde_json::{Value, json};
use shell::update;
use walkdir::WalkDir;

use super::Inventory;
use super::rules::{OF_IMPORTS, Paths};
use crate::paths::{PRIVATE, PRIVATE_ATTACHMENTS, PRIVATE_RECORD, with_slashes};

/// What imports have held back. All paths are relative to `src/`.
#[derive(Clone, Debug, Default)]
pub struct HeldBack {
    /// The files and folders.
    pub paths: Paths,
    /// The pages among them that `cargo book serve` shows.
    pub pages: BTreeSet<String>,
}

impl HeldBack {
    /// Reads the record of the notebook with this root.
    pub fn read(root: &Path) -> Result<Self> {
        let file = root.join(PRIVATE_RECORD);
        if !file.exists() {
            return Ok(Self::default());
        }
        let read = || {
            let record: Value = serde_json::from_str(&shell::read_text(&file)?)?;
            let list = |key: &str| serde_json::from_value::<BTreeSet<String>>(record[key].clone());
            anyhow::Ok(Self { paths: list("paths")?.into_iter().collect(), pages: list("pages")? })
        };
        read().with_context(|| {
            format!("{PRIVATE_RECORD} is damaged: delete it, and import your folders again")
        })
    }

    /// Returns whether the notebook has a record, which a clone has not.
    pub(crate) fn is_here(project: &Project) -> bool {
        project.root().join(PRIVATE_RECORD).exists()
    }

    /// Returns the record without what it says of the contents of a folder.
    pub fn outside(&self, folder: &str) -> Self {
        let others = |all: &BTreeSet<String>| -> BTreeSet<String> {
            all.iter().filter(|path| !Path::new(path).starts_with(folder)).cloned().collect()
        };
        Self { paths: others(self.paths.all()).into_iter().collect(), pages: others(&self.pages) }
    }

    /// Returns the entry that holds a file back.
    pub fn entry_for(&self, file: &str) -> Option<&str> {
        self.paths.entry_for(file)
    }

    /// Returns the files that were held back in an imported folder that is gone, and that another folder has now.
    pub(super) fn in_renamed_folders(&self, project: &Project, all: &Inventory) -> Vec<String> {
        let entries = self.paths.all().iter().filter_map(|path| path.split_once('/'));
        let orphans = entries
            .filter(|(folder, rest)| !rest.is_empty() && !project.src().join(folder).exists());
        let orphans: Paths = orphans.map(|(_, rest)| rest.to_owned()).collect();
        let is_orphan = |file: &&String| {
            file.match_indices('/').any(|(at, _)| orphans.entry_for(&file[at + 1..]).is_some())
        };
        all.pages.iter().chain(&all.files).filter(is_orphan).cloned().collect()
    }

    /// Stores the record, and makes git ignore all that it names and that no commit has. Returns those paths.
    pub fn write(&self, project: &Project) -> Result<Paths> {
        let record = json!({ "paths": self.paths.all(), "pages": self.pages });
        write_private(project, PRIVATE_RECORD, &format!("{record:#}\n"))?;
        self.paths.tell_git(project, OF_IMPORTS)
    }
}

/// Makes the folder for the records that name private files, which git ignores.
pub fn make_private_folder(project: &Project) -> Result<()> {
    update(&project.root().join(PRIVATE).join(".gitignore"), "*\n").context(PRIVATE)
}

/// Writes a file of that folder, which is named from the root of the notebook.
pub fn write_private(project: &Project, name: &str, text: &str) -> Result<()> {
    make_private_folder(project)?;
    update(&project.root().join(name), text).with_context(|| name.to_owned())
}

/// Returns the attachments of held-back pages that `src/` lacks, each by the path that it would have there and by its own.
pub(crate) fn private_attachments(project: &Project) -> Vec<(String, PathBuf)> {
    let folder = project.root().join(PRIVATE_ATTACHMENTS);
    let all = WalkDir::new(&folder).sort_by_file_name().into_iter().flatten();
    let named = all.filter(|entry| entry.file_type().is_file()).filter_map(|file| {
        Some((with_slashes(file.path().strip_prefix(&folder).ok()?), file.path().to_owned()))
    });
    named.filter(|(name, _)| !project.src().join(name).exists()).collect()
}
