//! `cargo book grade`: grades a project, or a class.

use crate::python::Python;
use crate::{class, moved};
use anyhow::{Context, Error, Result, bail, ensure};
use front::project::{File, Project, list_files};
use lexopt::{Arg, Parser, ValueExt};
use scaffold::folders::absolute;
use scaffold::projects;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{self, Command};
use std::thread::sleep;
use std::time::Duration;
use templates::{TEMPLATES, Template};
use toml_edit::DocumentMut;

/// Interval between two checks of a watched project for changes.
const POLL_INTERVAL: Duration = Duration::from_millis(300);

/// Grades a project in either language, or a folder of submissions.
pub(crate) fn run(mut arguments: Parser) -> Result<()> {
    let (mut folder, mut watch, mut tests, mut options) = (None, false, false, Vec::new());
    let mut class = class::Options::default();
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Value(value) if folder.is_none() => folder = Some(PathBuf::from(value)),
            Arg::Long("watch") => watch = true,
            Arg::Long("tests") => tests = true,
            Arg::Long("thorough") => options.push("--thorough"),
            Arg::Long("project") => {
                let name = arguments.value()?.string()?;
                class.template = Some(Template::named(&name).map_err(Error::msg)?);
            }
            Arg::Long("out") => class.out = Some(arguments.value()?.into()),
            Arg::Long("worksheet") => class.worksheet = Some(arguments.value()?.into()),
            Arg::Long("assignment") => class.assignment = Some(arguments.value()?.string()?),
            Arg::Long("disposable-machine") => class.is_disposable = true,
            Arg::Long("timeout") => {
                let seconds = arguments.value()?.parse().ok();
                class.timeout =
                    Some(seconds.context("--timeout takes a number of seconds, at least 1")?);
            }
            other => bail!("{}; try `cargo book help`", other.unexpected()),
        }
    }
    let folder = folder.context("which project? As in `cargo book grade ../my-raft`")?;
    ensure!(
        folder.is_dir() || is_zip(&folder),
        "there is no folder or zip file {}",
        folder.display()
    );
    let has = |name: &str| folder.join(name).exists();
    let is_rust = has("tests/grade.rs");
    ensure!(
        is_rust || !(has("Cargo.toml") || has("book.toml")),
        "{} is no project of `cargo book new`: there is no tests/grade.rs in it",
        folder.display()
    );
    let project = Project::find().map_err(Error::msg)?;
    if !(is_rust || has("main.py") && has("distsys")) {
        ensure!(
            !watch && !tests,
            "--watch and --tests are for a project of `cargo book new`, not for a folder of submissions"
        );
        return class::run(&project, &folder, &class, !options.is_empty());
    }
    ensure!(
        class == class::Options::default(),
        "{} is one project, but --project, --out, --timeout, --worksheet, --assignment and --disposable-machine are for a folder of submissions",
        folder.display()
    );
    if is_rust {
        return in_rust(&project, &folder, watch, tests, &options);
    }
    ensure!(!tests, "--tests is for projects in Rust");
    let python = Python::find(&project, None)?;
    repeat(&folder, watch, || Ok(python.grader(&folder).args(&options).status()?))
}

fn is_zip(path: &Path) -> bool {
    path.is_file() && path.extension().is_some_and(|it| it.eq_ignore_ascii_case("zip"))
}

fn in_rust(
    project: &Project,
    folder: &Path,
    watch: bool,
    tests: bool,
    options: &[&str],
) -> Result<()> {
    if tests && !folder.join("tests/own.rs").is_file() {
        let with: Vec<_> = TEMPLATES.iter().filter(|it| it.service.is_some()).collect();
        let with: Vec<_> = with.iter().map(|template| template.name).collect();
        bail!(
            "there is no tests/own.rs in {}: tests of your own are for {}",
            folder.display(),
            with.join(", ")
        );
    }
    let target = if tests { &["own", "--features", "zoo"][..] } else { &["grade"] };
    moved::fix_notebook_path(project, folder)?;
    projects::remember(project, &absolute(folder)?);
    repeat(folder, watch, || test(folder, target, options))
}

