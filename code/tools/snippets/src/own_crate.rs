//! Runs the tests of the owner's crate, for `mdbook test` and for `cargo book test`.

mod plain;
mod uncompiled;

use std::{fs, process};

use anyhow::{Context as _, Error, Result};
use front::project::Project;
use front::{examples, owner};
use notes::problem::Problem;

use crate::Outcome;
use crate::deadline::{Ended, tests_in_time};
use crate::passes::{Key, Passes, Test};
pub use uncompiled::uncompiled;

/// Cargo cannot select the examples in the documentation together with other tests.
const TARGETS: [&[&str]; 2] = [&["--lib", "--tests", "--examples"], &["--doc"]];

/// What the compiler's warnings quote about a test inside a function, and about a mistyped `cfg(test)`.
const NEVER_RUN: [&str; 2] = ["#[warn(unnameable_test_items)]", "#[cfg(tests)]"];

/// Returns the key under which a pass of all its tests is remembered.
pub fn key(passes: &Passes) -> Key {
    passes.key(&Test { page: owner::FOLDER, text: owner::CRATE, files: Vec::new() })
}

/// Runs all tests of the crate, including those of its examples and its documentation, unless they have passed before.
/// `crates` are the compiler's arguments that name the crates, and `features` is a further option for Cargo.
pub fn test(
    project: &Project,
    crates: &[String],
    passes: &Passes,
    features: Option<&str>,
) -> Result<Outcome> {
    let key = key(passes);
    if let Some(remembered) = key.remembered() {
        return Ok(Outcome { remembered, ..Outcome::default() });
    }
    let outcome = test_afresh(project, crates, features)?;
    // An ignored test is named in every run, which a remembered pass could not do.
    if outcome.problems.is_empty() && outcome.skipped.is_empty() {
        passes.note([(key, outcome.passed)]);
    }
    Ok(outcome)
}

fn test_afresh(project: &Project, crates: &[String], features: Option<&str>) -> Result<Outcome> {
    for (name, _) in examples::all(project) {
        examples::check_unique(project, &name).map_err(Error::msg)?;
    }
    let folder = project.target().join("own-crate").join(process::id().to_string());
    fs::create_dir_all(&folder).with_context(|| folder.display().to_string())?;
    let mut outcome = Outcome::default();
    let with_cargo = |targets| {
        let mut cargo = project.cargo("test");
        cargo.args(["-p", owner::CRATE, "--no-fail-fast", "--color=never"]);
        cargo.args(targets).args(features);
        cargo
    };
    let commands = plain::commands(project, crates, &folder)?;
    for mut command in commands.unwrap_or_else(|| TARGETS.map(with_cargo).into()) {
        let Ended { has_passed, said, .. } = tests_in_time(&mut command, &folder)?;
        count(&said, &mut outcome);
        if !has_passed {
            let what = format!("`cargo test` fails:\n    {}", complaints(&said).join("\n    "));
            outcome.problems.push(Problem::new(owner::FOLDER, what));
            break;
        }
        if NEVER_RUN.iter().any(|warning| said.contains(warning)) {
            let what = format!("some tests never run:\n    {}", complaints(&said).join("\n    "));
            outcome.problems.push(Problem::new(owner::FOLDER, what));
            break;
        }
    }
    // A leftover folder does no harm.
    let _ = fs::remove_dir_all(&folder);
    Ok(outcome)
}

/// Counts the tests that have passed, and notes those that were ignored.
fn count(said: &str, outcome: &mut Outcome) {
    let results = said.lines().filter_map(|it| it.strip_prefix("test ")?.split_once(" ... "));
    for (test, result) in results {
        outcome.passed += usize::from(result == "ok");
        if result.starts_with("ignored") {
            outcome.skipped.push(Problem::new(test, format!("it is {result}")));
        }
    }
}

