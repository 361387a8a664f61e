//! The files that a result has read.

use std::collections::BTreeMap;
use std::fs::File;
use std::hash::{DefaultHasher, Hasher as _};
use std::io::{BufRead as _, BufReader};
use std::path::Path;

use crate::Kept;

/// The hash of each file's content, by the file's path. A file that cannot be read has none.
#[derive(Debug, Default, PartialEq, Eq, Hash)]
pub struct Contents(pub BTreeMap<String, Option<String>>);

impl Contents {
    /// Reads these files.
    pub fn of<'a>(files: impl IntoIterator<Item = &'a Path>) -> Self {
        let mut contents = Self::default();
        files.into_iter().for_each(|file| contents.add(file));
        contents
    }

    /// Reads a further file.
    pub fn add(&mut self, file: &Path) {
        self.0.insert(file.display().to_string(), hash_of_file(file));
    }

    /// Returns whether a file has the same content here as in an `earlier` reading.
    pub fn agrees_on(&self, file: &Path, earlier: &Self) -> bool {
        let name = file.display().to_string();
        self.0.get(&name) == earlier.0.get(&name)
    }
}

impl Kept for Contents {
    fn write(&self, text: &mut String) {
        self.0.write(text);
    }

    fn read(text: &mut &str) -> Option<Self> {
        Kept::read(text).map(Self)
    }
}

/// Hashes a file in pieces, because an attachment may be a video. Returns `None` if it cannot be read.
pub fn hash_of_file(path: &Path) -> Option<String> {
    let mut file = BufReader::with_capacity(1 << 16, File::open(path).ok()?);
    let mut hasher = DefaultHasher::new();
    while !file.fill_buf().ok()?.is_empty() {
        hasher.write(file.buffer());
        file.consume(file.buffer().len());
    }
    Some(format!("{:016x}", hasher.finish()))
}
