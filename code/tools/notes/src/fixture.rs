//! Small notebooks on disk for the tests of the checks.

use std::env;
use std::fs;
use std::process;
use std::sync::atomic::{AtomicU32, Ordering};

use front::project::Project;

use crate::page::Page;

/// A notebook that is deleted at the end of its test.
pub struct Fixture(Project);

impl Fixture {
    /// Creates a notebook from these files, with paths relative to its root. Unless SUMMARY.md is among them, it
    /// lists all pages.
    pub fn new(files: &[(&str, &str)]) -> Self {
        static COUNT: AtomicU32 = AtomicU32::new(0);
        let number = COUNT.fetch_add(1, Ordering::Relaxed);
        let root = env::temp_dir().join(format!("notebook-{}-{number}", process::id()));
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
        Self(Project::at(&root))
    }

    /// Returns the paths of the notebook.
    pub fn project(&self) -> &Project {
        &self.0
    }

    /// Reads its pages.
    pub fn pages(&self) -> Vec<Page> {
        Page::all(&self.0).unwrap()
    }
}

impl Drop for Fixture {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(self.0.root());
    }
}
