//! The words that imports have added to blocks of Rust. They are in a record and not in the pages, so that no page is
//! changed and the next import keeps them.
//!
//! A line `edition2021 * FOLDER` is for all Rust in a folder below `src/`, and a line `ignore HASH FOLDER` is for the
//! blocks there that have exactly this code.

use std::io::ErrorKind;
use std::path::Path;

use anyhow::{Context as _, Result, bail};
use front::project::Project;
use shell::update;

use crate::document::{Document, Edits, Fence};
use stamp::sha256;

/// The record, from the root of the notebook.
pub const FILE: &str = "own/rust-blocks.txt";
/// The words that make a block Rust.
const OF_RUST: [&str; 4] = ["rust", "should_panic", "no_run", "compile_fail"];
/// The hash that stands for any code.
const ANY: &str = "*";

/// The lines of the record.
pub struct Marks(Vec<Mark>);

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Mark {
    folder: String,
    word: String,
    hash: String,
}

impl Marks {
    /// Reads the record.
    pub fn read(project: &Project) -> Result<Self> {
        let text = match shell::read_text(project.root().join(FILE)) {
            Err(error) if error.kind() == ErrorKind::NotFound => String::new(),
            text => text.context(FILE)?,
        };
        let mut marks = Vec::new();
        for line in text.lines().filter(|line| !line.trim().is_empty()) {
            let [word, hash, folder] = line.splitn(3, ' ').collect::<Vec<_>>()[..] else {
                bail!("{FILE} is damaged: restore it or delete it");
            };
            marks.push(Mark { folder: folder.into(), word: word.into(), hash: hash.into() });
        }
        Ok(Self(marks))
    }

    /// Stores the record. A notebook that has never had a mark gets no file.
    pub fn write(mut self, project: &Project) -> Result<()> {
        let file = project.root().join(FILE);
        if self.0.is_empty() && !file.exists() {
            return Ok(());
        }
        self.0.sort();
        self.0.dedup();
        let line = |Mark { folder, word, hash }: &Mark| format!("{word} {hash} {folder}\n");
        update(&file, self.0.iter().map(line).collect::<String>()).context(FILE)
    }

    /// Gives the Rust in a folder this edition, or else that of the notebook.
    pub fn set_edition(&mut self, folder: &str, edition: Option<&str>) {
        self.0.retain(|mark| mark.folder != folder || mark.hash != ANY);
        if let Some(edition) = edition {
            let word = format!("edition{edition}");
            self.0.push(Mark { folder: folder.into(), word, hash: ANY.into() });
        }
    }

    /// Marks exactly the blocks of a folder that have one of these `codes` as `ignore`.
    pub fn set_ignored(&mut self, folder: &str, codes: &[String]) {
        self.0.retain(|mark| mark.folder != folder || mark.hash == ANY);
        for code in codes {
            self.0.push(Mark { folder: folder.into(), word: "ignore".into(), hash: hash(code) });
        }
    }

    /// Returns a page with the words after its fences. No line moves.
    pub(crate) fn applied(mut self, page: &Document) -> Document {
        self.0.retain(|mark| Path::new(page.below_src()).starts_with(&mark.folder));
        // Most pages have no marks, and need not be parsed.
        if self.0.is_empty() {
            return page.clone();
        }
        let mut edits = Edits::default();
        for fence in page.fences().iter().filter(|it| OF_RUST.iter().any(|word| it.says(word))) {
            let opening = page.text()[fence.bytes.clone()].lines().next().unwrap_or_default();
            let hash = hash(&fence.code);
            for mark in self.0.iter().filter(|mark| mark.is_for(fence, &hash)) {
                let end = fence.bytes.start + opening.trim_end().len();
                edits.insert(end, format!(",{}", mark.word));
            }
        }
        page.edited(&edits)
    }
}

impl Mark {
    /// A block that names an edition keeps it.
    fn is_for(&self, fence: &Fence, hash: &str) -> bool {
        self.hash == hash || self.hash == ANY && !fence.info.contains("edition")
    }
}

fn hash(code: &str) -> String {
    sha256(code, 16)
}
