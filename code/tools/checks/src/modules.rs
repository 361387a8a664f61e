//! The tests that an owner has written into the library, or into a file of their own in `code/tests`.

use std::collections::BTreeSet;
use std::fs;
use std::process::{Command, Stdio};

use anyhow::{Context as _, Result};
use front::project::Project;
use notes::page::sources_below;
use snippets::externs::Externs;

use crate::report::Report;

/// The course's files with tests directly in `code/tests`. Cargo is told to find none there, because most are helpers.
const OF_THE_COURSE: [&str; 6] = ["answers", "designs", "exercises", "hunts", "released", "solved"];

/// Returns whether [`test()`] has anything to do or to report.
pub(crate) fn have_tests(project: &Project) -> bool {
    !files(project).is_empty() || !with_tests(project).is_ok_and(|packages| packages.is_empty())
}

/// Runs the unit tests of each crate in `code/src` that has any, the examples in the documentation of `distsys`, and
/// the owner's integration tests. `features` is a further option for Cargo.
pub(crate) fn test(project: &Project, externs: &Externs, features: Option<&str>) -> Result<Report> {
    let mut report = Report::default();
    for (package, target) in with_tests(project)? {
        let mut cargo = project.cargo("test");
        cargo.args(["-p", &package, target]).env_remove("RUST_BACKTRACE");
        // This package has no tests. With it, the other crates are those that have been compiled already.
        if project.code().join("tools/shared_build").is_dir() {
            cargo.args(["-p", "shared_build"]).args(features);
        }
        let output = cargo.stdin(Stdio::null()).stderr(Stdio::inherit()).output();
        report.add(Report::of(&output.context("cannot start cargo")?));
    }
    for file in files(project) {
        let (mut rustc, program) = (Project::rustc(), project.target().join("own-test.exe"));
        // An earlier program must not pass for this one.
        let _ = fs::remove_file(&program);
        rustc.current_dir(project.root()).env("CARGO_MANIFEST_DIR", project.code());
        rustc
            .args([&file, "--test", "--edition=2024", "-o"])
            .arg(&program)
            .args(externs.arguments());
        let mut output = rustc.output().context("cannot start rustc")?;
        if output.status.success() {
            output = Command::new(program).current_dir(project.code()).output().context(file)?;
        }
        report.add(Report::of(&output));
    }
    Ok(report)
}

/// Returns the names of the owner's files in `code/tests` that have tests.
fn files(project: &Project) -> BTreeSet<String> {
    let entries = fs::read_dir(project.code().join("tests")).into_iter().flatten().flatten();
    let is_own =
        |name: &str| name.strip_suffix(".rs").is_some_and(|it| !OF_THE_COURSE.contains(&it));
    let own = entries.filter(|it| is_own(&it.file_name().to_string_lossy())).map(|it| it.path());
    let own = own.filter(|file| shell::read_text(file).is_ok_and(|text| text.contains("test]")));
    own.map(|file| project.name_of(&file)).collect()
}

/// Returns the packages to test, each with cargo's option for the kind of test.
fn with_tests(project: &Project) -> Result<BTreeSet<(String, &'static str)>> {
    let (library, mut found) = (project.code().join("src"), BTreeSet::new());
    for file in sources_below(&library)? {
        let text = shell::read_text(&file).with_context(|| project.name_of(&file))?;
        let folder = file.strip_prefix(&library)?.iter().next().unwrap_or_default();
        let is_crate = library.join(folder).join("Cargo.toml").is_file();
        let package = if is_crate { &folder.to_string_lossy() } else { "distsys" };
        if text.contains("test]") || text.contains("#[cfg(test)]") {
            found.insert((package.to_owned(), "--lib"));
        }
        if !is_crate && text.contains("```") {
            found.insert((package.to_owned(), "--doc"));
        }
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn a_false_test_fails_wherever_cargo_would_find_it() {
        let package =
            |name| format!("[package]\nname = '{name}'\nedition = '2024'\n[lib]\ntest = false\n");
        let fixture = Fixture::new(&[
            (
                "code/Cargo.toml",
                &(package("distsys") + "[workspace]\nmembers = ['src/algorithms']"),
            ),
            ("code/src/lib.rs", "mod mine;\n/// ```\n/// panic!();\n/// ```\npub fn f() {}"),
            ("code/tests/outside.rs", "#[test] fn it() { panic!() }"),
            ("code/src/mine.rs", "#[test] fn right() {}\n#[test] fn wrong() { panic!() }"),
            ("code/src/algorithms/Cargo.toml", &(package("algorithms") + "path = 'lib.rs'")),
            ("code/src/algorithms/lib.rs", "#[test] fn deep() { panic!() }"),
        ]);
        let report = test(fixture.project(), &Externs::default(), None).unwrap();
        assert_eq!((report.passed, report.problems.len()), (vec!["mine::right".into()], 4));
    }
}
