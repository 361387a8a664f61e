//! Paths of the notebook, and the programs that come with `cargo`.

use std::collections::BTreeSet;
use std::env;
use std::ffi::OsString;

use std::path::{Component, Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

pub use shell::{File, list_files};

/// A copy of the notebook on disk.
#[derive(Clone, Debug)]
pub struct Project {
    root: PathBuf,
    target: OnceLock<PathBuf>,
    left_out: BTreeSet<String>,
    added: Vec<String>,
}

impl Project {
    /// Finds the notebook to which this tool belongs, from any working directory.
    pub fn find() -> Result<Self, String> {
        // Cargo names the folder of the package that it runs. Without Cargo, the notebook is around the program or the user.
        let package = env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
        let places = [package, env::current_exe().ok(), env::current_dir().ok()];
        let mut folders = places.iter().flatten().flat_map(|place| place.ancestors());
        let root = folders.find(|folder| folder.join("code/tools/front/src/course.rs").is_file());
        match root {
            Some(root) if root.join("book.toml").is_file() => Ok(Self::at(root)),
            _ => {
                Err("there is no book.toml: start the tool as `cargo book` inside the notebook"
                    .into())
            }
        }
    }

    /// Creates the project with this root folder.
    pub fn at(root: &Path) -> Self {
        Self {
            root: root.to_path_buf(),
            target: OnceLock::new(),
            left_out: BTreeSet::new(),
            added: Vec::new(),
        }
    }

    /// Returns the notebook as if SUMMARY.md did not list these pages below `src/` either.
    pub fn without_pages(&self, mut left_out: BTreeSet<String>) -> Self {
        left_out.extend(self.left_out.iter().cloned());
        Self { left_out, ..self.clone() }
    }

    /// Returns those pages.
    pub fn left_out(&self) -> &BTreeSet<String> {
        &self.left_out
    }

    /// Returns the notebook as if SUMMARY.md ended with these pages below `src/`.
    pub fn with_pages(&self, added: Vec<String>) -> Self {
        Self { added, ..self.clone() }
    }

    /// Returns those pages.
    pub fn added(&self) -> &[String] {
        &self.added
    }

    /// Returns the folder with book.toml.
    pub fn root(&self) -> &Path {
        &self.root
    }

    /// Returns the folder of the notes.
    pub fn src(&self) -> PathBuf {
        self.root.join("src")
    }

    /// Returns the folder of the Rust workspace.
    pub fn code(&self) -> PathBuf {
        self.root.join("code")
    }

    /// Returns the folder of the scripts, styles and compiled modules that pages load.
    pub fn web(&self) -> PathBuf {
        self.code().join("web")
    }

    /// Returns cargo's target folder, in which the tools have their own folders, too.
    pub fn target(&self) -> PathBuf {
        let ask = || match shell::Folders::of(&mut self.cargo("metadata")) {
            Some(folders) => folders.target,
            None => self.code().join("target"),
        };
        self.target.get_or_init(ask).clone()
    }

    /// Returns the path relative to the root, with forward slashes.
    pub fn name_of(&self, path: &Path) -> String {
        let relative = path.strip_prefix(&self.root).unwrap_or(path);
        relative.display().to_string().replace('\\', "/")
    }

    /// Returns a command for this workspace, with the cargo that started this tool.
    pub fn cargo(&self, subcommand: &str) -> Command {
        let mut command = shell::cargo();
        command.arg(subcommand).arg("--manifest-path").arg(self.code().join("Cargo.toml"));
        command
    }

    /// Returns a command for the compiler that belongs to this cargo.
    pub fn rustc() -> Command {
        Command::new(env::var_os("RUSTC").unwrap_or_else(|| "rustc".into()))
    }

    /// Returns the rustdoc that belongs to this cargo.
    pub fn rustdoc() -> OsString {
        env::var_os("RUSTDOC").unwrap_or_else(|| "rustdoc".into())
    }
}

/// Returns whether a tool has filled this folder, as with a virtual environment, installed packages or a cache.
pub fn is_folder_of_a_tool(folder: &Path) -> bool {
    const NAMES: [&str; 3] = ["__pycache__", "node_modules", "site-packages"];
    // Cargo marks its build folders with the first, and Python and conda mark their environments with the others.
    const MARKS: [&str; 3] = ["CACHEDIR.TAG", "pyvenv.cfg", "conda-meta"];
    NAMES.iter().any(|name| folder.ends_with(name))
        || MARKS.iter().any(|mark| folder.join(mark).exists())
}

/// Removes `.` and `..` from a path, without looking at the file system.
pub fn clean(path: &Path) -> PathBuf {
    let mut cleaned = PathBuf::new();
    for component in path.components() {
        match component {
            Component::CurDir => {}
            Component::ParentDir => {
                cleaned.pop();
            }
            other => cleaned.push(other),
        }
    }
    cleaned
}
