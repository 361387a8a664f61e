//! A copy of the code that says nothing about hidden solutions, for rustdoc to read.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};
use front::owner;
use front::project::{Project, list_files};
use pages::index::public::Publication;

/// The workspace needs the owner's crate, but the relative paths in its real manifest may not hold in the copy.
const OWN_MANIFEST: &str =
    "[package]\nname = \"my_code\"\nversion = \"0.1.0\"\nedition = \"2024\"\n";

/// Brings the copy in this folder up to date, and returns it.
pub(super) fn without_solutions(project: &Project, folder: &Path) -> Result<Project> {
    let publication = Publication::of(project)?;
    let (_, withheld) = publication.outline(false)?.zoo_and_withheld()?;
    let mut files = Vec::new();
    list_files(&project.code(), &mut files);
    for (file, ..) in files.iter().filter(|(file, ..)| !file.starts_with(project.target())) {
        let name = project.name_of(file);
        let mut bytes = fs::read(file).with_context(|| name.clone())?;
        if name.starts_with("code/src/") && name.ends_with(".rs") && withheld.has_file(&name) {
            bytes = undocumented(&shell::decode_lossy(&bytes).0).into_bytes();
        } else if name == format!("{}/Cargo.toml", owner::FOLDER) {
            bytes = OWN_MANIFEST.into();
        }
        // Cargo compiles a file again whenever it is written.
        let copy = folder.join(&name);
        if !fs::read(&copy).is_ok_and(|old| old == bytes) {
            fs::create_dir_all(copy.with_file_name(""))
                .and_then(|()| fs::write(&copy, bytes))
                .with_context(|| copy.display().to_string())?;
        }
    }
    Ok(Project::at(folder))
}

/// Hides a module. Rustdoc still shows the items that other modules export from it, so their descriptions go too.
fn undocumented(source: &str) -> String {
    let is_description =
        |line: &&str| ["//!", "///"].iter().any(|mark| line.trim_start().starts_with(mark));
    let lines = source.split_inclusive('\n').filter(|line| !is_description(line));
    format!("#![doc(hidden)]\n{}", lines.collect::<String>())
}
