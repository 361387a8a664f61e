//! The map from each scenario, example, recording and compiled module to the sources that it runs.
//!
//! It tells apart only the *files of topics*: the algorithms, and the scenarios and lectures that import one. The rest of
//! the library is the *engine*, which counts for everything. `cargo book bless` derives the map from the code.

pub mod derive;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use front::project::Project;

/// The file of the map, from the root of the notebook.
pub const FILE: &str = "code/tools/pages/sources.txt";

/// The folder from which the paths in that file lead.
const LIBRARY: &str = "code/src/";

/// The folder of the recordings that tests write.
const GOLDEN: &str = "code/tests/golden/";

/// The key of all files of topics.
const TOPICS: &str = "topics";

/// Files, by their paths from the root of the notebook.
pub type Files = BTreeSet<String>;

/// Something that runs the library.
#[derive(Clone, Copy, Debug)]
pub enum Key<'a> {
    /// A scenario, by its name.
    Scenario(&'a str),
    /// An example of the course, by its name.
    Example(&'a str),
    /// A golden file, by its name without the extension. That of a lab stands for the lab, too.
    Recording(&'a str),
    /// The compiled `labs`, or the grader for `python`.
    Module(&'a str),
}

impl<'a> Key<'a> {
    /// Returns the key of a file from the root of the notebook, if it is a recording.
    pub fn of_file(file: &'a str) -> Option<Self> {
        Some(Self::Recording(file.strip_prefix(GOLDEN)?.rsplit_once('.')?.0))
    }
}

impl fmt::Display for Key<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Scenario(name) => write!(f, "scenario {name}"),
            Self::Example(name) => write!(f, "example {name}"),
            Self::Recording(name) => write!(f, "recording {name}"),
            Self::Module(name) => write!(f, "module {name}"),
        }
    }
}

/// The map. Whatever it does not list may run every file.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct SourceMap {
    /// For each key, its paths with blanks between them. A save reads only a few of these lists.
    lines: BTreeMap<String, String>,
}

impl SourceMap {
    /// Reads the file. Without one, the whole library counts as the engine.
    pub fn read(project: &Project) -> Self {
        let text = shell::read_text(project.root().join(FILE)).unwrap_or_default();
        let lines = text.lines().filter_map(|line| line.split_once(':'));
        Self { lines: lines.map(|(key, paths)| (key.to_owned(), paths.to_owned())).collect() }
    }

    /// Returns all files of topics.
    pub fn topics(&self) -> Files {
        self.listed(TOPICS).unwrap_or_default()
    }

    /// Returns the files of topics that something runs.
    pub(crate) fn used_by(&self, key: Key<'_>) -> Files {
        self.listed(&key.to_string()).unwrap_or_else(|| self.topics())
    }

    /// Returns the files of topics that something does not run.
    pub fn unused_by(&self, key: Key<'_>) -> Files {
        &self.topics() - &self.used_by(key)
    }

    /// Returns the names of the scenarios.
    pub fn scenarios(&self) -> impl Iterator<Item = &str> {
        self.lines.keys().filter_map(|key| key.strip_prefix("scenario "))
    }

    fn listed(&self, key: &str) -> Option<Files> {
        Some(
            self.lines
                .get(key)?
                .split_whitespace()
                .map(|path| format!("{LIBRARY}{path}"))
                .collect(),
        )
    }

    fn insert(&mut self, key: String, files: &Files) {
        let paths = files.iter().filter_map(|file| file.strip_prefix(LIBRARY));
        self.lines.insert(key, paths.flat_map(|path| [" ", path]).collect());
    }
}

impl fmt::Display for SourceMap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.lines.iter().try_for_each(|(key, paths)| writeln!(f, "{key}:{paths}"))
    }
}
