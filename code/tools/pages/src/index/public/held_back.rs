//! The record of what imports have held back, and the rules that keep it from git. Both name private files, so neither is
//! ever committed. A clone has neither the files nor the record.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use front::project::Project;
use serde_json::{Value, json};
use walkdir::WalkDir;

use super::git::{Rules, local_rules};
use crate::paths::{PRIVATE, PRIVATE_ATTACHMENTS, PRIVATE_RECORD, composed, with_slashes};

/// The lines around our rules.
const MARKS: [&str; 2] = [
    "# Held back by `cargo book import`, which writes these lines anew.",
    "# End of what is held back.",
];

/// What imports have held back. All paths are relative to `src/`.
#[derive(Clone, Debug, Default)]
pub struct HeldBack {
    /// The files, and the folders with a slash at their end.
    paths: BTreeSet<String>,
    /// The same, with composed accents.
    composed: BTreeSet<String>,
    /// The pages among them that `cargo book serve` shows.
    pub pages: BTreeSet<String>,
}

impl HeldBack {
    /// Reads the record of the notebook with this root.
    pub fn read(root: &Path) -> Result<Self> {
        let file = root.join(PRIVATE_RECORD);
        if !file.exists() {
            return Ok(Self::default());
        }
        let read = || {
            let record: Value = serde_json::from_str(&shell::read_text(&file)?)?;
            let list = |key: &str| serde_json::from_value::<BTreeSet<String>>(record[key].clone());
            let mut held_back = Self { pages: list("pages")?, ..Self::default() };
            held_back.extend(list("paths")?);
            anyhow::Ok(held_back)
        };
        read().with_context(|| {
            format!("{PRIVATE_RECORD} is damaged: delete it, and import your folders again")
        })
    }

    /// Returns whether the notebook has a record, which a clone has not.
    pub(crate) fn is_here(project: &Project) -> bool {
        project.root().join(PRIVATE_RECORD).exists()
    }

    /// Adds files, and folders with a slash at their end.
    pub fn extend(&mut self, paths: impl IntoIterator<Item = String>) {
        for path in paths {
            self.composed.insert(composed(&path));
            self.paths.insert(path);
        }
    }

    /// Returns the record without what it says of the contents of a folder.
    pub fn outside(&self, folder: &str) -> Self {
        let others = |all: &BTreeSet<String>| -> BTreeSet<String> {
            all.iter().filter(|path| !Path::new(path).starts_with(folder)).cloned().collect()
        };
        let mut rest = Self { pages: others(&self.pages), ..Self::default() };
        rest.extend(others(&self.paths));
        rest
    }

    /// Returns the entry that holds a file back: the outermost folder around it, or else its own.
    pub fn entry_for(&self, file: &str) -> Option<&str> {
        let file = composed(file);
        let folders = file.match_indices('/').map(|(at, _)| &file[..=at]);
        folders.chain([&*file]).find_map(|path| self.composed.get(path)).map(String::as_str)
    }

    /// Stores the record, and makes git ignore all that it names.
    pub fn write(&self, project: &Project) -> Result<()> {
        let record = json!({ "paths": self.paths, "pages": self.pages });
        write_private(project, PRIVATE_RECORD, &format!("{record:#}\n"))?;
        let among_pages = Rules {
            file: project.src().join(".gitignore"),
            start: String::new(),
            tree: String::new(),
        };
        // Stock mdBook publishes every file below `src/`. But without a repository, no other place protects a later one.
        match local_rules(&project.src())? {
            Some(local) => {
                self.write_rules(&local).and_then(|()| Self::default().write_rules(&among_pages))
            }
            None => self.write_rules(&among_pages),
        }
    }

    fn write_rules(&self, Rules { file, start, tree }: &Rules) -> Result<()> {
        let is_among_pages = file.ends_with(".gitignore");
        let old = if file.exists() { shell::read_text(file)? } else { String::new() };
        // All work trees of a repository share one file.
        let beginning =
            if tree.is_empty() { MARKS[0].into() } else { format!("{} In {tree}.", MARKS[0]) };
        let mut text = without_rules(&old, &|line| line == beginning);
        if !self.paths.is_empty() {
            text.extend((!text.is_empty() && !text.ends_with('\n')).then_some('\n'));
            text.extend([&beginning, "\n"]);
            text.extend(is_among_pages.then_some("/.gitignore\n"));
            // Git composes the accents of names on macOS, but not those of its rules.
            text.extend(
                self.paths.union(&self.composed).map(|path| rule(&format!("{start}{path}"))),
            );
            text.extend([MARKS[1], "\n"]);
        }
        let written = match &*text {
            same if same == old => Ok(()),
            "" if is_among_pages => fs::remove_file(file),
            _ => fs::create_dir_all(file.with_file_name("")).and_then(|()| fs::write(file, text)),
        };
        written.with_context(|| file.display().to_string())
    }

    /// Returns the files, and the folders with a slash at their end.
    pub fn paths(&self) -> &BTreeSet<String> {
        &self.paths
    }
}

/// Returns whether `src/.gitignore` has our rules, and so the names of private files.
pub fn has_rules_among_pages(project: &Project) -> bool {
    shell::read_text(project.src().join(".gitignore")).is_ok_and(|text| text.contains(MARKS[0]))
}

/// Returns the text of a file of rules without ours.
pub(super) fn without_our_rules(text: &str) -> String {
    without_rules(text, &|line| line.starts_with(MARKS[0]))
}

/// Removes our rules from the line that `begins` them.
fn without_rules(text: &str, begins: &dyn Fn(&str) -> bool) -> String {
    let mut is_ours = false;
    let is_kept = |line: &&str| {
        is_ours |= begins(line.trim_end());
        let is_kept = !is_ours;
        is_ours &= line.trim_end() != MARKS[1];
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

/// Makes the folder for the records that name private files, which git ignores.
pub fn make_private_folder(project: &Project) -> Result<()> {
    let folder = project.root().join(PRIVATE);
    fs::create_dir_all(&folder)
        .and_then(|()| fs::write(folder.join(".gitignore"), "*\n"))
        .context(PRIVATE)
}

/// Writes a file of that folder, which is named from the root of the notebook.
pub fn write_private(project: &Project, name: &str, text: &str) -> Result<()> {
    make_private_folder(project)?;
    fs::write(project.root().join(name), text).with_context(|| name.to_owned())
}

/// Returns the attachments of held-back pages that `src/` lacks, each by the path that it would have there and by its own.
pub fn private_attachments(project: &Project) -> Vec<(String, PathBuf)> {
    let folder = project.root().join(PRIVATE_ATTACHMENTS);
    let all = WalkDir::new(&folder).sort_by_file_name().into_iter().flatten();
    let named = all.filter(|entry| entry.file_type().is_file()).filter_map(|file| {
        Some((with_slashes(file.path().strip_prefix(&folder).ok()?), file.path().to_owned()))
    });
    named.filter(|(name, _)| !project.src().join(name).exists()).collect()
}
