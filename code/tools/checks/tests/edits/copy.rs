//! A notebook in which a test edits files and types commands.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::sync::Mutex;

use front::project::{Project, list_files};
use tempfile::TempDir;

use crate::small;

/// All whole copies share one target folder, so their tests take turns.
pub(crate) static TURN: Mutex<()> = Mutex::new(());

/// How much of the real notebook a copy has.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Size {
    /// All of it, so that it compiles its own tools.
    Whole,
    /// No lesson and no workspace, so that it needs the real notebook's tools.
    Small,
}

pub(crate) struct Copy {
    project: Project,
    size: Size,
    /// The folder around the notebook, which has room for such folders as `../my-notes`.
    _folder: TempDir,
}

impl Copy {
    /// Copies the whole notebook.
    pub(crate) fn new() -> Self {
        Self::with(Size::Whole, files(&Project::find().unwrap()))
    }

    /// Creates a notebook with these files.
    pub(crate) fn with(size: Size, files: BTreeMap<String, Vec<u8>>) -> Self {
        let folder = tempfile::Builder::new().prefix("owner-").tempdir().unwrap();
        let project = Project::at(&folder.path().join("notebook"));
        let copy = Self { project, size, _folder: folder };
        for (name, bytes) in files {
            fs::create_dir_all(copy.path(&name).with_file_name("")).unwrap();
            fs::write(copy.path(&name), bytes).unwrap();
        }
        copy
    }

    pub(crate) fn project(&self) -> &Project {
        &self.project
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.project.root().join(name)
    }

    /// Returns the folder that `cargo book build` fills.
    pub(crate) fn site(&self) -> PathBuf {
        match self.size {
            Size::Whole => target().join("book"),
            Size::Small => self.path("code/target/book"),
        }
    }

    pub(crate) fn edit(&self, name: &str, edit: impl FnOnce(String) -> String) {
        let text = fs::read_to_string(self.path(name)).unwrap_or_default();
        fs::create_dir_all(self.path(name).with_file_name("")).unwrap();
        fs::write(self.path(name), edit(text)).unwrap();
    }

    /// Returns `cargo` with these arguments, in a folder of the copy.
    pub(crate) fn cargo(&self, folder: &str, arguments: &str) -> Command {
        let mut cargo = Command::new(env!("CARGO"));
        cargo.args(arguments.split(' ')).current_dir(self.path(folder));
        cargo.env("CARGO_TARGET_DIR", target()).env("DISTSYS_PYODIDE", "none");
        cargo
    }

    /// Types `cargo book …`, expects this exit status, and returns the output.
    pub(crate) fn book(&self, arguments: &str, status: i32) -> String {
        self.type_in(&format!("book {arguments}"), status)
    }

    /// Types `cargo …` at the root, expects this exit status, and returns the output.
    pub(crate) fn type_in(&self, arguments: &str, status: i32) -> String {
        output_of(self.cargo("", arguments), status)
    }

    /// Types a line of the manual at the root, expects it to succeed, and returns the output.
    pub(crate) fn enter(&self, line: &str) -> String {
        match self.size {
            Size::Whole => self.type_in(line.strip_prefix("cargo ").expect(line), 0),
            Size::Small => output_of(small::command(self, line), 0),
        }
    }
}

fn output_of(mut command: Command, status: i32) -> String {
    let output = command.output().unwrap();
    let said = String::from_utf8_lossy(&[output.stderr, output.stdout].concat()).into_owned();
    assert_eq!(output.status.code(), Some(status), "{command:?}:\n{said}");
    said
}

pub(crate) fn target() -> PathBuf {
    Project::find().unwrap().target().join("owner")
}

/// Returns the course's files, without those that every build writes.
pub(crate) fn files(project: &Project) -> BTreeMap<String, Vec<u8>> {
    let parts =
        ".cargo .staged/mdbook/SUMMARY.md LICENSE-APACHE LICENSE-CC-BY-SA LICENSE-MIT README.md";
    files_in(project, parts.split(' ').chain(["book.toml", "code", "src"]))
}

/// Like [`files`], but only for these files and folders.
pub(crate) fn files_in<'a>(
    project: &Project,
    parts: impl IntoIterator<Item = &'a str>,
) -> BTreeMap<String, Vec<u8>> {
    let mut files = Vec::new();
    for part in parts {
        list_files(&project.root().join(part), &mut files);
    }
    let files = files.iter().map(|(path, ..)| (project.name_of(path), fs::read(path).unwrap()));
    files.filter(|(name, _)| !name.ends_with("head.hbs")).collect()
}
