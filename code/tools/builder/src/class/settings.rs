//! Everything besides the student's code on which a mark depends.

use super::fingerprint::fingerprint;
use super::source::{Language, Source, extension};
use std::num::NonZeroU32;
use std::path::Path;
use std::time::Duration;
use templates::Template;

/// The usual time limit for one submission.
const SECONDS: u32 = 600;
/// The sources of each grader, below the notebook's folder `code`.
const PYTHON: &[&str] = &["python/distsys", "python/submission.py", "tools/builder/src/class"];
const RUST: &[&str] =
    &["src", "catalogue", "grader", "common", "Cargo.lock", "tools/builder/src/class"];

pub(super) struct Settings {
    pub(super) template: &'static Template,
    pub(super) thorough: bool,
    pub(super) timeout: Duration,
    python_version: String,
    rust_version: String,
}

impl Settings {
    pub(super) fn new(
        code: &Path,
        template: &'static Template,
        thorough: bool,
        timeout: Option<NonZeroU32>,
    ) -> Self {
        let seconds = timeout.map_or(if thorough { 20 * SECONDS } else { SECONDS }, u32::from);
        let timeout = Duration::from_secs(seconds.into());
        let (python_version, rust_version) = (version(code, PYTHON), version(code, RUST));
        Settings { template, thorough, timeout, python_version, rust_version }
    }

    /// Returns a fingerprint that changes whenever the source has to be graded again.
    pub(super) fn key(&self, source: &Source) -> String {
        let version = match source.language {
            Language::Python => &self.python_version,
            Language::Rust => &self.rust_version,
        };
        let (project, seconds) = (self.template.name, self.timeout.as_secs());
        let mut inputs = format!("{project} {} {seconds} {version}", self.thorough);
        inputs.extend(source.files.iter().map(|(name, it)| format!(" {name} {}", fingerprint(it))));
        fingerprint(inputs)
    }
}

fn version(code: &Path, parts: &[&str]) -> String {
    let mut files = Vec::new();
    for part in parts {
        shell::list_files(&code.join(part), &mut files);
    }
    files.retain(|(path, ..)| !["pyc", "md"].contains(&&*extension(&path.to_string_lossy())));
    files.sort();
    let contents = files.iter().flat_map(|(path, ..)| std::fs::read(path));
    fingerprint(contents.map(fingerprint).collect::<String>())
}
