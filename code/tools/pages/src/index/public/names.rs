//! The pages and files that are private because of their paths: the private folder, other versions, dot-files,
//! and what an import has held back or git ignores.

use std::path::{Path, PathBuf};

use anyhow::Result;
use notes::conventions::is_other_version;

use super::Reason;
use super::held_back::HeldBack;
use super::ignored::Ignored;
use super::rules::Paths;
use super::{folder, marked};

/// The rules for the files below a folder.
pub struct Names {
    root: PathBuf,
    ignored: Ignored,
    /// The stored records, once they have been read: what is held back, and what is marked.
    stored: Option<(HeldBack, Paths)>,
    /// The record that counts in place of the stored one, while an import decides anew.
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

    /// Returns why the file with this path from that folder is private, if its path makes it so.
    pub fn reason(&mut self, name: &str) -> Result<Option<Reason>> {
        if is_other_version(name) {
            return Ok(Some(Reason::Backup));
        } else if folder::contains(name) {
            return Ok(Some(Reason::Folder));
        } else if name.split('/').any(|part| part.starts_with('.')) {
            return Ok(Some(Reason::Dot));
        }
        let (held_back, marked) = match &mut self.stored {
            Some(stored) => stored,
            unread => unread.insert((HeldBack::read(&self.root)?, marked::read(&self.root))),
        };
        let is_in = |paths: &Paths| {
            name.strip_prefix("src/").is_some_and(|file| paths.entry_for(file).is_some())
        };
        if is_in(&self.next.as_ref().unwrap_or(held_back).paths) {
            return Ok(Some(Reason::HeldBack));
        }
        // Our own rules for git follow from a decision, so they must not be its reason.
        let is_by_our_rules = is_in(&held_back.paths) || is_in(marked);
        Ok((!is_by_our_rules && self.ignored.has(name)?).then_some(Reason::Ignored))
    }

    /// Returns whether a file has no reason to be private, and does not go with a private page either.
    pub(crate) fn is_public(&mut self, name: &str) -> Result<bool> {
        let file = name.strip_prefix("src/").unwrap_or(name);
        Ok(self.reason(name)?.is_none()
            && self.stored.as_ref().is_some_and(|(_, marked)| marked.entry_for(file).is_none()))
    }

    /// Returns whether git ignores a file, whatever other reason it has to be private.
    pub fn is_ignored(&mut self, name: &str) -> Result<bool> {
        self.ignored.has(name)
    }
}
