//! The folder that mdBook takes for its source.
//!
//! mdBook copies every file of that folder into the site, so it never sees `src/`. It gets a SUMMARY.md
//! without pages, the pages from this preprocessor, and a copy of each file that the site may have.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fs, io};

use anyhow::{Context as _, Result, bail};
use front::project::{Project, clean};
use notes::dialects::{visible, without_html_comments};
use notes::document::Document;
use notes::page::Page;
use notes::problem::Problem;
use serde_json::Value;
use shell::{is_unfinished, update};
use snippets::run_buttons::FOLDER;
use walkdir::WalkDir;

use crate::index::public::site::Copies;
use crate::index::public::{doubts, says_it_is_private};
use crate::paths::beside;
use crate::steps::Files;

/// The folder of all stages, from the root of the notebook. Git ignores what builds write there.
const STAGES: &str = ".staged";
/// The stage of stock mdBook, which book.toml names. Its SUMMARY.md is committed.
pub(crate) const STOCK: &str = ".staged/mdbook";
const SUMMARY: &str = "SUMMARY.md";
/// Its text: only a separator, because other preprocessors may not expect a book without any item.
const NO_PAGES: &str = "---\n";

/// The file in the folder `bundles` that marks a site without solutions.
pub(super) const HIDING_MARK: &str = "solutions-hidden.txt";

/// Returns whether this site was built with hidden solutions.
pub fn hides_solutions(site: &Path) -> bool {
    site.join(FOLDER).join(HIDING_MARK).exists()
}

/// Creates the stage with this name, and returns its path from the root of the notebook.
pub fn create(project: &Project, name: &str) -> Result<String> {
    let stage = format!("{STAGES}/{name}");
    update(&project.root().join(&stage).join(SUMMARY), NO_PAGES).with_context(|| stage.clone())?;
    Ok(stage)
}

/// The stage of one build.
pub(super) struct Stage {
    folder: PathBuf,
    /// The files that it is to have, by their paths from there.
    files: Vec<(String, Contents)>,
}

enum Contents {
    CopyOf(PathBuf),
    Bytes(Vec<u8>),
}

impl Stage {
    /// Returns the stage that mdBook reads, given book.toml as its `config`.
    pub(super) fn of(project: &Project, config: &Value) -> Result<Self> {
        let source = clean(config["book"]["src"].as_str().unwrap_or("src").as_ref());
        if source.parent() != Some(Path::new(STAGES)) {
            bail!(
                "book.toml: mdBook would publish every file in {}: write `src = \"{STOCK}\"` under \
                 [book], and add \"src\" to `extra-watch-dirs`. Your pages stay in src/",
                source.display()
            );
        }
        Ok(Self { folder: project.root().join(source), files: Vec::new() })
    }

    /// Adds the `copies` of files below `src/`, and the files that the steps have `made`.
    pub(super) fn add(&mut self, copies: &Copies, made: Files) {
        let made_here = |name: &str| {
            let below = name.strip_prefix(FOLDER).and_then(|rest| rest.strip_prefix('/'));
            below.is_some_and(|name| made.contains_key(name))
        };
        let copies = copies.iter().filter(|(name, _)| !made_here(name));
        self.files
            .extend(copies.map(|(name, file)| (name.clone(), Contents::CopyOf(file.clone()))));
        let made = made.into_iter().map(|(name, bytes)| (format!("{FOLDER}/{name}"), bytes));
        self.files.extend(made.map(|(name, bytes)| (name, Contents::Bytes(bytes))));
    }

    /// Adds the owner's page for wrong addresses, which mdBook reads by itself, and returns it.
    pub(super) fn add_not_found(
        &mut self,
        project: &Project,
        config: &Value,
    ) -> Result<Option<Document>> {
        let name = config["output"]["html"]["input-404"].as_str().unwrap_or("404.md");
        let (name, file) = (beside("", name), project.src().join(name));
        let page = file.is_file().then(|| Page::read(project, &file)).transpose()?;
        let Some(page) = page.filter(|page| !says_it_is_private(&page.text)) else {
            return Ok(None);
        };
        Problem::refuse(&doubts::of_page(project, &page.document()))?;
        let shown = without_html_comments(&visible(&page.document()));
        self.files.push((name, Contents::Bytes(shown.text().into())));
        Ok(Some(shown))
    }

    /// Gives the folder exactly these files. Those that have not changed are left alone.
    pub(super) fn write(&self) -> Result<()> {
        // If this build fails, no other must find a file that is private now.
        self.remove_others().with_context(|| self.folder.display().to_string())?;
        for (name, contents) in &self.files {
            let file = self.folder.join(name);
            let written = match contents {
                Contents::CopyOf(original) => {
                    fs::read(original).and_then(|bytes| update(&file, bytes))
                }
                Contents::Bytes(bytes) => update(&file, bytes),
            };
            written.with_context(|| format!("cannot put {name} into {}", self.folder.display()))?;
        }
        Ok(())
    }

    fn remove_others(&self) -> io::Result<()> {
        let files: BTreeSet<_> = self.files.iter().map(|(name, _)| Path::new(name)).collect();
        let folders: BTreeSet<_> = files.iter().flat_map(|file| file.ancestors().skip(1)).collect();
        for entry in
            WalkDir::new(&self.folder).min_depth(1).contents_first(true).into_iter().flatten()
        {
            let path = entry.path();
            let name = path.strip_prefix(&self.folder).unwrap_or(path);
            // A folder's name may be private too.
            let is_folder = entry.file_type().is_dir();
            let wanted = if is_folder { &folders } else { &files };
            if wanted.contains(name) || name == Path::new(SUMMARY) || is_unfinished(path) {
                continue;
            }
            let removed = if is_folder { fs::remove_dir_all(path) } else { fs::remove_file(path) };
            // Another build with the same settings may have been quicker.
            removed.or_else(|error| if path.exists() { Err(error) } else { Ok(()) })?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;
    use serde_json::json;

    use super::*;

    #[test]
    fn a_stage_gets_exactly_the_files_of_the_last_build() {
        let old = ["SUMMARY.md", "diary/scan.png", "bundles/old.js", "a/b.png/c", "a/kept.png"];
        let old = old.map(|name| format!("{STOCK}/{name}"));
        let mut files: Vec<_> = old.iter().map(|name| (&**name, "old")).collect();
        files.push(("src/new.png", "new"));
        let fixture = Fixture::new(&files);
        let project = fixture.project();
        let mut stage = Stage::of(project, &json!({ "book": { "src": STOCK } })).unwrap();
        let copies = ["a/b.png", "a/kept.png", "bundles/made.js"];
        let copies = copies.map(|name| (name.into(), project.src().join("new.png")));
        stage.add(&copies.into(), Files::from([("made.js".into(), b"made".into())]));
        stage.write().unwrap();

        let entries = WalkDir::new(&stage.folder).min_depth(1).sort_by_file_name().into_iter();
        let found = entries.flatten().map(|entry| {
            let text = fs::read_to_string(entry.path()).unwrap_or_default();
            format!("{} {text}", entry.file_name().display())
        });
        assert_eq!(
            found.collect::<Vec<_>>(),
            ["SUMMARY.md old", "a ", "b.png new", "kept.png new", "bundles ", "made.js made"]
        );
    }

    #[test]
    fn no_other_folder_is_taken_for_a_stage() {
        let project = Project::at("nowhere".as_ref());
        for source in [json!(null), json!("src"), json!(".staged"), json!(".staged/../src")] {
            assert!(
                Stage::of(&project, &json!({ "book": { "src": source } })).is_err(),
                "{source}"
            );
        }
    }
}