/// Returns Cargo's output without its progress and without the tests that have passed.
fn complaints(said: &str) -> Vec<&str> {
    const PROGRESS: [&str; 6] =
        ["Compiling ", "Finished ", "Running ", "running ", "Blocking ", "test result: ok"];
    let is_progress = |line: &str| PROGRESS.iter().any(|it| line.trim_start().starts_with(it));
    said.lines()
        .filter(|it| !it.is_empty() && !is_progress(it) && !it.ends_with("... ok"))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn a_plain_library_is_tested_without_compiling_its_dev_dependencies() {
        let manifest = "[package]\nname = 'my_code'\nedition = '2021'\n[dev-dependencies]\nslow.path = '../slow'";
        let library = "//! ```\n//! assert!(my_code::A);\n//! ```\npub const A: bool = true;\n#[test] fn it() { assert!(A) }";
        let fixture = Fixture::new(&[
            ("code/Cargo.toml", "[workspace]\nmembers = ['my_code']\nresolver = '3'"),
            ("code/my_code/Cargo.toml", manifest),
            ("code/my_code/src/lib.rs", ""),
            ("code/slow/Cargo.toml", "[package]\nname = 'slow'\nedition = '2021'"),
            ("code/slow/src/lib.rs", "compile_error!(\"it is compiled\");"),
        ]);
        let project = fixture.project();
        let tested = |code: &str| {
            fs::write(project.root().join(owner::FOLDER).join("src/lib.rs"), code).unwrap();
            let artifacts = crate::externs::compile(project, &["-p", owner::CRATE]).unwrap();
            let crates = crate::externs::Externs::default().with(owner::CRATE, &artifacts).unwrap();
            test_afresh(project, &crates.arguments(), None).unwrap()
        };
        let Outcome { passed, problems, .. } = tested(library);
        assert_eq!((passed, problems), (2, Vec::new()));
        for (right, wrong, message) in [
            ("(A)", "(!A)", "lib.rs:5"),
            ("(my_code::A)", "(false)", "lib.rs - (line 1)"),
            ("#[test]", "#[cfg(tests)] #[test]", "never run"),
            ("(A)", "(slow::A)", "it is compiled"),
        ] {
            let said = &tested(&library.replace(right, wrong)).problems[0].what;
            assert!(said.contains(message), "{said}");
        }
    }

    #[test]
    fn a_false_test_fails_with_its_place_wherever_cargo_finds_it() {
        let files = [
            ("code/Cargo.toml", "[workspace]\nmembers = ['my_code']\nresolver = '3'"),
            ("code/my_code/Cargo.toml", "[package]\nname = 'my_code'\nedition = '2021'"),
            ("code/my_code/src/lib.rs", "//! ```\n//! assert!(true);\n//! ```\nmod a;"),
            (
                "code/my_code/src/a.rs",
                "#[test] fn it() { assert!(true) }\n#[test] #[ignore] fn later() {}",
            ),
            ("code/my_code/tests/b.rs", "#[test] fn it() { assert!(true) }"),
            ("code/my_code/examples/c.rs", "fn main() {}\n#[test] fn it() { assert!(true) }"),
        ];
        let fixture = Fixture::new(&files);
        let project = fixture.project();
        let Outcome { passed, problems, skipped, .. } = test_afresh(project, &[], None).unwrap();
        assert_eq!((passed, problems, skipped.len()), (4, Vec::new(), 1));
        for ((file, text), wrong) in files[2..].iter().zip(["false", "missing", "false", "false"]) {
            fs::write(project.root().join(file), text.replace("true", wrong)).unwrap();
            let said = test_afresh(project, &[], None).unwrap().problems[0].what.replace('\\', "/");
            assert!(said.contains(&file["code/".len()..]), "{said}");
            fs::write(project.root().join(file), text).unwrap();
        }
        for code in ["fn f() { #[test] fn it() {} }", "#[cfg(tests)] mod tests {}"] {
            fs::write(project.code().join("my_code/tests/b.rs"), code).unwrap();
            assert!(
                test_afresh(project, &[], None).unwrap().problems[0].what.contains("never run"),
                "{code}"
            );
        }
        fs::write(project.code().join("examples/c.rs"), "").unwrap();
        assert!(test_afresh(project, &[], None).unwrap_err().to_string().contains("rename"));
    }
}
