//! Checks the sources for features that the oldest supported Rust lacks, as far as this is possible without that
//! compiler.
//!
//! `.ci/run` compiles the libraries and programs with that compiler, and the workflow runs all tests with it. This check
//! needs no download, and so runs on every machine.

use std::collections::BTreeSet;
use std::fs;

use front::project::Project;
use notes::page::files_below;
use notes::problem::Problem;
use serde_json::Value;

use crate::CheckResult;

/// Text that stands before the version in each of these files.
const NAMED: [(&str, &str); 4] = [
    ("code/Cargo.toml", "rust-version = \""),
    ("code/benches/peers/Cargo.toml", "rust-version = \""),
    ("README.md", "needs is Rust "),
    (".github/workflows/ci.yml", "ubuntu-latest, rust: \""),
];

/// Since which version match arms may have a guard with `let`.
const GUARDS_WITH_LET: Version = (1, 95);

type Version = (u32, u32);

/// Looks for a version that is named otherwise, and for dependencies and syntax that need a newer one.
pub(crate) fn check(project: &Project) -> Result<CheckResult, String> {
    let mut versions = BTreeSet::new();
    let mut problems = Vec::new();
    for (file, before) in NAMED {
        let text = fs::read_to_string(project.root().join(file));
        let text = text.map_err(|error| format!("{file}: {error}"))?;
        let version = text.split_once(before).and_then(|(_, rest)| version_in(rest));
        versions.insert(version.ok_or_else(|| format!("{file}: no version after `{before}`"))?);
    }
    let oldest = versions.first().copied().unwrap_or_default();
    if versions.len() > 1 {
        let files = NAMED.map(|(file, _)| file).join(", ");
        problems
            .push(Problem::new("Cargo.toml", format!("{files} name different versions of Rust")));
    }
    let output = project.cargo("metadata").args(["--format-version", "1", "--locked"]).output();
    let output = output.map_err(|error| format!("cannot start cargo: {error}"))?;
    let metadata: Value = serde_json::from_slice(&output.stdout)
        .map_err(|_| format!("cargo metadata: {}", String::from_utf8_lossy(&output.stderr)))?;
    let packages = metadata["packages"].as_array().map_or(&[][..], Vec::as_slice);
    problems.extend(packages.iter().filter_map(|package| too_new(package, oldest)));
    for path in files_below(&project.code(), "rs").map_err(|error| format!("{error:#}"))? {
        let name = project.name_of(&path);
        if name.split('/').any(|folder| folder == "target") {
            continue;
        }
        let text = fs::read_to_string(&path).map_err(|error| format!("{name}: {error}"))?;
        let lines = (1..).zip(text.lines()).filter(|(_, line)| has_guard_with_let(line));
        let what = "a guard with `let` needs Rust 1.95";
        let lines = lines.filter(|_| oldest < GUARDS_WITH_LET);
        problems.extend(lines.map(|(number, _)| Problem::at(&name, number, what)));
    }
    Ok(CheckResult::Checked(problems))
}

/// A dependency that needs a newer compiler.
fn too_new(package: &Value, oldest: Version) -> Option<Problem> {
    let needed = version_in(package["rust_version"].as_str()?).filter(|needed| *needed > oldest)?;
    let name = package["name"].as_str()?;
    let what = format!(
        "{name} needs Rust {}.{}, and {}.{} is the oldest that README names",
        needed.0, needed.1, oldest.0, oldest.1
    );
    Some(Problem::new("code/Cargo.lock", what))
}

/// The version that a text begins with.
fn version_in(text: &str) -> Option<Version> {
    let mut numbers = text.split(|c: char| !c.is_ascii_digit());
    Some((numbers.next()?.parse().ok()?, numbers.next()?.parse().ok()?))
}

/// Whether an arm of a `match` begins on this line that has a guard with `let`.
fn has_guard_with_let(line: &str) -> bool {
    let condition = line.split_once("if let ").map(|(_, condition)| condition);
    let guard = condition.and_then(|condition| condition.split_once(" =>"));
    guard.is_some_and(|(guard, _)| guard.matches('{').count() == guard.matches('}').count())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_guards_are_found() {
        // In two parts, or the check would find this line.
        let guard = |rest: &str| has_guard_with_let(&format!("Some(a) if{rest}"));
        assert!(guard(" let Ok(b) = f(a) => b,") && guard(" let B { c } = a => c,"));
        assert!(!has_guard_with_let("A => if let Some(b) = c {"));
        assert!(!has_guard_with_let("if let Some(b) = c { match b { D => e } }"));
    }

    #[test]
    fn a_dependency_that_is_too_new_is_named() {
        let package = serde_json::json!({ "name": "x", "rust_version": "1.90.1" });
        assert!(too_new(&package, (1, 88)).unwrap().what.starts_with("x needs Rust 1.90"));
        assert_eq!(too_new(&package, (1, 90)), None);
    }
}
