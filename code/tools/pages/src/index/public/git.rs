//! Questions to git. If a folder has a repository that git cannot read, there is no safe answer, so they fail.

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use anyhow::{Context as _, Result, bail};

use crate::paths::composed;

/// What git knows of a folder.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Place {
    /// Git is not installed.
    NoGit,
    /// The folder is in no repository, or in one that ignores all of it.
    Outside,
    Inside,
}

pub(super) fn place_of(folder: &Path) -> Result<Place> {
    let output = match run(folder, &["check-ignore", "--quiet", "."]) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Place::NoGit),
        output => output.context("cannot start git")?,
    };
    match output.status.code() {
        Some(0) => Ok(Place::Outside),
        Some(1) => Ok(Place::Inside),
        _ if repository_around(folder).is_none() => Ok(Place::Outside),
        _ => refuse(folder, &output),
    }
}

/// Returns whether a repository has a folder.
pub(super) fn is_inside(folder: &Path) -> Result<bool> {
    Ok(repository_around(folder).is_some() && place_of(folder)? == Place::Inside)
}

/// Returns the nearest `.git` in or above a folder.
pub(super) fn repository_around(folder: &Path) -> Option<PathBuf> {
    let real = folder.canonicalize().ok()?;
    real.ancestors()
        .map(|folder| folder.join(".git"))
        .find(|folder| folder.symlink_metadata().is_ok())
}

pub(super) fn run(folder: &Path, arguments: &[impl AsRef<OsStr>]) -> io::Result<Output> {
    let mut git = Command::new("git");
    // The configuration of notes that came from elsewhere must start no program.
    git.current_dir(folder).args(["-c", "core.fsmonitor=false"]).args(arguments);
    // A hook sets these for its own repository.
    git.env_remove("GIT_DIR").env_remove("GIT_WORK_TREE").env_remove("GIT_INDEX_FILE");
    git.stdin(Stdio::null()).output()
}

/// Returns what git has printed, or fails with its message.
fn answer(folder: &Path, output: io::Result<Output>) -> Result<String> {
    let output = output.context("cannot start git")?;
    if !output.status.success() {
        return refuse(folder, &output);
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Returns the paths that `git ls-files -z` has printed, with composed accents.
pub(super) fn paths(folder: &Path, output: io::Result<Output>) -> Result<BTreeSet<String>> {
    Ok(answer(folder, output)?.split_terminator('\0').map(composed).collect())
}

fn refuse<T>(folder: &Path, output: &Output) -> Result<T> {
    bail!(
        "git cannot say which files in {} are private:\n{}",
        folder.display(),
        String::from_utf8_lossy(&output.stderr).trim()
    )
}

/// Returns whether a rule of git's matches a file below a folder. The file need not exist.
pub(super) fn has_rule_for(folder: &Path, file: &str) -> Result<bool> {
    if !is_inside(folder)? {
        return Ok(false);
    }
    let output = run(folder, &["check-ignore", "--quiet", "--no-index", &format!("./{file}")]);
    Ok(output.context("cannot start git")?.status.success())
}

/// Returns the text that a file in a folder has in the last commit. It is empty if there is no such commit or file.
pub(super) fn last_committed(folder: &Path, file: &str) -> Result<String> {
    if !is_inside(folder)? {
        return Ok(String::new());
    }
    let output = run(folder, &["show", &format!("HEAD:./{file}")]).context("cannot start git")?;
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Takes these files below a folder out of the index, if it has them.
pub(super) fn untrack(folder: &Path, files: &BTreeSet<String>) -> Result<()> {
    const FILES_PER_COMMAND: usize = 100;
    let command = "--literal-pathspecs rm -r --cached --force --ignore-unmatch --quiet --";
    for some in Vec::from_iter(files).chunks(FILES_PER_COMMAND) {
        let words = command.split(' ').chain(some.iter().map(|file| file.as_str()));
        answer(folder, run(folder, &Vec::from_iter(words)))?;
    }
    Ok(())
}

/// The files below a folder that a commit has or may get, by their paths from there.
pub struct Commit {
    tracked: BTreeSet<String>,
    /// Those that `git add --all` would stage.
    offered: BTreeSet<String>,
}

impl Commit {
    /// Asks git about a folder, such as `src`. Returns `None` if no repository has that.
    pub fn of(src: &Path) -> Result<Option<Self>> {
        if !is_inside(src)? {
            return Ok(None);
        }
        let list = |which: &[&str]| paths(src, run(src, &[&["ls-files", "-z"], which].concat()));
        Ok(Some(Self {
            tracked: list(&["--cached"])?,
            offered: list(&["--others", "--modified", "--exclude-standard"])?,
        }))
    }

    /// Returns whether git tracks a file.
    pub fn tracks(&self, file: &str) -> bool {
        self.tracked.contains(&composed(file))
    }

    /// Returns whether a file is new or has changed.
    pub fn offers(&self, file: &str) -> bool {
        self.offered.contains(&composed(file))
    }

    pub(super) fn files(&self) -> impl Iterator<Item = &String> {
        self.tracked.union(&self.offered)
    }
}

/// A file of rules.
pub(super) struct Rules {
    pub(super) file: PathBuf,
    /// The path to the pages, with which each rule begins.
    pub(super) start: String,
    /// The name of the work tree, unless it is the main one.
    pub(super) tree: String,
}

/// Returns the rules for a folder that no clone gets. Returns `None` if no repository has the folder.
pub(super) fn local_rules(folder: &Path) -> Result<Option<Rules>> {
    if !is_inside(folder)? {
        return Ok(None);
    }
    let asked = ["rev-parse", "--git-path", "info/exclude", "--git-dir", "--show-prefix"];
    let said = answer(folder, run(folder, &asked))?;
    let mut lines = said.lines();
    let mut next = || lines.next().unwrap_or_default();
    let file = folder.join(next());
    let tree = next().rsplit_once("/worktrees/").map_or("", |(_, name)| name).into();
    Ok(Some(Rules { file, start: next().into(), tree }))
}
