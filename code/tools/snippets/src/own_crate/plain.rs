//! Tests the owner's crate with the compiler alone, while it is only a library.
//!
//! Cargo would first compile the crate's dev-dependencies, and with them the zoo and the labs. That
//! takes half a minute, and only an owner's examples need them.

use std::path::Path;
use std::process::Command;

use anyhow::Result;
use front::owner;
use front::project::Project;
use notes::page::sources_below;
use serde_json::Value;

use crate::externs::packages;

/// Returns the commands that compile and run the unit tests in `folder`, and then the examples in
/// the documentation. Returns `None` if the crate needs Cargo.
pub(super) fn commands(
    project: &Project,
    crates: &[String],
    folder: &Path,
) -> Result<Option<Vec<Command>>> {
    let own = format!("--extern={}=", owner::CRATE);
    // Otherwise the crate does not compile, and Cargo says why.
    if !crates.iter().any(|argument| argument.starts_with(&own)) {
        return Ok(None);
    }
    let packages = packages(project)?;
    let Some(package) = packages.iter().find(|package| package["name"] == owner::CRATE) else {
        return Ok(None);
    };
    if !is_plain(project, package)? {
        return Ok(None);
    }
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let root = text(&package["targets"][0]["src_path"]);
    let root = Path::new(&root).strip_prefix(project.code())?;
    let edition = format!("--edition={}", text(&package["edition"]));
    let common = ["--test", "--crate-name", owner::CRATE, &edition, "--check-cfg=cfg(docsrs,test)"];

    let program = folder.join("tests.exe");
    let mut rustc = Project::rustc();
    rustc.current_dir(project.code()).arg(root).args(common).arg("-o").arg(&program);
    rustc.args(crates.iter().filter(|argument| !argument.starts_with(&own)));
    let mut tests = Command::new(program);
    tests.current_dir(project.root().join(owner::FOLDER));
    let mut rustdoc = Command::new(Project::rustdoc());
    rustdoc.current_dir(project.code()).arg(root).args(common).args(crates);
    rustdoc.arg("--test-run-directory").arg(project.root().join(owner::FOLDER));
    Ok(Some(vec![rustc, tests, rustdoc]))
}

/// Returns whether the package is one library without features, whose code names neither a
/// dev-dependency nor one of Cargo's variables.
fn is_plain(project: &Project, package: &Value) -> Result<bool> {
    let has_one_target = package["targets"].as_array().is_some_and(|targets| targets.len() == 1);
    let has_features = package["features"].as_object().is_some_and(|all| !all.is_empty());
    let dependencies = package["dependencies"].as_array().into_iter().flatten();
    let for_tests = dependencies.filter(|dependency| dependency["kind"] == "dev");
    let names = for_tests.filter_map(|entry| entry["rename"].as_str().or(entry["name"].as_str()));
    let names: Vec<_> = names.chain(["CARGO"]).map(|name| name.replace('-', "_")).collect();
    for file in sources_below(&project.root().join(owner::FOLDER))? {
        let code = shell::read_text(file)?;
        if names.iter().any(|name| code.contains(name)) {
            return Ok(false);
        }
    }
    Ok(has_one_target && !has_features)
}
