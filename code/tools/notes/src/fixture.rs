//! Small notebooks on disk for the tests of the checks.

use std::fs;

use front::project::Project;
use tempfile::TempDir;

use crate::page::Page;

/// A notebook that is deleted at the end of its test.
pub struct Fixture {
    project: Project,
    _folder: TempDir,
}

impl Fixture {
    /// Creates a notebook from these files, with paths relative to its root. Unless SUMMARY.md is among them, it
    /// lists all pages.
    pub fn new(files: &[(&str, &str)]) -> Self {
        let folder = tempfile::Builder::new().prefix("notebook-").tempdir().unwrap();
        let root = folder.path();
        for (name, text) in files {
            let path = root.join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        // Every notebook has these.
        fs::create_dir_all(root.join("src")).unwrap();
        fs::create_dir_all(root.join("code/examples")).unwrap();
        if !root.join("src/SUMMARY.md").exists() {
            let pages = files.iter().filter_map(|(name, _)| name.strip_prefix("src/"));
            let pages = pages.filter(|page| page.ends_with(".md"));
            let summary: String = pages.map(|page| format!("- [{page}]({page})\n")).collect();
            fs::write(root.join("src/SUMMARY.md"), summary).unwrap();
        }
        Self { project: Project::at(root), _folder: folder }
    }

    /// Returns the paths of the notebook.
    pub fn project(&self) -> &Project {
        &self.project
    }

    /// Reads its pages.
    pub fn pages(&self) -> Vec<Page> {
        Page::all(&self.project).unwrap()
    }
}
