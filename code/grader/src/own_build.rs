//! Ensures that the running program was compiled from the project that it is to grade.
//!
//! A program in a shared target folder may be that of another project of the same name, and so may the program that the
//! tests of a copied folder start. Nothing in the program shows this, so it lets cargo compile and run the project in
//! the project's own target folder.

use std::path::{Path, PathBuf};
use std::{env, fs};
use templates::{compile_in_own_target, own_target};

/// The variable that is set for the second program, so that there is no third.
const AGAIN: &str = "NOTEBOOK_IN_OWN_TARGET";

/// The target of a project that has called the grader.
#[derive(Clone, Copy)]
pub(crate) enum Caller {
    /// `src/main.rs`, or another program.
    Program,
    /// `tests/grade.rs`, which calls the grader itself in projects of the first release.
    Grade,
    /// `tests/own.rs`.
    OwnTests,
}

/// Returns if this program is the project's own, and otherwise replaces the process by that program.
pub(crate) fn ensure(caller: Caller) -> Result<(), String> {
    let project = env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
    let Some(project) = project.filter(|it| it.join("tests/grade.rs").is_file()) else {
        return Ok(());
    };
    let program = env::current_exe().map_err(|error| format!("where is this program? {error}"))?;
    let (target, manifest) = (own_target(&project), project.join("Cargo.toml"));
    if env::var_os(AGAIN).is_some() {
        let refusal = || format!("{} is not this project's own program", program.display());
        return is_in(&program, &target).then_some(()).ok_or_else(refusal);
    }
    // With `build.build-dir`, cargo compiles the program elsewhere and only copies it to the target folder.
    let folders =
        running::Folders::of(running::cargo().args(["metadata", "--manifest-path"]).arg(&manifest));
    if is_in(&program, &target) && folders.is_some_and(|it| is_in(&it.build, &target)) {
        return Ok(());
    }
    eprintln!(
        "note: cargo may have taken this program from another project of the same name, so it is compiled in {}",
        target.display()
    );
    let name = program.file_stem().unwrap_or_default().to_string_lossy();
    let mut cargo = running::cargo();
    match caller {
        Caller::Program => cargo.args(["run", "--bin", &name]),
        Caller::Grade => cargo.args(["test", "--test", "grade"]),
        Caller::OwnTests => cargo.args(["test", "--test", "own", "--features", "zoo"]),
    };
    let is_release =
        program.strip_prefix(&project).unwrap_or(&program).iter().any(|it| it == "release");
    cargo.args(is_release.then_some("--release")).arg("--manifest-path").arg(manifest);
    cargo.arg("--").args(env::args_os().skip(1)).env(AGAIN, "1");
    compile_in_own_target(&mut cargo, &project);
    Err(format!("cannot start cargo: {}", shell::replace_process(&mut cargo)))
}

fn is_in(path: &Path, folder: &Path) -> bool {
    let both = fs::canonicalize(path).ok().zip(fs::canonicalize(folder).ok());
    both.is_some_and(|(path, folder)| path.starts_with(folder))
}
