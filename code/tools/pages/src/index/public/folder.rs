//! The folder `src/private`, which the committed `.gitignore` covers, so that it is private without any build.

use anyhow::{Context as _, Result};
use front::course::PRIVATE_FOLDER;
use front::project::Project;
use shell::update;

use super::{Commit, Inventory};

/// Returns whether a file, which is named from the root of the notebook, is in the folder.
pub(crate) fn contains(name: &str) -> bool {
    name.strip_prefix("src/").is_some_and(|file| file.starts_with(PRIVATE_FOLDER))
}

/// Returns the pages in the folder, by their paths below `src/`.
pub(crate) fn pages(project: &Project) -> Vec<String> {
    Inventory::of(&project.src(), PRIVATE_FOLDER).pages
}

/// Gives the folder a rule of its own, which also holds while a commit with an older `.gitignore` is checked out.
pub(super) fn seal(project: &Project) -> Result<()> {
    let folder = project.src().join(PRIVATE_FOLDER);
    let rules = folder.join(".gitignore");
    if !folder.is_dir() || rules.exists() {
        return Ok(());
    }
    // An owner who commits the folder on purpose wants its new files committed too.
    let commit = Commit::of(&folder)?;
    if commit.is_some_and(|commit| commit.files().any(|file| commit.tracks(file))) {
        return Ok(());
    }
    update(&rules, "*\n").with_context(|| project.name_of(&rules))
}
