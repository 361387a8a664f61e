//! The mdBooks in an imported folder: which pages they list, under which titles, and in which edition of Rust.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, anyhow};
use front::course::{Item, contents, listed_pages};
use front::project::{Project, clean};
use tempfile::TempDir;

use super::{files_below, key};

/// A book. Its paths lead from the imported folder.
pub(super) struct Book {
    /// The folder with its book.toml, or the imported folder if that is inside the book.
    pub(super) root: String,
    /// The folder with its SUMMARY.md.
    src: String,
    pub(super) title: Option<String>,
    pub(super) edition: Option<String>,
    /// The pages that its SUMMARY.md lists, by their paths from there.
    listed: BTreeSet<String>,
    /// A notebook with only that file, so that it is read exactly as ours is.
    stand_in: TempDir,
}

/// Returns the books in a folder.
pub(super) fn find(from: &Path) -> Result<Vec<Book>> {
    let mut books = Vec::new();
    for file in files_below(from, &mut Vec::new())? {
        if Path::new(&file).ends_with("SUMMARY.md") {
            books.extend(Book::of(from, &from.join(file))?);
        }
    }
    Ok(books)
}

impl Book {
    /// Reads the book that has this `summary`, unless the nearest book.toml names another folder.
    fn of(from: &Path, summary: &Path) -> Result<Option<Self>> {
        let Some(root) = summary.ancestors().find(|it| it.join("book.toml").is_file()) else {
            return Ok(None);
        };
        let file = root.join("book.toml");
        let name = || file.display().to_string();
        let settings: toml::Table =
            shell::read_text(&file).with_context(name)?.parse().with_context(name)?;
        let text = |table, key| Some(settings.get(table)?.get(key)?.as_str()?.to_owned());
        let src = clean(&root.join(text("book", "src").unwrap_or("src".into())));
        if summary.parent() != Some(&src) {
            return Ok(None);
        }
        let stand_in = tempfile::tempdir().context("cannot make a temporary folder")?;
        let project = Project::at(stand_in.path());
        fs::create_dir(project.src())?;
        fs::copy(summary, project.src().join("SUMMARY.md"))?;
        let listed = listed_pages(&project).map_err(|error| {
            anyhow!(error.replacen("src/SUMMARY.md", &summary.display().to_string(), 1))
        })?;
        let below = |path: &Path| path.strip_prefix(from).map_or_default(key);
        Ok(Some(Self {
            root: below(root),
            src: below(&src),
            title: text("book", "title").filter(|title| !title.trim().is_empty()),
            edition: text("rust", "edition"),
            listed: listed.into_iter().collect(),
            stand_in,
        }))
    }

    /// Returns whether a page is in the book's source folder, but not in its SUMMARY.md.
    pub(super) fn leaves_out(&self, page: &str) -> bool {
        Path::new(page).strip_prefix(&self.src).is_ok_and(|it| !self.listed.contains(&key(it)))
    }

    /// Returns the path of a page that its SUMMARY.md names.
    pub(super) fn path_of(&self, page: &str) -> String {
        key(&Path::new(&self.src).join(page))
    }

    /// Returns its table of contents with only the `public` pages, and without the titles of the others.
    pub(super) fn contents(&self, public: &BTreeSet<&str>) -> Result<Vec<Item>> {
        let others = self.listed.iter().filter(|page| !public.contains(&*self.path_of(page)));
        let project = Project::at(self.stand_in.path()).without_pages(others.cloned().collect());
        contents(&project).map_err(anyhow::Error::msg)
    }
}
