//! Ensures that the running program was compiled from the project that it is to grade.
//!
//! A program in a shared target folder may be that of another project of the same name, and so may the program that the
//! tests of a copied folder start. Nothing in the program shows this, so it lets cargo compile and run the project in
//! the project's own target folder.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};
use templates::{compile_in_own_target, own_target};

/// The variable that is set for the second program, so that there is no third.
const AGAIN: &str = "NOTEBOOK_IN_OWN_TARGET";

/// Returns if this program is the project's own, and otherwise replaces the process by that program. `features` are the
/// options of cargo that the program needs.
pub(crate) fn ensure(features: &[&str]) -> Result<(), String> {
    let project = env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
    let Some(project) = project.filter(|it| it.join("tests/grade.rs").is_file()) else {
        return Ok(());
    };
    let program = env::current_exe().map_err(|error| format!("where is this program? {error}"))?;
    let target = own_target(&project);
    if env::var_os(AGAIN).is_some() {
        let refusal = || format!("{} is not this project's own program", program.display());
        return is_in(&program, &target).then_some(()).ok_or_else(refusal);
    }
    if is_in(&program, &target) && !has_other_build_folder(&program, &target) {
        return Ok(());
    }
    eprintln!(
        "note: cargo may have taken this program from another project of the same name, so it is compiled in {}",
        target.display()
    );
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.args(command_for(&program)).arg("--manifest-path").arg(project.join("Cargo.toml"));
    cargo.args(features).arg("--").args(env::args_os().skip(1)).env(AGAIN, "1");
    compile_in_own_target(&mut cargo, &project);
    Err(format!("cannot start cargo: {}", shell::replace_process(&mut cargo)))
}

fn is_in(path: &Path, folder: &Path) -> bool {
    let both = fs::canonicalize(path).ok().zip(fs::canonicalize(folder).ok());
    both.is_some_and(|(path, folder)| path.starts_with(folder))
}

/// Returns whether cargo has compiled the program elsewhere, and only copied it here (`build.build-dir`).
fn has_other_build_folder(program: &Path, target: &Path) -> bool {
    let mut folders = program.ancestors().skip(1).take(2);
    env::var_os("CARGO_BUILD_BUILD_DIR").is_some_and(|folder| !is_in(folder.as_ref(), target))
        || !folders.any(|folder| folder.join("build").is_dir())
}

/// Returns the arguments with which cargo runs the program of this name.
fn command_for(program: &Path) -> Vec<String> {
    let name = program.file_stem().unwrap_or_default().to_string_lossy();
    // A test is at a path such as `debug/deps/grade-0123456789abcdef`.
    let is_test = program.parent().is_some_and(|folder| folder.ends_with("deps"));
    let mut words = match name.rsplit_once('-').filter(|_| is_test) {
        Some((test, _)) => vec!["test", "--test", test],
        None => vec!["run", "--bin", &name],
    };
    if program.ancestors().skip(1).take(2).any(|folder| folder.ends_with("release")) {
        words.push("--release");
    }
    words.into_iter().map(str::to_owned).collect()
}
