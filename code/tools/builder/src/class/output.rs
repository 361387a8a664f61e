//! The folder of the results. Outside its cache, nothing is ever replaced except a table that is still as it was written.

use super::fingerprint::fingerprint;
use super::marks;
use anyhow::{Context, Result, ensure};
use scaffold::folders::absolute;
use std::fs::{self, File, TryLockError};
use std::io::{Read as _, Write as _};
use std::path::{Path, PathBuf};

/// The folder of the build and of unfinished work. It also identifies a folder of results.
const CACHE: &str = ".grading";

pub(super) struct Output {
    pub(super) folder: PathBuf,
    /// The file with a fingerprint of every table written. Its lock keeps a second grading out of the shared build.
    journal: File,
    /// The contents of the journal.
    written: String,
}

impl Output {
    /// Opens a folder outside the class that is new or empty, or has earlier results.
    pub(super) fn open(class: &Path, wanted: Option<&Path>) -> Result<Self> {
        let folder = wanted.map_or_else(|| Ok(beside(class)), absolute)?;
        let name = folder.display();
        let existing = folder.ancestors().find_map(|it| it.canonicalize().ok()).unwrap_or_default();
        ensure!(
            !existing.starts_with(class.canonicalize()?),
            "{name} is among the submissions: choose a folder beside them"
        );
        ensure!(
            is_usable(&folder),
            "there is something in {name} already, and nothing is overwritten: choose a new folder"
        );
        fs::create_dir_all(folder.join(CACHE)).with_context(|| format!("cannot create {name}"))?;
        let journal = folder.join(CACHE).join("tables.txt");
        let mut journal = File::options().create(true).read(true).append(true).open(journal)?;
        // Some network drives have no locks.
        if let Err(TryLockError::WouldBlock) = journal.try_lock() {
            println!("Waiting for another grading in {name} to end …");
            journal.lock()?;
        }
        let mut written = String::new();
        journal.read_to_string(&mut written)?;
        Ok(Output { folder, journal, written })
    }

    /// Keeps a table with these contents from being replaced in this run, even if an earlier run wrote it.
    pub(super) fn protect(&mut self, table: &[u8]) {
        self.written = self.written.replace(&fingerprint(table), "");
    }

    pub(super) fn cache(&self) -> PathBuf {
        self.folder.join(CACHE)
    }

    /// Returns the name of the folder that has the report on this grading, or is free for it.
    pub(super) fn report_folder(&self, student: &str, key: &str) -> String {
        let plain = student.chars().take(40).map(|c| if c.is_alphanumeric() { c } else { '_' });
        let name = format!("{}-{key:.12}", plain.collect::<String>().trim_matches('_'));
        first_numbered(name.trim_start_matches('-'), |it| {
            !self.folder.join(it).exists() || self.marks(it).is_some()
        })
    }

    /// Returns the marks of a finished grading.
    pub(super) fn marks(&self, report_folder: &str) -> Option<String> {
        fs::read_to_string(self.folder.join(report_folder).join(marks::FILE)).ok()
    }

    /// Moves a finished report into its place.
    pub(super) fn publish(&self, draft: &Path, report_folder: &str) -> Result<()> {
        let path = self.folder.join(report_folder);
        // Windows refuses until the last worker has left the folder.
        for _ in 0..50 {
            if fs::rename(draft, &path).is_ok() {
                return Ok(());
            }
            std::thread::sleep(std::time::Duration::from_millis(100));
        }
        fs::rename(draft, &path).with_context(|| format!("cannot create {}", path.display()))
    }

    /// Writes `NAME.csv`, or `NAME-2.csv` and so on if the teacher has edited it. Returns the path.
    pub(super) fn write_table(&mut self, name: &str, text: &str) -> Result<PathBuf> {
        let path_of = |name: &str| self.folder.join(format!("{name}.csv"));
        let name = first_numbered(name, |name| match fs::read(path_of(name)) {
            Ok(bytes) => self.written.contains(&journal_line(name, &bytes)),
            Err(_) => !path_of(name).exists(),
        });
        let (path, draft) = (path_of(&name), self.cache().join("table.csv"));
        let line = journal_line(&name, text.as_bytes());
        self.journal.write_all(line.as_bytes())?;
        self.written += &line;
        fs::write(&draft, text).and_then(|()| fs::rename(&draft, &path)).with_context(|| {
            format!("cannot write {}: if it is open, close it and grade again", path.display())
        })?;
        Ok(path)
    }
}

fn journal_line(name: &str, table: &[u8]) -> String {
    format!("{} {name}\n", fingerprint(table))
}

fn is_usable(folder: &Path) -> bool {
    folder.join(CACHE).is_dir()
        || fs::read_dir(folder).map_or(!folder.exists(), |it| it.count() == 0)
}

/// Returns the default folder for the results of a class.
fn beside(class: &Path) -> PathBuf {
    let name = if class.is_dir() { class.file_name() } else { class.file_stem() };
    let name = format!("{}-grades", name.unwrap_or_default().display());
    class.with_file_name(first_numbered(&name, |it| is_usable(&class.with_file_name(it))))
}

/// Returns the first of `NAME`, `NAME-2`, `NAME-3` and so on that fits.
fn first_numbered(name: &str, fits: impl Fn(&str) -> bool) -> String {
    let mut names = [name.into()].into_iter().chain((2..).map(|it| format!("{name}-{it}")));
    names.find(|it| fits(it)).unwrap_or_default()
}
