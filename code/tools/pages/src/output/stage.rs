//! The files that pages load and the preprocessor makes: cards, bundles and pictures. A preprocessor cannot write into
//! the site, so they are in `src/bundles`, from where mdBook copies them. Git ignores that folder.

use std::collections::BTreeSet;
use std::io::Write as _;
use std::path::Path;
use std::{fs, io};

use anyhow::{Context as _, Result, bail};
use front::project::Project;
use snippets::run_buttons::FOLDER;
use walkdir::WalkDir;

use crate::cache::replace;
use crate::output::{cards, prose};
use crate::steps::Files;

/// The names of the files that builds have written to the folder. mdBook copies no file that ends in `.md`.
const RECORD: &str = ".written.md";

/// Writes the files that have changed. If they are `all` that the pages need, those of earlier builds are removed,
/// because they may belong to solutions.
pub(crate) fn write(project: &Project, files: &Files, all: bool) -> Result<()> {
    let folder = project.src().join(FOLDER);
    // A file is recorded before it is written, so the record that is read next covers another build's files, too.
    let present = names_in(project);
    let written = Written::read(project);
    if let Some(name) = present.iter().find(|it| files.contains_key(*it) && !written.has(it)) {
        bail!(
            "src/{FOLDER}/{name} was not written by a build, and is not overwritten: give it another name"
        );
    }
    record(&folder, written.0.iter().chain(files.keys()))
        .with_context(|| format!("src/{FOLDER}/{RECORD}"))?;
    for (name, bytes) in files {
        update(&folder.join(name), bytes).with_context(|| format!("src/{FOLDER}/{name}"))?;
    }
    for name in present.iter().filter(|it| all && written.has(it) && !files.contains_key(*it)) {
        // Another build may have removed the file meanwhile.
        if let Err(error) = fs::remove_file(folder.join(name))
            && folder.join(name).exists()
        {
            return Err(error).context(format!("src/{FOLDER}/{name}"));
        }
    }
    Ok(())
}

/// Returns the paths of the files in the folder.
fn names_in(project: &Project) -> Vec<String> {
    let (start, found) = (format!("src/{FOLDER}/"), WalkDir::new(project.src().join(FOLDER)));
    let files = found.into_iter().flatten().filter(|entry| !entry.file_type().is_dir());
    files.map(|file| project.name_of(file.path()).replacen(&start, "", 1)).collect()
}

/// Adds names to the record. It only grows, so that builds can share it.
fn record<'a>(folder: &Path, names: impl Iterator<Item = &'a String>) -> io::Result<()> {
    let old = recorded(folder);
    let new: BTreeSet<_> = names.filter(|name| !is_bundle(name) && !old.contains(*name)).collect();
    if new.is_empty() {
        return Ok(());
    }
    fs::create_dir_all(folder)?;
    let mut file = fs::File::options().create(true).append(true).open(folder.join(RECORD))?;
    file.write_all(new.iter().flat_map(|name| [name, "\n"]).collect::<String>().as_bytes())
}

fn recorded(folder: &Path) -> BTreeSet<String> {
    fs::read_to_string(folder.join(RECORD)).unwrap_or_default().lines().map(Into::into).collect()
}

/// Returns whether a file is named after its hash. Each edit of a snippet makes a new one, so these are not recorded.
fn is_bundle(name: &str) -> bool {
    let is_hash = |name: &str| name.len() == 16 && name.bytes().all(|c| c.is_ascii_hexdigit());
    name.strip_suffix(".js").is_some_and(is_hash)
}

/// The files in the folder that builds have written. All others are the owner's.
pub(crate) struct Written(BTreeSet<String>);

impl Written {
    pub(crate) fn read(project: &Project) -> Self {
        let folder = project.src().join(FOLDER);
        let mut names = recorded(&folder);
        // Releases up to 041ab92d kept no record, and left only their own files under these names.
        if names.is_empty()
            && fs::read_to_string(folder.join(cards::FILE))
                .is_ok_and(|it| it.starts_with(cards::START))
        {
            let is_old = |name: &String| {
                [cards::FILE, prose::FILE, "zoo/", "python/"]
                    .contains(&name.split_inclusive('/').next().unwrap_or_default())
            };
            names.extend(names_in(project).into_iter().filter(is_old));
        }
        Self(names)
    }

    /// Returns whether a build has written the file with this path in the folder.
    pub(crate) fn has(&self, name: &str) -> bool {
        is_bundle(name) || self.0.contains(name)
    }
}

/// Writes a file unless it has these bytes, so that a watcher sees no change.
pub(crate) fn update(file: &Path, bytes: &[u8]) -> io::Result<()> {
    if fs::read(file).is_ok_and(|old| old == bytes) {
        return Ok(());
    }
    fs::create_dir_all(file.with_file_name(""))?;
    replace(file, bytes)
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn a_full_build_removes_the_files_of_earlier_builds_and_no_others() {
        let old =
            ["src/bundles/0123456789abcdef.js", "src/bundles/zoo/a.svg", "src/bundles/mine.js"];
        let fixture = Fixture::new(&old.map(|name| (name, "old")));
        let project = fixture.project();
        fs::write(project.src().join("bundles/cards.js"), cards::START).unwrap();
        let left = |all| {
            write(project, &Files::from([("zoo/b.svg".into(), b"new".into())]), all).unwrap();
            old.map(|name| project.root().join(name).exists())
        };
        assert_eq!([left(false), left(true)], [[true; 3], [false, false, true]]);
        assert_eq!(fs::read(project.src().join("bundles/zoo/b.svg")).unwrap(), b"new");
    }

    #[test]
    fn an_owner_s_file_is_neither_removed_nor_overwritten() {
        for name in ["cards.js", "prose.js", "zoo/a.svg", "python/notes.py"] {
            let fixture = Fixture::new(&[(&format!("src/bundles/{name}"), "mine")]);
            let project = fixture.project();
            let build = |name: &str| write(project, &Files::from([(name.into(), vec![])]), true);
            assert!(build("zoo/b.svg").is_ok() && build(name).is_err(), "{name}");
            assert_eq!(fs::read(project.src().join(FOLDER).join(name)).unwrap(), b"mine");
        }
    }
}