/// Grades once and exits with the grader's status. With `watch`, grades again after every change.
fn repeat(
    folder: &Path,
    watch: bool,
    grade: impl Fn() -> Result<process::ExitStatus>,
) -> Result<()> {
    if !watch {
        process::exit(grade()?.code().unwrap_or(1));
    }
    loop {
        let seen = files(folder);
        if let Err(error) = grade() {
            eprintln!("error: {error:#}");
        }
        println!("\nWaiting for a change in {} (Ctrl-C ends it) …", folder.display());
        while files(folder) == seen {
            sleep(POLL_INTERVAL);
        }
    }
}

fn test(folder: &Path, target: &[&str], options: &[&str]) -> Result<process::ExitStatus> {
    let folder = std::path::absolute(folder).context("cannot find the current folder")?;
    forget_earlier_code(&folder)?;
    // Show cargo's progress, because the first compilation takes long.
    let mut cargo = cargo_in(&folder);
    cargo.args(["test", "--test"]).args(target).arg("--").args(options);
    cargo.status().context("cannot start cargo")
}

/// Makes cargo compile the project's own package again. Cargo misses a change if the new file is older than the last
/// build, as the files of an archive often are.
pub(crate) fn forget_earlier_code(folder: &Path) -> Result<()> {
    let manifest = fs::read_to_string(folder.join("Cargo.toml")).unwrap_or_default();
    let manifest = manifest.parse::<DocumentMut>().unwrap_or_default();
    // If the manifest is wrong, `cargo test` says why.
    let Some(name) = manifest.get("package").and_then(|it| it.get("name")?.as_str()) else {
        return Ok(());
    };
    let cleaned = shell::output_of(cargo_in(folder).args(["clean", "--package", name]));
    cleaned.with_context(|| format!("cargo cannot prepare {name}"))?;
    Ok(())
}

/// Returns a cargo command for the project in this folder, whose path is absolute.
pub(crate) fn cargo_in(folder: &Path) -> Command {
    let mut cargo = shell::cargo();
    templates::compile_in_own_target(&mut cargo, folder);
    // This variable refers to the notebook's own tool.
    cargo.current_dir(folder).env_remove("CARGO_MANIFEST_DIR");
    cargo
}

/// Returns the files on which the grade depends, with their times and lengths.
fn files(folder: &Path) -> Vec<File> {
    let mut files = Vec::new();
    for part in ["src", "tests", "Cargo.toml"] {
        list_files(&folder.join(part), &mut files);
    }
    let paths = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    for path in paths.filter(|path| path.extension().is_some_and(|it| it == "py")) {
        list_files(&path, &mut files);
    }
    files
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Writes a project whose test ends with this status. All its files are older than any build.
    fn project(folder: &Path, status: u8) {
        let manifest = "[package]\nname = \"same\"\nedition = \"2024\"\n\
                        [[test]]\nname = \"grade\"\nharness = false\n[workspace]\n";
        let test = format!("fn main() {{ std::process::exit({status}) }}");
        fs::create_dir_all(folder.join("tests")).unwrap();
        for (name, text) in [("Cargo.toml", manifest), ("tests/grade.rs", &test)] {
            fs::write(folder.join(name), text).unwrap();
            let file = fs::File::options().append(true).open(folder.join(name)).unwrap();
            file.set_modified(std::time::UNIX_EPOCH + Duration::from_secs(1 << 30)).unwrap();
        }
    }

    #[test]
    fn projects_of_one_name_are_graded_by_their_own_code() {
        let class = tempfile::tempdir().unwrap();
        let class = class.path();
        fs::create_dir_all(class.join(".cargo")).unwrap();
        fs::write(class.join(".cargo/config.toml"), "build.target-dir = \"shared\"\n").unwrap();
        // The last one is unpacked over the first.
        for (student, status) in [("first", 0), ("second", 1), ("first", 1)] {
            project(&class.join(student), status);
            let graded = test(&class.join(student), &["grade", "--quiet"], &[]).unwrap();
            assert_eq!(graded.code(), Some(status.into()), "{student}");
        }
    }
}
