//! A copy of the real notebook, in which a test edits files and types commands.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::sync::Mutex;

use front::project::{Project, list_files};
use notes::fixture::Fixture;

/// All copies share one target folder, so their tests take turns.
pub(crate) static TURN: Mutex<()> = Mutex::new(());

pub(crate) struct Copy(pub(crate) Fixture);

impl Copy {
    pub(crate) fn new() -> Self {
        let (real, copy) = (Project::find().unwrap(), Self(Fixture::new(&[])));
        for (name, bytes) in files(&real) {
            fs::create_dir_all(copy.path(&name).with_file_name("")).unwrap();
            fs::write(copy.path(&name), bytes).unwrap();
        }
        copy
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.0.project().root().join(name)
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
        let output = self.cargo("", arguments).output().unwrap();
        let said = String::from_utf8_lossy(&[output.stderr, output.stdout].concat()).into_owned();
        assert_eq!(output.status.code(), Some(status), "cargo {arguments}:\n{said}");
        said
    }
}

pub(crate) fn target() -> PathBuf {
    Project::find().unwrap().target().join("owner")
}

/// Returns the course's files, without those that every build writes.
pub(crate) fn files(project: &Project) -> BTreeMap<String, Vec<u8>> {
    let mut files = Vec::new();
    let parts =
        ".cargo .staged/mdbook/SUMMARY.md LICENSE-APACHE LICENSE-CC-BY-SA LICENSE-MIT README.md";
    for part in parts.split(' ').chain(["book.toml", "code", "src"]) {
        list_files(&project.root().join(part), &mut files);
    }
    let files = files.iter().map(|(path, ..)| (project.name_of(path), fs::read(path).unwrap()));
    files.filter(|(name, _)| !name.ends_with("head.hbs")).collect()
}
