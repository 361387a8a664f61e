//! Ensures that the running program was compiled from the project that it is to grade.
//!
//! A program in a shared target folder may be that of another project of the same name, and so may the program that the
//! tests of a copied folder start. Nothing in the program shows this, so it lets cargo compile and run the project in
//! the project's own target folder.

use super::stale;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};
use templates::{compile_in_own_target, own_target};

/// The variable that is set for the second program, so that there is no third.
const AGAIN: &str = "NOTEBOOK_IN_OWN_TARGET";

/// The variable that is set after the project's own crates were removed, so that they are removed only once.
const CLEANED: &str = "NOTEBOOK_CLEANED";

/// The target of a project that has called the grader.
#[derive(Clone, Copy)]
pub(crate) enum Caller {
    /// `src/main.rs`, or another program.
    Program,
    /// `tests/own.rs`.
    OwnTests,
}

/// Returns if this program is the project's own and up to date, and otherwise replaces the process by one that is.
pub(crate) fn ensure(caller: Caller) -> Result<(), String> {
    let project = env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
    let Some(project) = project.filter(|it| it.join("tests/grade.rs").is_file()) else {
        return Ok(());
    };
    let program = env::current_exe().map_err(|error| format!("where is this program? {error}"))?;
    let cargo = |arguments: &[&str]| cargo_for(&project, &program, arguments);
    let is_own = is_own(&project, &program)?;
    if is_own {
        let Some(file) = stale::missed_change(&project, &program) else { return Ok(()) };
        if env::var_os(CLEANED).is_some() {
            return Ok(());
        }
        eprintln!(
            "note: {} has changed, but has an old date, so it is compiled now",
            file.display()
        );
        let clean = ["clean", "--package", &env::var("CARGO_PKG_NAME").unwrap_or_default()];
        // Windows does not let cargo remove this program while it runs.
        if !cargo(&clean).output().is_ok_and(|output| output.status.success()) {
            return Err(format!("type `cargo {}`, and then your command again", clean.join(" ")));
        }
    } else {
        eprintln!(
            "note: projects of one name could be mixed up in a shared folder, so this one is compiled in {}",
            own_target(&project).display()
        );
    }
    let name = program.file_stem().unwrap_or_default().to_string_lossy();
    let mut again = match caller {
        Caller::Program => cargo(&["run", "--bin", &name]),
        Caller::OwnTests => cargo(&["test", "--test", "own", "--features", "zoo"]),
    };
    again.arg("--").args(env::args_os().skip(1)).env(AGAIN, "1");
    again.envs(is_own.then_some((CLEANED, "1")));
    Err(format!("cannot start cargo: {}", shell::replace_process(&mut again)))
}

/// Returns whether the program was compiled in the project's own target folder. Fails if even a second attempt was not.
fn is_own(project: &Path, program: &Path) -> Result<bool, String> {
    let target = own_target(project);
    if env::var_os(AGAIN).is_some() {
        let refusal = || format!("{} is not this project's own program", program.display());
        return is_in(program, &target).then_some(true).ok_or_else(refusal);
    }
    // With `build.build-dir`, cargo compiles the program elsewhere and only copies it to the target folder.
    let mut metadata = shell::cargo();
    metadata.args(["metadata", "--manifest-path"]).arg(project.join("Cargo.toml"));
    let builds_here = |folders: shell::Folders| is_in(&folders.build, &target);
    Ok(is_in(program, &target) && shell::Folders::of(&mut metadata).is_some_and(builds_here))
}

/// Returns a cargo command for the project's own target folder, with the profile of this program.
fn cargo_for(project: &Path, program: &Path, arguments: &[&str]) -> Command {
    let is_release =
        program.strip_prefix(project).unwrap_or(program).iter().any(|it| it == "release");
    let mut cargo = shell::cargo();
    cargo.args(arguments).args(is_release.then_some("--release"));
    cargo.arg("--manifest-path").arg(project.join("Cargo.toml"));
    compile_in_own_target(&mut cargo, project);
    cargo
}

fn is_in(path: &Path, folder: &Path) -> bool {
    let both = fs::canonicalize(path).ok().zip(fs::canonicalize(folder).ok());
    both.is_some_and(|(path, folder)| path.starts_with(folder))
}
