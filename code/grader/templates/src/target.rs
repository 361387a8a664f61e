//! The folder in which a project is compiled for grading.
//!
//! Cargo tells two packages of one name apart only by the times of their files. In a target folder that they share, it
//! would run one project's program for the other.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;

/// Returns the target folder that belongs to the project in this folder alone.
pub fn own_target(project: &Path) -> PathBuf {
    let target = project.join("target");
    if !target.is_symlink() {
        return target;
    }
    // Other projects may link to the same folder.
    let mut hasher = DefaultHasher::new();
    fs::canonicalize(project).unwrap_or_else(|_| project.to_owned()).hash(&mut hasher);
    target.join(format!("project-{:016x}", hasher.finish()))
}

/// Makes a cargo command use the project's own target folder, whatever the environment and cargo's settings say.
/// `project` must be an absolute path.
pub fn compile_in_own_target(cargo: &mut Command, project: &Path) {
    let target = own_target(project);
    cargo.env("CARGO_TARGET_DIR", &target).env("CARGO_BUILD_BUILD_DIR", &target);
}
