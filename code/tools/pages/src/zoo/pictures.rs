//! The files of the riddles' pictures.
//!
//! Most are in `src/zoo/runs`. mdBook publishes everything there, so those of mutants that give a solution away are
//! stored with the golden files, and are copied below `src/` only while their riddles are shown.

use std::fs;

use anyhow::{Context as _, Result};
use front::project::Project;

use super::change::Patch;

/// The folder of the pictures that give a solution away.
const STORED: &str = "code/tests/golden/zoo-of-solutions";
/// The folder of their copies, below `src/`.
const COPIES: &str = "bundles/zoo";

/// Returns the file of a mutant's picture from the root of the notebook, and its address on a page of the zoo.
pub(super) fn of(project: &Project, mutant: &str) -> (String, String) {
    let stored = format!("{STORED}/{mutant}.svg");
    if project.root().join(&stored).is_file() {
        (stored, format!("../{COPIES}/{mutant}.svg"))
    } else {
        (format!("src/zoo/runs/{mutant}.svg"), format!("runs/{mutant}.svg"))
    }
}

/// Copies the stored pictures of these mutants, and removes all other copies.
pub(super) fn copy(project: &Project, shown: &[Patch]) -> Result<()> {
    let folder = project.src().join(COPIES);
    let named = || folder.display().to_string();
    let names: Vec<_> = shown.iter().map(|patch| format!("{}.svg", patch.mutant.name)).collect();
    fs::create_dir_all(&folder).with_context(named)?;
    for copy in fs::read_dir(&folder).with_context(named)?.flatten() {
        // Another build may have removed the copy meanwhile.
        if !names.iter().any(|name| copy.file_name() == **name)
            && let Err(error) = fs::remove_file(copy.path())
            && copy.path().exists()
        {
            return Err(error).with_context(named);
        }
    }
    for name in &names {
        if let Ok(picture) = fs::read(project.root().join(STORED).join(name))
            && !fs::read(folder.join(name)).is_ok_and(|copy| copy == picture)
        {
            fs::write(folder.join(name), picture).with_context(named)?;
        }
    }
    Ok(())
}
