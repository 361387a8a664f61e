//! The files of the pages.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Error, Result, bail};
use front::course::listed_pages;
use front::project::Project;
use walkdir::WalkDir;

use crate::dialects::visible;
use crate::document::Document;
use crate::include::{Expanded, with_literal_hashes};
use crate::marks::Marks;

/// A page, read from disk.
#[derive(Debug)]
pub struct Page {
    /// The path from the root of the notebook: `src/introduction.md`.
    pub name: String,
    /// The file.
    pub path: PathBuf,
    /// The Markdown, with its includes not expanded.
    pub text: String,
}

impl Page {
    /// Reads the page at `path`.
    pub fn read(project: &Project, path: &Path) -> Result<Self> {
        let name = project.name_of(path);
        let text = shell::read_text(path).with_context(|| name.clone())?;
        // Each build reads all pages, and looking is much quicker than replacing.
        let has_returns = text.contains('\r');
        let text = if has_returns { text.replace("\r\n", "\n").replace('\r', "\n") } else { text };
        Ok(Self { name, path: path.to_path_buf(), text })
    }

    /// Reads the pages that SUMMARY.md lists, sorted by name. Other files are drafts, which are neither built nor checked.
    pub fn all(project: &Project) -> Result<Vec<Self>> {
        let mut paths: Vec<_> = listed_pages(project)
            .map_err(Error::msg)?
            .iter()
            .map(|page| project.src().join(page))
            .collect();
        paths.sort();
        paths.dedup();
        paths.iter().map(|path| Self::read(project, path)).collect()
    }

    /// Returns the path below `src/`.
    pub fn below_src(&self) -> &str {
        self.name.strip_prefix("src/").unwrap_or(&self.name)
    }

    /// Returns the model of the file by itself.
    pub fn document(&self) -> Document {
        Document::new(&self.name, &self.text)
    }

    /// Returns the model of the page with every include in its place, and with the [`Marks`] of imports.
    pub fn with_includes(&self, project: &Project) -> Document {
        let includes = Expanded::of(project, self);
        let mut text = includes.text();
        if !self.text.ends_with('\n') {
            text.pop();
        }
        let page = Document::with_includes(&self.name, text, includes);
        // mdBook hides no line in a block of another language, and would show the second `#` there.
        let page = with_literal_hashes(&page, |fence| fence.language() == "rust");
        // The decision on what is public reports a damaged record.
        match Marks::read(project) {
            Ok(marks) => marks.applied(&page),
            Err(_) => page,
        }
    }

    /// Returns the page with its includes, but without its front matter and comments. Only this part is ever run.
    pub fn shown(&self, project: &Project) -> Document {
        visible(&self.with_includes(project))
    }
}

/// Returns every file below `dir` whose name ends in `.extension`, in the order of their paths.
pub fn files_below(dir: &Path, extension: &str) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in WalkDir::new(dir).follow_links(true).sort_by_file_name() {
        // A broken link, such as an editor's lock file, counts as a file.
        let path = match entry {
            Ok(entry) if entry.file_type().is_dir() => continue,
            Ok(entry) => entry.into_path(),
            Err(error) => match error.path() {
                Some(link) if link.is_symlink() && !link.exists() => link.to_owned(),
                _ => bail!("{error}"),
            },
        };
        if path.extension().is_some_and(|found| found == extension) {
            files.push(path);
        }
    }
    Ok(files)
}

/// Returns the Rust files below `dir` without the tests: a folder `tests`, or a file `tests.rs`.
pub fn sources_below(dir: &Path) -> Result<Vec<PathBuf>> {
    let is_test = |file: &Path| file.iter().any(|name| name == "tests" || name == "tests.rs");
    let mut files = files_below(dir, "rs")?;
    files.retain(|file| !file.strip_prefix(dir).is_ok_and(is_test));
    Ok(files)
}
