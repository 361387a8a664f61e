//! A program of an exercise.

use std::path::{Path, PathBuf};

use super::folder_of;

/// The file that makes a folder a Cargo package.
pub(super) const MANIFEST: &str = "Cargo.toml";
/// The file with which the Python in a folder begins.
const MAIN: &str = "main.py";
/// The file with which a package's program begins, unless its manifest says otherwise.
const MAIN_OF_A_PACKAGE: &str = "src/main.rs";

/// A program. All its paths are whole.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Program {
    /// A file of Python.
    Python(PathBuf),
    /// A program of a Cargo package.
    Cargo {
        /// The folder with the manifest.
        package: PathBuf,
        /// The file with its `main`. If this is the manifest, the program is the one that `cargo run` would choose.
        main: PathBuf,
    },
}

impl Program {
    /// Returns the program for which a folder stands, if it has a `main.py` or a `Cargo.toml`.
    pub(super) fn in_folder(folder: &Path) -> Option<Self> {
        [MAIN, MANIFEST].iter().find_map(|name| Self::at(&folder.join(name)))
    }

    /// Returns the program that begins with a file: Python, a manifest, or Rust in a package.
    pub(super) fn at(file: &Path) -> Option<Self> {
        if !is_source(file) || !file.is_file() {
            return None;
        }
        if is_python(file) {
            return Some(Self::Python(file.into()));
        }
        let package = file.ancestors().find(|folder| folder.join(MANIFEST).is_file())?;
        let usual = package.join(MAIN_OF_A_PACKAGE);
        let is_only_program = usual.is_file() && !package.join("src/bin").exists();
        let main = if file.ends_with(MANIFEST) && is_only_program { usual } else { file.into() };
        Some(Self::Cargo { package: package.into(), main })
    }

    /// Returns the file with which it begins.
    pub fn file(&self) -> &Path {
        match self {
            Self::Python(file) | Self::Cargo { main: file, .. } => file,
        }
    }

    /// Returns the folder in which it runs.
    pub fn folder(&self) -> &Path {
        match self {
            Self::Python(file) => folder_of(file),
            Self::Cargo { package, .. } => package,
        }
    }

    /// Returns whether it is the program that the path of its folder names.
    pub(crate) fn stands_for_folder(&self) -> bool {
        Self::in_folder(self.folder()).as_ref() == Some(self)
    }

    /// Returns the shortest path that names it: its folder if that stands for it and is a package, and else its file.
    pub fn path(&self) -> &Path {
        match self {
            Self::Cargo { package, .. } if self.stands_for_folder() => package,
            _ => self.file(),
        }
    }
}

/// Returns whether a file is source code, by its name: Python, Rust or a Cargo manifest.
pub fn is_source(file: &Path) -> bool {
    is_python(file) || is_rust(file) || file.ends_with(MANIFEST)
}

pub(super) fn is_python(file: &Path) -> bool {
    file.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("py"))
}

pub(super) fn is_rust(file: &Path) -> bool {
    file.extension().is_some_and(|ending| ending == "rs")
}
