//! Asks git which files it ignores. So `.git/info/exclude` and the owner's global rules count.
//!
//! The rules apply to a page even if git tracks it. Any other tracked file is not ignored, because `git add --force` is how an
//! owner publishes one.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Output;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{env, fs, io, process};

use anyhow::{Result, bail, ensure};

use super::git::{self, Place};
use super::rules::without_our_rules;
use crate::paths::{composed, with_slashes};

/// The notebook's own rules for `src/`, which name only what editors and tools write.
const SHIPPED: [&str; 8] = [
    "/src/private/",
    "/src/**/.*",
    "/src/**/*~",
    "/src/**/\\#*\\#",
    "/src/**/node_modules/",
    "/src/**/target/",
    "/src/bundles/",
    "__pycache__/",
];
/// The beginnings of the lines that cannot make git ignore a file below `src/`.
const HARMLESS: [&str; 5] = ["#", "!", "/.staged/", "/book/", "/code/"];

/// The ignored files below a folder.
pub(super) struct Ignored {
    root: PathBuf,
    /// The ignored files and folders of each work tree that has been asked about. `None` if git is not installed.
    trees: BTreeMap<PathBuf, Option<BTreeSet<PathBuf>>>,
}

impl Ignored {
    pub(super) fn below(root: &Path) -> Self {
        Self { root: root.to_owned(), trees: BTreeMap::new() }
    }

    /// Returns whether the file with this path from the root is ignored. A nested repository or a linked folder has only its own rules.
    pub(super) fn has(&mut self, name: &str) -> Result<bool> {
        let file = self.root.join(name);
        let mut folders = file.ancestors().skip(1).take_while(|folder| *folder != self.root);
        let tree =
            folders.find(|it| it.join(".git").exists() || it.is_symlink()).unwrap_or(&self.root);
        if !self.trees.contains_key(tree) {
            self.trees.insert(tree.to_owned(), ignored_in(tree)?);
        }
        let below = file.strip_prefix(tree)?;
        match &self.trees[tree] {
            Some(ignored) => {
                // On macOS, git composes the accents of names that the folder lists apart.
                let below = PathBuf::from(composed(&with_slashes(below)));
                Ok(below.ancestors().any(|path| ignored.contains(path)))
            }
            None => refuse_rules(tree, below).map(|()| false),
        }
    }
}

fn ignored_in(tree: &Path) -> Result<Option<BTreeSet<PathBuf>>> {
    let command = "ls-files -z -t --cached --others --ignored --exclude-standard --directory";
    let mut list: Vec<_> = command.split(' ').map(OsString::from).collect();
    let output = match git::place_of(tree)? {
        Place::NoGit => return Ok(None),
        Place::Inside => git::run(tree, &list),
        Place::Outside => {
            let exclude = tree.join(".git/info/exclude");
            list.extend(exclude.is_file().then(|| "--exclude-from=.git/info/exclude".into()));
            without_repository(tree, &list)
        }
    };
    let ignored_path = |line: &String| {
        let (status, path) = line.split_once(' ')?;
        let is_tracked = status != "?";
        (!is_tracked || path.ends_with(".md")).then(|| PathBuf::from(path))
    };
    Ok(Some(git::paths(tree, output)?.iter().filter_map(ignored_path).collect()))
}

/// Runs git in a folder that is no repository, by lending it an empty one.
fn without_repository(tree: &Path, arguments: &[OsString]) -> io::Result<Output> {
    static COUNT: AtomicUsize = AtomicUsize::new(0);
    let name = format!("notebook-git-{}-{}", process::id(), COUNT.fetch_add(1, Ordering::Relaxed));
    let empty = env::temp_dir().join(name);
    fs::create_dir(&empty)?;
    let lent = ["--work-tree=.".into(), "--git-dir".into(), empty.clone().into()];
    let output = git::run(&empty, &["init", "--quiet", "--bare", "--template="])
        .and_then(|_| git::run(tree, &[&lent, arguments].concat()));
    fs::remove_dir_all(empty)?;
    output
}

/// Fails if the owner has rules that may apply to a file, because without git nothing can follow them.
fn refuse_rules(tree: &Path, file: &Path) -> Result<()> {
    let repository = git::repository_around(tree);
    if let Some(link) = repository.as_ref().filter(|path| path.is_file()) {
        bail!(
            "{} leads to rules that may name private files, but git is not installed",
            link.display()
        );
    }
    let in_folders = file.ancestors().skip(1).map(|folder| tree.join(folder).join(".gitignore"));
    let of_repository = repository
        .iter()
        .flat_map(|git| [git.join("info/exclude"), git.with_file_name(".gitignore")]);
    for rules in in_folders.chain(of_repository) {
        let text = if rules.exists() { shell::read_text(&rules)? } else { String::new() };
        // Our own rules only repeat what a build finds by itself.
        let text = without_our_rules(&text);
        let is_own = |line: &str| {
            !line.trim().is_empty()
                && !SHIPPED.contains(&line.trim())
                && !HARMLESS.iter().any(|start| line.starts_with(start))
        };
        ensure!(
            !text.lines().any(is_own),
            "{} may name private files, but git is not installed: install it, or remove these rules",
            rules.display()
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;

    use super::*;

    #[test]
    fn the_notebook_s_own_rules_need_no_git() {
        let fixture = Fixture::new(&[(".gitignore", include_str!("../../../../../../.gitignore"))]);
        refuse_rules(fixture.project().root(), Path::new("src/a.md")).unwrap();
    }

    #[test]
    fn without_git_the_rules_of_a_repository_stop_the_build_too() {
        for (rules, is_refused) in [("# As git writes it.\n", false), ("marks.csv\n", true)] {
            let fixture = Fixture::new(&[(".git/info/exclude", rules), ("notebook/a", "")]);
            let refusal = refuse_rules(&fixture.project().root().join("notebook"), Path::new("a"));
            assert_eq!(refusal.is_err(), is_refused);
        }
    }
}
