//! List of the projects that were created with this notebook: a file with one folder per line.

use front::project::Project;
use std::fs;
use std::path::{Path, PathBuf};
use templates::{TEMPLATES, Template, steps_passed};

/// A project that `cargo book new` has created.
pub(crate) struct OwnProject {
    pub(crate) folder: PathBuf,
    pub(crate) template: &'static Template,
    /// Number of steps that it has passed.
    pub(crate) passed: usize,
}

fn list(project: &Project) -> PathBuf {
    project.code().join("projects.txt")
}

/// Returns all projects that still exist, the latest last.
pub(crate) fn all(project: &Project) -> Vec<OwnProject> {
    let text = fs::read_to_string(list(project)).unwrap_or_default();
    text.lines().filter_map(|folder| read(Path::new(folder))).collect()
}

fn read(folder: &Path) -> Option<OwnProject> {
    let program = fs::read_to_string(folder.join("src/main.rs")).ok()?;
    let is_made = |template: &&Template| program.contains(&format!("{:?}", template.scenario));
    let template = TEMPLATES.iter().find(is_made)?;
    Some(OwnProject { folder: folder.to_path_buf(), template, passed: steps_passed(folder) })
}

/// Adds a project at the end of the list. Ignores errors in writing the file.
pub fn remember(project: &Project, folder: &Path) {
    let mut folders: Vec<_> = all(project).into_iter().map(|it| it.folder).collect();
    folders.retain(|known| known != folder);
    folders.push(folder.to_path_buf());
    let lines: String = folders.iter().map(|folder| format!("{}\n", folder.display())).collect();
    let _ = fs::write(list(project), lines);
}
