//! The topics: the folders of `code/src/algorithms`. Each has a test target of the same name.

use std::fs;

use anyhow::{Context, Result, ensure};
use front::project::Project;

/// Returns the names of all topics, sorted.
pub(crate) fn all(project: &Project) -> Result<Vec<String>> {
    let folder = project.code().join("src/algorithms");
    let entries = fs::read_dir(&folder).with_context(|| folder.display().to_string())?;
    let folders = entries.flatten().filter(|entry| entry.path().is_dir());
    let mut names: Vec<_> = folders.filter_map(|it| it.file_name().into_string().ok()).collect();
    names.sort();
    Ok(names)
}

/// Checks that there is a topic with this name.
pub(crate) fn check_name(project: &Project, name: &str) -> Result<()> {
    let names = all(project)?;
    let is_known = names.iter().any(|known| known == name);
    ensure!(is_known, "there is no topic {name:?}; choose one of {}", names.join(", "));
    Ok(())
}
