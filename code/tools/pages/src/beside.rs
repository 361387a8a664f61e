//! The files that pages load and the preprocessor makes: cards, bundles and pictures. A preprocessor cannot write into
//! the site, so they are in `src/bundles`, from where mdBook copies them. Git ignores that folder.

mod turns;

use std::collections::BTreeMap;
use std::path::Path;
use std::{fs, io, process};

use anyhow::{Context as _, Result, bail};
use front::project::Project;
use snippets::run_buttons::FOLDER;
use walkdir::WalkDir;

use crate::cards;
pub(crate) use turns::wait_for_turn;

/// The contents of files, by their paths in the folder.
pub(crate) type Files = BTreeMap<String, Vec<u8>>;

/// Writes the files that have changed. If they are `all` that the pages need, those of earlier builds are removed,
/// because they may belong to solutions.
pub(crate) fn write(project: &Project, files: &Files, all: bool) -> Result<()> {
    let folder = project.src().join(FOLDER);
    let old = fs::read(folder.join(cards::FILE)).unwrap_or_default();
    if !old.is_empty() && !old.starts_with(cards::START.as_bytes()) {
        bail!(
            "src/{FOLDER}/{} is not the notebook's list of cards, and is not overwritten: give it another name",
            cards::FILE
        );
    }
    for (name, bytes) in files {
        update(&folder.join(name), bytes).with_context(|| format!("src/{FOLDER}/{name}"))?;
    }
    let (start, found) = (format!("src/{FOLDER}/"), WalkDir::new(&folder).into_iter().flatten());
    for file in found.filter(|entry| all && entry.file_type().is_file()) {
        let path = project.name_of(file.path());
        // Another build may have removed the file meanwhile.
        if path.strip_prefix(&start).is_some_and(|name| is_ours(name) && !files.contains_key(name))
            && let Err(error) = fs::remove_file(file.path())
            && file.path().exists()
        {
            return Err(error).context(path);
        }
    }
    Ok(())
}

/// Returns whether a build may have made the file with this path in the folder. Other files stay.
fn is_ours(name: &str) -> bool {
    let is_hash = |name: &str| name.len() == 16 && name.bytes().all(|c| c.is_ascii_hexdigit());
    name.strip_suffix(".js").is_some_and(is_hash)
        || name.starts_with("zoo/")
        || name.starts_with("python/")
}

/// Writes a file unless it has these bytes, so that a watcher sees no change.
pub(crate) fn update(file: &Path, bytes: &[u8]) -> io::Result<()> {
    if fs::read(file).is_ok_and(|old| old == bytes) {
        return Ok(());
    }
    fs::create_dir_all(file.with_file_name(""))?;
    replace(file, bytes)
}

/// Writes a file at once, so that neither another build nor the next one after a crash sees a part of it.
pub(crate) fn replace(file: &Path, bytes: &[u8]) -> io::Result<()> {
    // If the build is killed here, the file stays; but mdBook copies no file that ends in `.md`.
    let unfinished =
        file.with_file_name(format!(".{}-{:?}.md", process::id(), std::thread::current().id()));
    fs::write(&unfinished, bytes)?;
    fs::rename(unfinished, file)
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
        let left = |all| {
            write(project, &Files::from([("zoo/b.svg".into(), b"new".into())]), all).unwrap();
            old.map(|name| project.root().join(name).exists())
        };
        assert_eq!([left(false), left(true)], [[true; 3], [false, false, true]]);
        assert_eq!(fs::read(project.src().join("bundles/zoo/b.svg")).unwrap(), b"new");
        fs::write(project.src().join("bundles/cards.js"), "mine();\n").unwrap();
        assert!(write(project, &Files::new(), true).is_err());
    }
}
