//! Recognises the projects of `cargo book new`, whose pages show a grade instead of an output.

use std::path::{Path, PathBuf};

use front::project::Project;

use super::package::read_manifest;
use super::program::{MANIFEST, Program};
use super::{Exercises, folder_of};

/// Returns whether a folder is a graded project in Rust.
pub(super) fn is_in_rust(folder: &Path) -> bool {
    folder.join("tests/grade.rs").is_file() && dependency(folder, "grader").is_some()
}

/// Returns the folder with a Python project's copy of the grader, if this folder is such a project.
pub(super) fn copied_grader(folder: &Path) -> Option<PathBuf> {
    let module = folder.join(starters::MODULE);
    module.is_file().then(|| folder_of(&module).to_owned())
}

fn dependency(package: &Path, name: &str) -> Option<toml::Value> {
    read_manifest(&package.join(MANIFEST)).get("dependencies")?.get(name).cloned()
}

impl Program {
    /// Returns whether it is the main program of a graded project.
    pub(super) fn is_graded(&self) -> bool {
        let is_in_project = match self {
            Self::Python(_) => copied_grader(self.folder()).is_some(),
            Self::Cargo { package, .. } => is_in_rust(package),
        };
        is_in_project && self.stands_for_folder()
    }

    /// Returns the advice for a graded project that names the notebook by a path which no clone has.
    pub(crate) fn absolute_path_advice(&self, project: &Project) -> Option<String> {
        let library = dependency(self.folder(), "distsys")?;
        let folder = project.name_of(self.folder());
        let word = shlex::try_quote(&folder).ok()?;
        Path::new(library.get("path")?.as_str()?).has_root().then(|| {
            format!(
                "{folder}/{MANIFEST} has absolute paths, which no clone has: `cargo book grade {word}` makes them relative"
            )
        })
    }
}

impl Exercises<'_> {
    /// Returns the advice for each graded project that would fail in a clone, with its page below `src/`.
    pub fn unportable(&self) -> Vec<(&str, String)> {
        let graded = self.programs().into_iter().filter(|(program, _)| program.is_graded());
        graded
            .filter_map(|(program, page)| {
                Some((page, program.absolute_path_advice(self.project())?))
            })
            .collect()
    }
}
