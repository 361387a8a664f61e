//! Notices changes of files by polling, which works the same on every system and file system.

use std::path::{Path, PathBuf};
use std::thread::sleep;
use std::time::{Duration, Instant};

use shell::{File, list_files};

/// The source files below some paths at one moment, with their times and lengths.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    roots: Vec<PathBuf>,
    ignored: Vec<PathBuf>,
    files: Vec<File>,
}

impl Snapshot {
    /// The interval between two snapshots. One of the whole notebook costs about 15 ms of processor time.
    pub const INTERVAL: Duration = Duration::from_millis(500);

    /// Scans these files and folders, except for hidden files and build results.
    pub fn of(roots: Vec<PathBuf>) -> Self {
        let mut files = Vec::new();
        roots.iter().for_each(|root| list_files(root, &mut files));
        files.sort();
        Self { roots, ignored: Vec::new(), files }
    }

    /// Leaves a file out of this snapshot, and out of those that follow from it.
    #[must_use]
    pub fn without(mut self, file: PathBuf) -> Self {
        self.files.retain(|(path, ..)| *path != file);
        self.ignored.push(file);
        self
    }

    /// Scans the same paths again.
    pub fn again(&self) -> Self {
        self.ignored.iter().cloned().fold(Self::of(self.roots.clone()), Self::without)
    }

    /// The interval at which the pages are looked at. A writer waits for these, and they are few.
    pub const GLANCE: Duration = Duration::from_millis(100);

    /// Waits until the files differ from this snapshot, and returns their new state.
    pub fn after_change(&self) -> Self {
        loop {
            let start = Instant::now();
            while start.elapsed() < Self::INTERVAL && !self.has_edited_page() {
                sleep(Self::GLANCE);
            }
            // An editor may empty a file before it writes it.
            sleep(Self::GLANCE / 4);
            let now = self.again();
            if now != *self {
                return now;
            }
        }
    }

    /// Returns whether one of the Markdown files has been saved since this snapshot.
    pub fn has_edited_page(&self) -> bool {
        let mut pages = self
            .files
            .iter()
            .filter(|(path, ..)| path.as_os_str().as_encoded_bytes().ends_with(b".md"));
        pages.any(|(path, date, _)| path.metadata().is_ok_and(|now| now.modified().ok() != *date))
    }

    /// Returns the files and folders that it was made of.
    pub fn roots(&self) -> &[PathBuf] {
        &self.roots
    }

    /// Returns the paths of all files.
    pub fn paths(&self) -> impl Iterator<Item = &Path> {
        self.files.iter().map(|(path, ..)| path.as_path())
    }

    /// Returns the files that were added, edited or removed between this snapshot and a later one.
    pub fn changes<'a>(&'a self, later: &'a Self) -> Vec<&'a Path> {
        let only_in = |one: &'a Self, other: &'a Self| {
            let files = one.files.iter().filter(|file| other.files.binary_search(file).is_err());
            files.map(|(path, ..)| path.as_path())
        };
        let mut paths: Vec<_> = only_in(self, later).chain(only_in(later, self)).collect();
        paths.sort();
        paths.dedup();
        paths
    }
}
