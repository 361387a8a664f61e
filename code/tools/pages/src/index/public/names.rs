//! The files that are private because of their names: backups, dot-files, and what an import has held back or git ignores.

use std::path::{Path, PathBuf};

use anyhow::Result;
use notes::conventions::is_other_version;

use super::Reason;
use super::held_back::HeldBack;
use super::ignored::Ignored;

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
    ignored: Ignored,
    /// The stored record, once it has been read.
    stored: Option<HeldBack>,
    /// The record that counts in its place, while an import decides anew.
    next: Option<HeldBack>,
}

impl Names {
    /// Creates the rules for the files below this folder. It need not be a repository.
    pub fn new(root: &Path) -> Self {
        Self { root: root.to_owned(), ignored: Ignored::below(root), stored: None, next: None }
    }

    /// Creates the rules for a notebook, as they will be when an import has stored this record.
    pub fn with_record(root: &Path, record: HeldBack) -> Self {
        Self { next: Some(record), ..Self::new(root) }
    }

    /// Returns why the file with this path from that folder is private, if its name makes it so.
    pub fn reason(&mut self, name: &str) -> Result<Option<Reason>> {
        let lower = name.to_lowercase();
        // Word leaves the former beside an open document, and Windows keeps small copies of a folder's pictures in the latter.
        let is_leftover =
            lower.rsplit('/').next().is_some_and(|it| it.starts_with("~$") || it == "thumbs.db");
        Ok(
            if is_leftover
                || is_other_version(name)
                || BACKUPS.iter().any(|ending| lower.ends_with(ending))
            {
                Some(Reason::Backup)
            } else if name.split('/').any(is_dot_name) {
                Some(Reason::Dot)
            } else if is_for_hosts(name) {
                None
            } else {
                self.reason_in_rules(name)?
            },
        )
    }

    /// Returns whether git ignores a file, whatever other reason it has to be private.
    pub fn is_ignored(&mut self, name: &str) -> Result<bool> {
        self.ignored.has(name)
    }

    fn reason_in_rules(&mut self, name: &str) -> Result<Option<Reason>> {
        let stored = match &mut self.stored {
            Some(stored) => stored,
            unread => unread.insert(HeldBack::read(&self.root)?),
        };
        let is_in = |record: &HeldBack| {
            name.strip_prefix("src/").is_some_and(|file| record.entry_for(file).is_some())
        };
        if is_in(self.next.as_ref().unwrap_or(stored)) {
            return Ok(Some(Reason::HeldBack));
        }
        // Git would still answer by the rules that the last import wrote.
        Ok((!is_in(stored) && self.ignored.has(name)?).then_some(Reason::Ignored))
    }
}

pub(super) fn is_dot_name(part: &str) -> bool {
    part.starts_with('.') && !FOR_HOSTS.contains(&part)
}

pub(super) fn is_for_hosts(name: &str) -> bool {
    name.split('/').any(|part| FOR_HOSTS.contains(&part))
}
