//! The rules by which git ignores private files. They name these files, so they are never committed.

use std::collections::BTreeSet;
use std::fs;

use anyhow::{Context as _, Result};
use front::project::Project;
use shell::replace;

use super::git::{Rules, local_rules};
use super::history;
use crate::paths::composed;

/// The first line of the rules for what imports have held back.
pub(super) const OF_IMPORTS: &str =
    "# Held back by `cargo book import`, which writes these lines anew.";
/// The first line of the rules for all else.
pub(super) const OF_BUILDS: &str =
    "# Private by front matter, or made by tools. Each build writes these lines anew.";
/// The last line of both.
const END: &str = "# End of what is held back.";

/// Files below `src/`, and folders with a slash at their end.
#[derive(Clone, Debug, Default)]
pub struct Paths {
    all: BTreeSet<String>,
    /// The same, with composed accents.
    composed: BTreeSet<String>,
}

impl FromIterator<String> for Paths {
    fn from_iter<T: IntoIterator<Item = String>>(paths: T) -> Self {
        let mut all = Self::default();
        all.extend(paths);
        all
    }
}

impl Paths {
    /// Adds files and folders.
    pub fn extend(&mut self, paths: impl IntoIterator<Item = String>) {
        for path in paths {
            self.composed.insert(composed(&path));
            self.all.insert(path);
        }
    }

    /// Returns the files and folders.
    pub fn all(&self) -> &BTreeSet<String> {
        &self.all
    }

    /// Returns the entry that covers a file: the outermost folder around it, or else its own.
    pub fn entry_for(&self, file: &str) -> Option<&str> {
        let file = composed(file);
        let folders = file.match_indices('/').map(|(at, _)| &file[..=at]);
        folders.chain([&*file]).find_map(|path| self.composed.get(path)).map(String::as_str)
    }

    /// Makes git ignore those of these paths that no commit has, in place of the earlier rules with this `heading`.
    /// Returns the paths that it ignores.
    pub(super) fn tell_git(&self, project: &Project, heading: &str) -> Result<Self> {
        let file = project.src().join(".gitignore");
        let among_pages = Rules { file, start: String::new(), tree: String::new() };
        // Without a repository, only this file protects against a later `git init`.
        let Some(local) = local_rules(&project.src())? else {
            self.write(&among_pages, heading)?;
            return Ok(self.clone());
        };
        let safe = history::safe_to_ignore(&project.src(), self)?;
        safe.write(&local, heading)?;
        Self::default().write(&among_pages, heading)?;
        Ok(safe)
    }

    fn write(&self, Rules { file, start, tree }: &Rules, heading: &str) -> Result<()> {
        let is_among_pages = file.ends_with(".gitignore");
        let old = if file.exists() { shell::read_text(file)? } else { String::new() };
        // All work trees of a repository share one file.
        let beginning =
            if tree.is_empty() { heading.into() } else { format!("{heading} In {tree}.") };
        let mut rules = String::new();
        if !self.all.is_empty() {
            rules.extend([&beginning, "\n"]);
            rules.extend(is_among_pages.then_some("/.gitignore\n"));
            // Git composes the accents of names on macOS, but not those of its rules.
            rules
                .extend(self.all.union(&self.composed).map(|path| rule(&format!("{start}{path}"))));
            rules.extend([END, "\n"]);
            if old.contains(&rules) {
                return Ok(());
            }
        }
        let mut text = without_rules(&old, &|line| line == beginning);
        if !rules.is_empty() && !text.is_empty() && !text.ends_with('\n') {
            text.push('\n');
        }
        let written = match text + &rules {
            same if same == old => Ok(()),
            empty if empty.is_empty() && is_among_pages => fs::remove_file(file),
            text => replace(file, text),
        };
        written.with_context(|| file.display().to_string())
    }
}

/// Returns whether an import has had to write its rules into `src/.gitignore`.
pub fn has_rules_among_pages(project: &Project) -> bool {
    shell::read_text(project.src().join(".gitignore")).is_ok_and(|text| text.contains(OF_IMPORTS))
}

/// Returns the text of a file of rules without ours.
pub(super) fn without_our_rules(text: &str) -> String {
    without_rules(text, &|line| line.starts_with(OF_IMPORTS) || line.starts_with(OF_BUILDS))
}

/// Removes our rules from the line that `begins` them.
fn without_rules(text: &str, begins: &dyn Fn(&str) -> bool) -> String {
    let mut is_ours = false;
    let is_kept = |line: &&str| {
        is_ours |= begins(line.trim_end());
        let is_kept = !is_ours;
        is_ours &= line.trim_end() != END;
        is_kept
    };
    text.split_inclusive('\n').filter(is_kept).collect()
}

/// Returns the line that matches exactly this path.
fn rule(path: &str) -> String {
    let mut line = String::from("/");
    for letter in path.chars() {
        match letter {
            '\\' | '*' | '?' | '[' | ' ' => line.extend(['\\', letter]),
            // A rule cannot spell these.
            '\n' | '\r' | char::REPLACEMENT_CHARACTER => line.push('*'),
            _ => line.push(letter),
        }
    }
    line + "\n"
}
