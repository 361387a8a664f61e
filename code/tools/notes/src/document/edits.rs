//! Replacements in a text, and the way back from their result to the source.

use std::ops::Range;

use super::Document;
use crate::problem::Problem;

/// What is to change in a page. All offsets are those of the page before any of these edits.
#[derive(Default)]
pub struct Edits {
    replacements: Vec<(Range<usize>, String)>,
    appended: String,
    warnings: Vec<(usize, String)>,
    /// The files that the new text loads: their paths in the site's folder `bundles`, and their contents.
    pub files: Vec<(String, String)>,
}

/// The bytes of each replacement in an edited text, and the bytes of the source that it replaces.
pub(super) struct Replaced(Vec<(Range<usize>, Range<usize>)>);

impl Edits {
    /// Replaces some bytes. Of two edits that overlap, the one that begins first counts, or else the earlier one.
    pub fn replace(&mut self, bytes: Range<usize>, new: impl Into<String>) {
        self.replacements.push((bytes, new.into()));
    }

    /// Inserts text before the byte `at`.
    pub fn insert(&mut self, at: usize, new: impl Into<String>) {
        self.replace(at..at, new);
    }

    /// Adds text to the end of the page.
    pub fn append(&mut self, new: &str) {
        self.appended += new;
    }

    /// Reports a mistake at the byte `at`.
    pub fn warn(&mut self, at: usize, what: impl Into<String>) {
        self.warnings.push((at, what.into()));
    }

    /// Adds further edits of the same page.
    pub fn add(&mut self, more: Self) {
        self.replacements.extend(more.replacements);
        self.appended += &more.appended;
        self.warnings.extend(more.warnings);
        self.files.extend(more.files);
    }

    /// Returns the warnings with their files and lines, in the order of the page.
    pub fn problems(&self, page: &Document) -> Vec<Problem> {
        let mut warnings = self.warnings.clone();
        warnings.sort_by_key(|(at, _)| *at);
        warnings.iter().map(|(at, what)| page.problem(*at, what)).collect()
    }

    /// Returns the offsets at which replacements begin.
    pub fn starts(&self) -> impl Iterator<Item = usize> {
        self.replacements.iter().map(|(bytes, _)| bytes.start)
    }

    /// Returns the edited text, unless there is no edit.
    pub(super) fn applied(&self, source: &str) -> Option<(String, Replaced)> {
        if self.replacements.is_empty() && self.appended.is_empty() {
            return None;
        }
        let mut sorted = Vec::from_iter(&self.replacements);
        sorted.sort_by_key(|(bytes, _)| (bytes.start, !bytes.is_empty()));
        let end = (source.len()..source.len(), self.appended.clone());
        let (mut text, mut replaced, mut at) = (String::new(), Vec::new(), 0);
        for (bytes, new) in sorted.into_iter().chain([&end]) {
            if let Some(kept) = source.get(at..bytes.start) {
                text.extend([kept, new]);
                at = bytes.end;
                replaced.push((text.len() - new.len()..text.len(), bytes.clone()));
            }
        }
        Some((text, Replaced(replaced)))
    }
}

impl Replaced {
    /// Returns the bytes of the source from which these bytes of the text were made.
    pub(super) fn source_of(&self, bytes: &Range<usize>) -> Range<usize> {
        let last_before =
            |at: usize| self.0[..self.0.partition_point(|(new, _)| new.start < at)].last();
        let start = match last_before(bytes.start + 1) {
            Some((new, old)) if bytes.start < new.end => old.start,
            Some((new, old)) => old.end + (bytes.start - new.end),
            None => bytes.start,
        };
        let end = match last_before(bytes.end) {
            Some((new, old)) => old.end + bytes.end.saturating_sub(new.end),
            None => bytes.end,
        };
        start..end
    }
}
