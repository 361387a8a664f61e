//! Type-checks programs against the crates of the shared build, so that no library is compiled
//! again.

use std::fmt::Write as _;

use snippets::externs::{self, Externs};
use tempfile::TempDir;

use super::*;

/// Fails to compile if a program's `main` returns something that `main` may not return.
const STARTS_MAIN: &str = "fn starts_main() { std::process::Termination::report(main()); }";

/// The compiler's arguments for today's crates, one on each line.
static CRATES: LazyLock<String> = LazyLock::new(|| {
    // The build of the tests has compiled all these libraries, so Cargo only says where they are.
    let targets = [&externs::LIBRARY[..], &["--lib"]].concat();
    let artifacts = externs::compile(&NOW, &targets).unwrap();
    let mut crates = Externs::of(&NOW, &artifacts).unwrap();
    for name in ["grader", "live", "my_code", "net"] {
        crates = crates.with(name, &artifacts).unwrap();
    }
    crates.arguments().join("\n")
});

/// Returns the compiler's errors, if the crate with this root does not compile with today's crates.
pub(super) fn errors_of(root: &Path, variables: &[(String, String)]) -> Option<String> {
    let folder = tempfile::tempdir().unwrap();
    // The arguments are too long for a command on Windows.
    fs::write(folder.path().join("crates"), &*CRATES).unwrap();
    let mut rustc = Project::rustc();
    rustc.current_dir(&folder).envs(variables.iter().cloned()).arg(root).arg("@crates");
    rustc.args(["--edition=2024", "--emit=metadata", "--cap-lints=allow", "--error-format=short"]);
    let output = rustc.output().unwrap();
    (!output.status.success()).then(|| String::from_utf8_lossy(&output.stderr).into_owned())
}

/// Crates that are checked as the modules of one program, because the compiler takes longer to
/// start than to check most of them. Only their root files may have paths that begin with `crate`.
pub(super) struct Batch {
    folder: TempDir,
    /// The file of each module.
    files: Vec<PathBuf>,
}

impl Batch {
    pub(super) fn new() -> Self {
        Self { folder: tempfile::tempdir().unwrap(), files: Vec::new() }
    }

    /// Returns a temporary folder for the sources.
    pub(super) fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Adds the library with this root, and returns the path by which other modules can import it.
    pub(super) fn add_library(&mut self, root: &Path) -> String {
        self.add(root, "")
    }

    /// Adds the program with this root, which also gets these `imports`.
    pub(super) fn add_program(&mut self, root: &Path, imports: &str) {
        self.add(root, &format!("{imports}\n{STARTS_MAIN}"));
    }

    fn add(&mut self, root: &Path, further_items: &str) -> String {
        let module = format!("crate::crate_{}", self.files.len());
        let code = fs::read_to_string(root).unwrap().replace("crate::", &format!("{module}::"));
        // The root itself stays as it is, because it may be a module of another program.
        let file = root.with_extension("module.rs");
        fs::write(&file, format!("{code}\n{further_items}\n")).unwrap();
        self.files.push(file);
        module
    }

    /// Asserts that all crates compile, with these environment variables.
    pub(super) fn assert_compiles(&self, variables: &[(String, String)]) {
        let mut code = "fn main() {}\n".to_owned();
        for (number, file) in self.files.iter().enumerate() {
            writeln!(code, "#[path = {file:?}] mod crate_{number};").unwrap();
        }
        let root = self.folder().join("batch.rs");
        fs::write(&root, code).unwrap();
        if let Some(errors) = errors_of(&root, variables) {
            panic!("{errors}");
        }
    }
}
