//! The files that are private because of their names: backups, dot-files, and what a `.gitignore` names.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use ignore::gitignore::{Gitignore, GitignoreBuilder};

use super::Reason;
use crate::paths::composed;

/// The endings of backups, whatever they are backups of.
const BACKUPS: [&str; 11] =
    ["~", "#", ".backup", ".bak", ".old", ".orig", ".rej", ".save", ".swo", ".swp", ".tmp"];

/// The files and folders that web hosts read, although no page uses them.
const FOR_HOSTS: [&str; 8] = [
    ".domains",
    ".htaccess",
    ".nojekyll",
    ".well-known",
    "CNAME",
    "_headers",
    "_redirects",
    "robots.txt",
];

/// The rules for the files below a folder.
pub struct Names {
    root: PathBuf,
    /// The rules of each folder that has been asked about, and whether it is a repository of its own.
    folders: BTreeMap<PathBuf, (Gitignore, bool)>,
}

impl Names {
    /// Creates the rules for the files below this folder. It need not be a repository, and Git need not be installed.
    pub fn new(root: &Path) -> Self {
        Self { root: root.to_owned(), folders: BTreeMap::new() }
    }

    /// Returns why the file with this path from that folder is private, if its name makes it so.
    pub fn reason(&mut self, name: &str) -> Result<Option<Reason>> {
        let lower = name.to_lowercase();
        // Word leaves the former beside an open document, and Windows keeps small copies of a folder's pictures in the latter.
        let is_leftover =
            lower.rsplit('/').next().is_some_and(|it| it.starts_with("~$") || it == "thumbs.db");
        Ok(if is_leftover || BACKUPS.iter().any(|ending| lower.ends_with(ending)) {
            Some(Reason::Backup)
        } else if name.split('/').any(is_dot_name) {
            Some(Reason::Dot)
        } else if !is_for_hosts(name) && self.is_ignored(name)? {
            Some(Reason::Ignored)
        } else {
            None
        })
    }

    /// Decides as Git does: the innermost rule counts, nothing below an ignored folder comes back, and a nested repository
    /// has only its own rules.
    fn is_ignored(&mut self, name: &str) -> Result<bool> {
        let file = Path::new(name);
        let mut folders = Vec::new();
        for folder in file.ancestors().skip(1) {
            if !self.folders.contains_key(folder) {
                let path = self.root.join(folder);
                self.folders.insert(folder.into(), (rules_in(&path)?, path.join(".git").exists()));
            }
            folders.push(folder);
            let (_, is_repository) = self.folders[folder];
            if is_repository {
                break;
            }
        }
        let is_named = |path: &Path| {
            let mut verdicts =
                folders.iter().filter(|folder| **folder != path).filter_map(|folder| {
                    let below = composed(path.strip_prefix(folder).ok()?.to_str()?);
                    Some(self.folders[*folder].0.matched(below, path != file))
                });
            verdicts.find(|it| !it.is_none()).is_some_and(|it| it.is_ignore())
        };
        Ok(file.ancestors().any(is_named))
    }
}

fn rules_in(folder: &Path) -> Result<Gitignore> {
    let file = folder.join(".gitignore");
    if !file.exists() {
        return Ok(Gitignore::empty());
    }
    let unreadable = || format!("{} may name private files, but cannot be read", file.display());
    let mut rules = GitignoreBuilder::new(".");
    // Git ignores case on macOS and Windows, and a site must not depend on where it is built.
    rules.case_insensitive(true)?;
    for line in shell::read_text(&file).with_context(unreadable)?.lines() {
        rules.add_line(None, &composed(line)).with_context(unreadable)?;
    }
    rules.build().with_context(unreadable)
}

pub(super) fn is_dot_name(part: &str) -> bool {
    part.starts_with('.') && !FOR_HOSTS.contains(&part)
}

pub(super) fn is_for_hosts(name: &str) -> bool {
    name.split('/').any(|part| FOR_HOSTS.contains(&part))
}
