//! Keeps git from ignoring a path that a commit has. All paths are relative to `src/`.
//!
//! To git, an ignored file is expendable. A checkout, a rebase or a merge that passes a commit with the same path overwrites
//! the file without a word, and deletes it on the way back.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::Result;
use front::project::is_folder_of_a_tool;

use super::Inventory;
use super::git;
use super::rules::Paths;
use crate::paths::composed;

/// The files that the index or any commit has, on any branch or in a reflog.
#[derive(Default)]
pub struct Committed(BTreeSet<String>);

impl Committed {
    /// Asks git about these files and folders, and about no others.
    pub fn among<'a>(src: &Path, paths: impl IntoIterator<Item = &'a String>) -> Result<Self> {
        // Thousands of whole paths would not fit on a command line.
        let tops: BTreeSet<_> =
            paths.into_iter().filter_map(|path| path.split('/').next()).collect();
        if tops.is_empty() || !git::is_inside(src)? {
            return Ok(Self::default());
        }
        let ask = |command: &str| {
            let words = command.split_whitespace().chain(["--"]).chain(tops.iter().copied());
            git::paths(src, git::run(src, &Vec::from_iter(words)))
        };
        // Finding renames would make a partial clone download the contents of every file.
        let mut files = ask(
            "--literal-pathspecs -c log.follow=false log --all --reflog --full-history --root --diff-merges=first-parent \
             --no-renames --no-show-signature --diff-filter=A --name-only --relative --format= -z",
        )?;
        files.extend(ask("--literal-pathspecs ls-files -z --cached")?);
        Ok(Self(files))
    }

    /// Returns whether git has this file, or a file in this folder, whose path ends in a slash.
    pub fn has(&self, path: &str) -> bool {
        let path = composed(path);
        let first = self.0.range(path.clone()..).next();
        first.is_some_and(|file| *file == path || path.ends_with('/') && file.starts_with(&path))
    }
}

/// Returns those of the owner's `files` that git ignores now although a commit has their paths.
pub(super) fn at_risk(src: &Path, mut files: Vec<String>) -> Result<Vec<String>> {
    if files.is_empty() || !git::is_inside(src)? {
        return Ok(Vec::new());
    }
    let asked = ["ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory"];
    let ignored = Paths::from_iter(git::paths(src, git::run(src, &asked))?);
    files.retain(|file| ignored.entry_for(file).is_some());
    let committed = Committed::among(src, &files)?;
    files.retain(|file| committed.has(file));
    Ok(files)
}

/// Returns what git may ignore of the `private` files and folders.
pub(super) fn safe_to_ignore(src: &Path, private: &Paths) -> Result<Paths> {
    // A tool can fill its folder again.
    let (mut safe, others): (Vec<_>, Vec<_>) =
        private.all().iter().cloned().partition(|path| is_folder_of_a_tool(&src.join(path)));
    let committed = Committed::among(src, &others)?;
    let mut paths = Vec::new();
    for path in others {
        if path.ends_with('/') && committed.has(&path) {
            paths.extend(Inventory::of(src, &path).into_all());
        } else {
            paths.push(path);
        }
    }
    let (unsafe_paths, new_paths) = paths.into_iter().partition(|path| committed.has(path));
    safe.extend::<Vec<_>>(new_paths);
    // Without its rule, the next commit would get a file that is ignored already. Builds stop until it has moved.
    safe.extend(at_risk(src, unsafe_paths)?);
    Ok(safe.into_iter().collect())
}
